/** Two versions of a piece of code, with marks on the words that differ. */
import { diffArrays } from 'diff';
import type { ComponentChildren } from 'preact';

/** A word, white space, a bracket or comma, or an operator such as `>=` or `\/`. */
const TOKEN = /\\?\w+|\s+|[()[\]{},;.]|[^\w\s()[\]{},;.]+/g;

/** Returns both texts. The first marks what is removed, the second what is added. */
export function changedWords(
  before: string,
  after: string,
): readonly [before: ComponentChildren, after: ComponentChildren] {
  const [old, now] = [tokensOf(before), tokensOf(after)];
  // One flag for each visible token of the old text, and one for each of the new text.
  const removed: boolean[] = [];
  const added: boolean[] = [];
  for (const change of diffArrays(old.filter(isVisible), now.filter(isVisible))) {
    if (!change.added) removed.push(...change.value.map(() => change.removed));
    if (!change.removed) added.push(...change.value.map(() => change.added));
  }
  return [marked(old, removed), marked(now, added)];
}

function tokensOf(text: string): string[] {
  return text.match(TOKEN) ?? [];
}

function isVisible(token: string): boolean {
  return token.trim() !== '';
}

/**
 * Joins the tokens. Changed neighbours on one line share a mark.
 *
 * @param changes - For each visible token, whether it is changed.
 */
function marked(tokens: readonly string[], changes: readonly boolean[]): ComponentChildren {
  const pieces: { text: string; readonly isChanged: boolean }[] = [];
  // The index in `changes` of the current token. For white space, it is that of the next visible token.
  let next = 0;
  for (const token of tokens) {
    const last = pieces.at(-1);
    // White space is marked only between two changed tokens on one line.
    const canExtendMark = last?.isChanged === true && !token.includes('\n');
    const isChanged = (isVisible(token) || canExtendMark) && changes[next] === true;
    if (isVisible(token)) next += 1;
    if (last?.isChanged === isChanged) last.text += token;
    else pieces.push({ text: token, isChanged });
  }
  return pieces.map(({ text, isChanged }, at) => (isChanged ? <mark key={at}>{text}</mark> : text));
}
