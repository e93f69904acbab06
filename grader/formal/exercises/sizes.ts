/** The sizes of made-up inputs and states. A formula that is correct only up to some size fails at a larger one. */
import type { ServerId } from '../../../skeleton/contract/index.ts';
import { SERVERS } from './moves.ts';

export interface TrialSize {
  /** The value of the constant `Server`. */
  readonly servers: readonly ServerId[];
  /** The number of extra entries that make a log long; 0 if all logs are short. */
  readonly padding: number;
  /** A huge distance that two terms may have; 0 if all terms are small. */
  readonly leap: number;
}

/** Five servers, short logs and small terms. All runs, and most inputs, have this size. */
export const USUAL: TrialSize = { servers: SERVERS, padding: 0, leap: 0 };

/** Each is large in one way, so a formula that is too costly for one is still judged at the others. */
export const LARGE = {
  manyServers: { ...USUAL, servers: Array.from({ length: 12 }, (_, at) => `s${at + 1}`) },
  longLogs: { ...USUAL, padding: 130 },
  highTerms: { ...USUAL, leap: 1_000_000 },
} as const satisfies Record<string, TrialSize>;
