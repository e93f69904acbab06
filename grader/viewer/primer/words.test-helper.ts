/** The words that a newcomer does not know. */
import { splitAtDefinitions } from './primer.ts';

/** Each pattern matches all forms of a word. */
const JARGON = [
  ...['server', 'client', 'command', 'crash', 'cluster', 'message', 'network', 'log(s|\\b)'],
  ...['entr(y|ies)', 'state machine', 'replicat', 'consensus', 'raft', 'majorit', 'commit'],
  ...['leader', 'follower', 'heartbeat', 'timer', 'candidate', 'elect', 'vot(e|ing)', 'partition'],
  ...['terms?\\b', 'behind', 'disk', 'quorum', 'timeout', 'index', 'append', 'appl(y|ie)', 'rpc'],
  ...['snapshot', 'configuration', 'persist', 'node'],
].map((word) => new RegExp(`\\b${word}`, 'i'));

/** Returns the words in a text that none of the other texts defines. */
export function undefinedWords(text: string, definitions: readonly string[]): readonly string[] {
  const defined = definitions.flatMap((one) => splitAtDefinitions(one).filter((_, at) => at % 2));
  const unknown = JARGON.filter((word) => !defined.some((one) => word.test(one)));
  return unknown.flatMap((word) => word.exec(text)?.[0] ?? []);
}

/** Returns the words that are used in an earlier text than the one that defines them. */
export function usedTooEarly(texts: readonly string[]): readonly string[] {
  return texts.flatMap((text, at) => undefinedWords(text, texts.slice(0, at + 1)));
}
