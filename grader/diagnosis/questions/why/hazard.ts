/**
 * A hazard is a short story in which a Raft comes to real harm if it lacks one rule. It is written once, without any
 * code in mind. `find-harm.ts` then looks for the line of a student's Raft without which the story comes true.
 */
import type { ServerId } from '../../../../skeleton/contract/index.ts';
import type { QuestionLab } from '../../../grade/questions/sheet.ts';
import type { StepEvent } from '../../../trace/event.ts';
import { firstIndex } from '../../../trace/log.ts';
import { commandOf, describeRole, describeVote, listed, sentIn, setsTimer } from '../words.ts';
import type { Aspect, Stage } from './stage.ts';

export interface Hazard {
  readonly lab: QuestionLab;
  /** See `CodeQuestion`. */
  readonly topic: string;
  /** A sheet avoids two hazards of one family, because their answers are alike. */
  readonly family?: string;
  /** The rule, and why Raft needs it. A good answer says as much. */
  readonly idea: string;
  /** The size of the cluster; 3 by default. */
  readonly servers?: number;
  /** True if the story could also come true without its snapshots. A cut that does so belongs to an earlier lab. */
  readonly hasTwinWithoutSnapshots?: true;
  /** Plays the story. It calls `goesWrong` once, and ends with the harm. */
  play(stage: Stage): void;
}

/** The commands of the stories. */
export const [X1, X2, X3] = ['x = 1', 'x = 2', 'x = 3'];

export function grantsVote(step: StepEvent): boolean {
  return sentIn(step, 'RequestVoteResponse')?.voteGranted === true;
}

export function isLeader({ state }: StepEvent): boolean {
  return state.role === 'leader';
}

export const ASPECTS = {
  vote: (step) => (grantsVote(step) ? 'grants its vote' : 'does not grant its vote'),
  role: ({ state }) => `is now ${describeRole(state)}`,
  termAndVote: ({ state }) => `has ${describeVote(state)}`,
  commit: ({ state }) => `has \`commitIndex\` ${state.commitIndex}`,
  electionTimer: (step) => `${setsTimer(step, 'election') ? 'sets its' : 'sets no'} election timer`,
  log({ state }) {
    const { snapshot, log } = state;
    const held = [
      ...(snapshot === null ? [] : [`a snapshot up to index ${snapshot.lastIncludedIndex}`]),
      ...log.map((entry, at) => `\`${commandOf(entry)}\` at index ${firstIndex(state) + at}`),
    ];
    if (log.length > 0) return `has ${listed(held)}`;
    return snapshot === null ? 'has an empty log' : `has only ${listed(held)}`;
  },
} as const satisfies Record<string, Aspect>;

export function nextIndexFor(follower: ServerId): Aspect {
  return ({ state }) => `has \`nextIndex\` ${state.nextIndex[follower]} for ${follower}`;
}
