/**
 * Shows one of the student's functions that ran in an event, with a mark on each line that ran. Names of the event's
 * other functions become links, and a footer links to the functions that use this one.
 */
import type { ShownFunction } from '../../run/report/listing.ts';

/** A line comment, or a block comment up to its end or the end of the line. */
const COMMENT = /\/\/.*|\/\*.*?(?:\*\/|$)/u;
/** A string in double or single quotes, which may contain escapes. */
const STRING = /"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'/u;
/** A name, such as `lastIndex` or `#state`. `IDC` is Unicode's class of the characters in identifiers. */
const NAME = /[#$\p{IDC}]+/u;
/** Splits a line of TypeScript or Go. Comments and strings stay whole, so that no name in them becomes a link. */
const TOKEN = new RegExp(`(${COMMENT.source}|${STRING.source}|${NAME.source})`, 'u');

interface FunctionCodeProps {
  readonly shown: ShownFunction;
  /** All functions that ran in the event, including `shown`. */
  readonly all: readonly ShownFunction[];
}

export function FunctionCode({ shown, all }: FunctionCodeProps) {
  const others = all.filter((one) => one !== shown);
  // For each function that mentions this one, a link to the line that does. A line that ran is preferred.
  const users = others.flatMap((user) => {
    const uses = user.lines.filter(({ code, skipped }, at) =>
      (code + skipped).split(TOKEN).some((token) => token === shown.name && isUse(token, user, at)),
    );
    const use = uses.find(({ hasRun }) => hasRun) ?? uses[0];
    return use ? [link(user.name, [idOf(user, use.line)])] : [];
  });
  /** Turns the names of other functions into links. `at` is the index of the line within this function. */
  const linked = (text: string, at: number) =>
    text.split(TOKEN).map((token) => {
      const ids = others.filter(({ name }) => name === token).map((one) => idOf(one));
      return ids.length > 0 && isUse(token, shown, at) ? link(token, ids) : token;
    });
  return (
    <details open>
      <summary>
        <b>{shown.name}</b> <small>{shown.place}</small>
      </summary>
      <ol>
        {shown.lines.map(({ line, code, skipped, hasRun, isNamed, values }, at) => (
          <li
            key={line}
            id={idOf(shown, line)}
            class={`${hasRun ? 'ran' : ''} ${isNamed ? 'named' : ''}`}
            tabIndex={-1}
          >
            <span class="number" title={hasRun ? 'ran' : undefined}>
              {line}
            </span>
            <code>
              {linked(code, at)}
              {skipped !== '' && <i title="skipped">{linked(skipped, at)}</i>}
            </code>
            {values !== '' && <samp>{values}</samp>}
          </li>
        ))}
      </ol>
      {users.length > 0 && <small class="users">Used by {users}</small>}
    </details>
  );
}

/** False for a function's own name in its first line, which is its declaration. */
function isUse(name: string, within: ShownFunction, lineIndex: number): boolean {
  return lineIndex > 0 || name !== within.name;
}

/** The id of a line, such as `commit.ts:16`. It is the function's `place` with another line number. */
export function idOf({ place, lines }: ShownFunction, line = lines[0]?.line): string {
  return place.replace(/\d+$/, `${line}`);
}

/**
 * A link to the lines with these ids. A click expands all their functions, and scrolls to the first. There can be
 * several, because two classes can have methods of the same name.
 */
function link(name: string, ids: readonly string[]) {
  const follow = (event: Event): void => {
    event.preventDefault();
    const lines = ids.map((id) => document.getElementById(id));
    for (const line of lines) line?.closest('details')?.setAttribute('open', '');
    lines[0]?.scrollIntoView();
    lines[0]?.focus();
  };
  return (
    <a href={`#${ids[0]}`} onClick={follow}>
      {name}
    </a>
  );
}
