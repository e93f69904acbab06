/**
 * A primer as data: a story in which the reader acts, and predicts what the cluster will do.
 *
 * It has a recorded run for each choice of the reader, so a page needs no Raft to show it.
 */
import type { ServerId } from '../../../skeleton/contract/index.ts';
import type { RingDetail } from '../ring/details.ts';
import type { Spotlight } from '../stories/spotlight.ts';

/** The time that each message takes, in milliseconds. */
export const DELAY = 10;

export interface RecordedPrimer {
  readonly id: string;
  readonly title: string;
  readonly chapters: readonly RecordedChapter[];
}

export interface RecordedChapter {
  readonly title: string;
  /** Two branches are equal up to the first scene in which their moves differ. */
  readonly branches: readonly PrimerBranch[];
}

export interface PrimerBranch {
  /** The run, as a trace file. */
  readonly trace: string;
  readonly scenes: readonly PrimerScene[];
}

export interface PrimerScene {
  /** One sentence. A word between asterisks is defined in it. */
  readonly text: string;
  /** The number of events before the text appears. */
  readonly textAt: number;
  /** The number of events up to the end of the scene. */
  readonly events: number;
  readonly shows: readonly RingDetail[];
  /** The messages that the picture has at the end of the scene, in place of those on their way. */
  readonly about?: Spotlight;
  /** The reader's move that ends the scene in this branch. */
  readonly move?: ReaderMove;
  /** The possible answers, if the text is a question. */
  readonly answers?: readonly string[];
  /** The answer that the run has given to the question of the previous scene. */
  readonly outcome?: string;
}

export interface ReaderMove {
  /** The part of the picture that the reader clicks: a server, or `client`. */
  readonly target: ServerId;
  readonly name: string;
}

/** Splits a text at its asterisks. The parts with odd indexes are the words that it defines. */
export function splitAtDefinitions(text: string): readonly string[] {
  return text.split(/\*(\w[\w -]*\w)\*/);
}
