/** Shows the code of a module. Each definition has an anchor, and each use of it links there. */
import type { ComponentChildren } from 'preact';
import { colouredTokens } from '../../../viewer/spec/tla-tokens.ts';
import { narrowTla } from '../narrow-tla.ts';
import { Sentences } from './comment.tsx';
import type { Addresses } from './names.ts';

interface ListingProps {
  readonly code: string;
  readonly addresses: Addresses;
}

/** The number of characters that fit on a phone. */
const PHONE_COLUMNS = 50;

const DECLARATION = /^(?:CONSTANT|VARIABLE)S?\b/;
/**
 * White space, a name, or else one character. A name after `!` belongs to another module, and one after a single `.` is
 * a field. Neither matches as a whole, so neither gets a link.
 */
const WORD = /\s+|(?<![!\w]|[^.]\.)\w+|./g;

export function Listing({ code, addresses }: ListingProps) {
  if (DECLARATION.test(code)) return <Declarations code={code} addresses={addresses} />;
  return <pre class="tla">{coloured(code, addresses, phoneGaps(code))}</pre>;
}

/** Constants or variables, each with its comment beside it. */
function Declarations({ code, addresses }: ListingProps) {
  const rows = code.split('\n').map((line) => {
    // A comment begins with `\*`.
    const [declared = '', comment = ''] = line.split(/ *\\\* */);
    return (
      <div key={line}>
        <code>{coloured(declared, addresses, NO_GAPS)}</code>{' '}
        <span>
          <Sentences text={comment} addresses={addresses} />
        </span>
        {'\n'}
      </div>
    );
  });
  return <div class="declarations">{rows}</div>;
}

/** The white space that is different on a phone, by its offset in the code. */
type PhoneGaps = ReadonlyMap<number, string>;

const NO_GAPS: PhoneGaps = new Map();

/**
 * Compares the code with its layout for a phone. `narrowTla` changes only white space, so the gaps between words
 * correspond one to one. One listing can thus contain both layouts, and the style sheet chooses.
 */
function phoneGaps(code: string): PhoneGaps {
  const narrow = narrowTla(code, PHONE_COLUMNS).match(/\s+/g) ?? [];
  const gaps = new Map<number, string>();
  const wide = [...code.matchAll(/\s+/g)];
  for (const [at, { 0: gap, index }] of wide.entries()) {
    const narrowGap = narrow[at] ?? gap;
    if (narrowGap !== gap) gaps.set(index, narrowGap);
  }
  return gaps;
}

/** Renders code with a colour for tokens such as keywords and comments. The names between those tokens get links. */
function coloured(code: string, addresses: Addresses, gaps: PhoneGaps): ComponentChildren {
  // Renders the code between two coloured tokens.
  const plain = (from: number, to: number): ComponentChildren =>
    [...code.slice(from, to).matchAll(WORD)].map(({ 0: word, index }) => {
      const gap = gaps.get(from + index);
      if (gap !== undefined) return <Gap key={index} wide={word} narrow={gap} />;
      const address = addresses.get(word);
      if (address === undefined) return word;
      return (
        <a key={index} href={address}>
          {word}
        </a>
      );
    });
  const tokens = colouredTokens(code);
  const parts = tokens.map(({ name, from, to }, at) => {
    const token = code.slice(from, to);
    const previousEnd = tokens[at - 1]?.to ?? 0;
    // A name that this page defines has the address `#name`, and gets that anchor.
    const isDefinedHere = addresses.get(token) === `#${token}`;
    return [
      plain(previousEnd, from),
      <span key={from} class={name} id={isDefinedHere ? token : undefined}>
        {token}
      </span>,
    ];
  });
  return [parts, plain(tokens.at(-1)?.to ?? 0, code.length)];
}

/** White space with two forms. On a phone, the style sheet hides `wide` and shows `narrow`. */
function Gap({ wide, narrow }: { readonly wide: string; readonly narrow: string }) {
  return (
    <span data-narrow={narrow}>
      <span>{wide}</span>
    </span>
  );
}
