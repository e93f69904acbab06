/**
 * A spot is a state and an input at which a Raft must be careful. Its script brings the student's server there, with
 * random numbers. Many spots also choose between cases with different answers, so that no answer can be learned by heart.
 */
import type { Effect } from '../../../../skeleton/contract/index.ts';
import type { QuestionLab } from '../../../grade/questions/sheet.ts';
import type { Stream } from '../../../sim/random.ts';
import type { StepEvent } from '../../../trace/event.ts';
import { need } from '../scripted-run.ts';
import { describeLog, describeRole, describeVote, listed, sentIn, setsTimer } from '../words.ts';
import type { Solo } from './solo.ts';

/** The numbers of a question. */
export interface SpotNumbers {
  /** The term around which the script builds its state. It is at least 3. */
  readonly term: number;
  readonly random: Stream;
}

/** The fields that a question can show, besides the role and the term. */
export type ShownField =
  'votedFor' | 'votesGranted' | 'log' | 'commitIndex' | 'lastApplied' | 'nextIndex' | 'matchIndex';

export interface Spot {
  readonly lab: QuestionLab;
  /** See `CodeQuestion`. A sheet never has a spot and a hazard with the same topic. */
  readonly topic: string;
  /** A sheet avoids two spots of one family, because their questions are alike. */
  readonly family?: string;
  /** The rule of the paper for this case, and its reason. */
  readonly idea: string;
  /** The size of the cluster; 3 by default. */
  readonly servers?: number;
  readonly shows: readonly ShownField[];
  /** The question. "It" is the server. */
  readonly ask: string;
  /** The parts of the answer, each a sentence about the step. */
  readonly answer: readonly Answer[];
  /** True if the answer is a log, which the key then draws. */
  readonly drawsLog?: true;
  /** True if changed code has made the mistake that the spot is about. The key names only lines that prevent it. */
  isMistake(changed: StepEvent, original: StepEvent): boolean;
  /** Builds the state. Its last action is the input that the question is about. */
  play(solo: Solo, numbers: SpotNumbers): void;
}

/** It ends the script if the step lacks what the question is about, such as a reply. */
export type Answer = (step: StepEvent) => string;

export const ANSWERS = {
  role: ({ state }) => `It is ${describeRole(state)}.`,
  term: ({ state }) => `Its term is ${state.currentTerm}.`,
  votedFor: ({ state }) => `\`votedFor\` is ${state.votedFor}.`,
  votes: ({ state }) => `\`votesGranted\` is [${state.votesGranted.join(', ')}].`,
  log: ({ state }) => `It has ${describeLog(state)}.`,
  commitIndex: ({ state }) => `\`commitIndex\` is ${state.commitIndex}.`,
  lastApplied: ({ state }) => `\`lastApplied\` is ${state.lastApplied}.`,
  electionTimer: (step) =>
    `It ${setsTimer(step, 'election') ? 'sets' : 'does not set'} its election timer.`,
  vote(step) {
    const reply = sentIn(step, 'RequestVoteResponse');
    need(reply);
    return `It ${reply.voteGranted ? 'grants' : 'denies'} the vote.`;
  },
  acknowledgement(step) {
    const reply = sentIn(step, 'AppendEntriesResponse');
    need(reply);
    if (!reply.success) return 'It rejects the request.';
    return `It accepts the request, and replies with \`matchIndex\` ${reply.matchIndex}.`;
  },
  applies({ effects }) {
    const indexes = effects.flatMap((effect) => (effect.type === 'apply' ? [effect.index] : []));
    if (indexes.length === 0) return 'It applies nothing.';
    return `It applies ${indexes.length === 1 ? 'entry' : 'entries'} ${listed(indexes)}.`;
  },
  restores({ effects }) {
    const restores = effects.some(({ type }) => type === 'restore');
    return `It ${restores ? 'restores' : 'does not restore'} the state machine from the snapshot.`;
  },
} as const satisfies Record<string, Answer>;

/** The usual `isMistake` of a spot: the two steps differ in this part of the answer. */
export function differsIn(answer: Answer): Spot['isMistake'] {
  return (changed, original) => answer(changed) !== answer(original);
}

/** Lists the writes and messages of a step in their order, with one part of what each write stores. */
export function writesAndMessages(stored: 'vote' | 'log'): Answer {
  const describe = (effect: Effect): readonly string[] => {
    if (effect.type === 'send') return [`sends ${effect.message.type}`];
    if (effect.type !== 'persist') return [];
    return [`stores ${stored === 'vote' ? describeVote(effect.state) : describeLog(effect.state)}`];
  };
  return ({ effects }) => {
    const all = effects.flatMap(describe);
    // A message to each peer counts once.
    const actions = all.filter((one, at) => !(one.startsWith('sends') && one === all[at - 1]));
    if (actions.length === 0) return 'It stores and sends nothing.';
    const hasWrite = effects.some(({ type }) => type === 'persist');
    return `It ${actions.join('. Then it ')}${hasWrite ? '' : ', and stores nothing'}.`;
  };
}
