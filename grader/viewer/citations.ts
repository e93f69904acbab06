/** Finds the places where a text cites the Raft paper or Ongaro's dissertation. */

const PAPER = 'https://raft.github.io/raft.pdf';
const DISSERTATION = 'https://github.com/ongardie/dissertation';

/** The sections and figures that begin on each page of the paper's extended version, from page 1. `F2` is Figure 2. */
const PAGES = [
  '§1 §2',
  '§3 F1',
  '§4 §5',
  'F2',
  '§5.1 §5.2 F3 F4 F5',
  '§5.3 F6',
  'F7',
  '§5.4 §5.4.1 §5.4.2 F8',
  '§5.4.3 F9',
  '§5.5 §5.6 §6 F10',
  '§7 F11',
  'F12 F13',
  '§8 §9 §9.1',
  '§9.2 F14 F15',
  '§9.3 §10 F16',
  '§11 §12',
].map((page) => page.split(' '));

/** Matches `§5.2`, `Section 5.2` or `Figure 8`. The groups are the sign or word, and the number. */
const CITATION = /(§|\bSection\s|\bFigure\s)([1-9]\d*(?:\.\d+)*)/g;
/** Matches the text before a citation of the dissertation: "dissertation " or, in a list, "dissertation §4.1 and ". */
const DISSERTATION_PREFIX = /dissertation,?\s(?:(?:§|Figure\s)[\d.]+(?:,|\sand)\s)*$/i;
/** Matches the text after a citation of the dissertation, such as " of the dissertation". */
const DISSERTATION_SUFFIX = /^,?\s(?:of|in)\s(?:the|Ongaro.s)\sdissertation/;

/** A part of a text. */
export interface TextPiece {
  readonly text: string;
  /** The address of the cited place; `null` for other text. */
  readonly href: string | null;
}

/** Splits a text at its citations, such as `§5.2`, `Figure 8` and `dissertation §4.1`. */
export function splitAtCitations(text: string): readonly TextPiece[] {
  const pieces: TextPiece[] = [];
  let end = 0;
  for (const { 0: cited, 1: sign = '', 2: number = '', index } of text.matchAll(CITATION)) {
    pieces.push({ text: text.slice(end, index), href: null });
    end = index + cited.length;
    const place = `${sign.startsWith('Figure') ? 'F' : '§'}${number}`;
    const page = PAGES.findIndex((places) => places.includes(place)) + 1;
    const isInPaper = page > 0;
    // A section or a figure that the paper does not have must be in the dissertation.
    const isDissertation =
      !isInPaper ||
      DISSERTATION_PREFIX.test(text.slice(0, index)) ||
      DISSERTATION_SUFFIX.test(text.slice(end));
    pieces.push({ text: cited, href: isDissertation ? DISSERTATION : `${PAPER}#page=${page}` });
  }
  return [...pieces, { text: text.slice(end), href: null }].filter((piece) => piece.text !== '');
}
