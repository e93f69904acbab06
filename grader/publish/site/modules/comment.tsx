/** Shows the comments of a module as prose. */
import type { ComponentChildren } from 'preact';
import type { Addresses } from './names.ts';

interface CommentProps {
  readonly text: string;
  readonly addresses: Addresses;
}

/** Items that begin like `1. `. An item continues on indented lines. */
const NUMBERED_LIST = /(?:^\d+\. .*\n(?: .*\n)*)+/;
const INDENTED_LINES = /(?:^ .*\n)+/;
const PARAGRAPH = /(?:^\S.*\n)+/;
/** One of these three. A list is group 1, and indented lines are group 2. */
const BLOCK = new RegExp(
  `(${NUMBERED_LIST.source})|(${INDENTED_LINES.source})|${PARAGRAPH.source}`,
  'gm',
);
/** Code between backticks, the name of a file, or a word, perhaps with arguments: `State(i)`. */
const WORD = /(`[^`]+`|[\w/]+\.(?:tla|cfg|json|md|ts)\b|\w+(?:\(\w+\))?)/;
/** A file, a call, or a word with a capital letter inside: `votedFor`, `MCWide`. */
const CODE_NAME = /\w\.[a-z]|\w\(|[a-z][A-Z]|[A-Z]{2}[a-z]/;
/** Matches a text after which a sentence begins: it is empty, or ends with `. `, `? ` or a quotation mark. */
const BEFORE_SENTENCE = /(?:^|[.?]\s+|")$/;

export function Comment({ text, addresses }: CommentProps) {
  const blocks = [...`${text}\n`.matchAll(BLOCK)].map(([block, list, indented]) => {
    if (indented !== undefined) return <pre key={block}>{indented}</pre>;
    if (list !== undefined) return <List key={block} text={list} addresses={addresses} />;
    return (
      <p key={block}>
        <Sentences text={block} addresses={addresses} />
      </p>
    );
  });
  return <>{blocks}</>;
}

function List({ text, addresses }: CommentProps) {
  const [, ...items] = text.split(/^\d+\. /m);
  return (
    <ol>
      {items.map((item) => (
        <li key={item}>
          <Sentences text={item} addresses={addresses} />
        </li>
      ))}
    </ol>
  );
}

/** Sets names as code, and links those that have an address. */
export function Sentences({ text, addresses }: CommentProps) {
  // `split` also returns the group of `WORD`, so the parts are the words and the texts between them.
  const parts = text.split(WORD);
  const marked = parts.map((part, at): ComponentChildren => {
    const word = part.replaceAll('`', '');
    const withoutArguments = word.replace(/\(.*/, '');
    const address = addresses.get(withoutArguments);
    // A sentence that begins with "Entries that …" does not name the operator `Entries`.
    const beginsSentence = BEFORE_SENTENCE.test(parts.slice(0, at).join(''));
    const isEnglish = beginsSentence && /^\s/.test(parts[at + 1] ?? '');
    const isDefinition = address !== undefined && /^[A-Z]/.test(word) && !isEnglish;
    const hasBackticks = word !== part;
    const isCode = hasBackticks || CODE_NAME.test(word) || isDefinition;
    if (!isCode) return part;
    return <code key={at}>{address === undefined ? word : <a href={address}>{word}</a>}</code>;
  });
  return <>{marked}</>;
}
