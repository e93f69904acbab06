/**
 * The invariants of lab 2S, each with the weakenings that it must catch. With the weakening, a story ends in a state
 * that violates the invariant's sentence. The stories of one invariant violate it in different ways.
 */
import type { ServerId } from '../../../skeleton/contract/index.ts';
import {
  arrives,
  changes,
  compacts,
  copies,
  isAnswered,
  isAsked,
  type MoveScript,
  restarts,
  type ScriptedMove,
  SERVERS,
  sends,
  stands,
  timesOut,
} from './moves.ts';

const [s1, s2, s3, s4, s5] = ['s1', 's2', 's3', 's4', 's5'];

function story(...phrases: readonly ScriptedMove[][]): MoveScript {
  const moves = phrases.flat();
  const size = moves.some(({ server }) => server === s4) ? 4 : 3;
  return { initial: SERVERS.slice(0, size), moves };
}

/** s1 has an entry of its own term that no other server has. Then s2 becomes leader. */
const deposed = [stands(s1, s2), isAsked(s1), stands(s2, s3)];
/** The same, and s2 has entries of two later terms. */
const overtaken = [...deposed, isAsked(s2), restarts(s2), stands(s2, s3), isAsked(s2)];
/** s1 and s2 ask s3 for its vote in the same term. */
const rivals = [stands(s1, s3), isAsked(s1), stands(s2, s3)];
/** s1 and s2 have committed an entry that s3 lacks. */
const committed = [stands(s1, s2), isAsked(s1), copies(s1, s2)];

export interface InvariantExercise {
  readonly paper: string;
  /** The variables that a report shows, beside those that the student's formula names. */
  readonly shown: readonly string[];
  /** By the names in `spec/weakenings`. */
  readonly stories: Readonly<Record<string, MoveScript>>;
}

// biome-ignore format: one line for each act of a story
export const invariants: Readonly<Record<string, InvariantExercise>> = {
  ElectionSafety: {
    shown: ['currentTerm', 'role'],
    paper: 'Figure 3',
    stories: {
      HalfIsEnough: story(stands(s1, s2), stands(s3, s4)),
      VotesTwice: story(...rivals),
      CountsRefusedVotes: story(stands(s2, s1), stands(s3, s1)),
      CountsOldVotes: story(
        timesOut(s1), arrives(s1, s3), timesOut(s1),
        timesOut(s2), stands(s2, s3), arrives(s3, s1),
      ),
    },
  },
  VotesAreKept: {
    shown: ['currentTerm', 'votedFor', 'messages'],
    paper: '§5.2',
    stories: {
      ForgetsItsVote: story(timesOut(s1), arrives(s1, s2), restarts(s2)),
      ForgetsItsTerm: story(stands(s1, s3), arrives(s1, s2), restarts(s2)),
      VotesTwice: story(timesOut(s1), timesOut(s2), arrives(s1, s3), arrives(s2, s3)),
    },
  },
  TermsRise: {
    shown: ['currentTerm', 'log'],
    paper: '§5.3',
    stories: {
      GoesBackInTime: story(
        stands(s1, s2), stands(s2, s3), isAsked(s2), copies(s2, s3), arrives(s1, s3),
      ),
      StoresInReverse: story(
        stands(s1, s2), isAsked(s1), isAsked(s1),
        restarts(s1), stands(s1, s2), isAsked(s1), copies(s1, s3, s3, s3),
      ),
      NeverTruncates: story(
        ...deposed, isAsked(s2), isAsked(s2),
        restarts(s1), timesOut(s1), stands(s1, s3), copies(s1, s2, s2),
      ),
    },
  },
  LogMatching: {
    shown: ['log'],
    paper: 'Figure 3',
    stories: {
      ChecksLengthOnly: story(...overtaken, copies(s2, s1)),
      NeverTruncates: story(...deposed, isAsked(s2), isAsked(s2), copies(s2, s1)),
      VotesTwice: story(...rivals, isAsked(s2)),
    },
  },
  MatchIndexIsTrue: {
    shown: ['currentTerm', 'role', 'log', 'matchIndex'],
    paper: 'Figure 2',
    stories: {
      ForgetsItsLog: story(...committed, restarts(s2)),
      CountsTheLogOfNow: story(
        stands(s1, s2), isAsked(s1), sends(s1, s2), isAsked(s1), isAnswered(s1, s2),
      ),
      KeepsConflicts: story(...deposed, isAsked(s2), copies(s2, s1)),
      TrustsNextIndex: story(...committed, restarts(s1), stands(s1, s2)),
    },
  },
  LeaderCompleteness: {
    shown: ['currentTerm', 'role', 'log', 'committed', 'committedIn'],
    paper: 'Figure 3',
    stories: {
      VotesBlindly: story(...committed, timesOut(s3), stands(s3, s2)),
      VotesByTerm: story(...committed, copies(s1, s3), isAsked(s1), copies(s1, s2), stands(s3, s2)),
      VotesByLength: story(
        ...deposed, isAsked(s1), isAsked(s2), copies(s2, s3),
        restarts(s1), timesOut(s1), stands(s1, s3),
      ),
      CommitsOldTerms: story(
        stands(s1, s2), isAsked(s1), timesOut(s3), stands(s3, s2), isAsked(s3),
        restarts(s1), timesOut(s1), stands(s1, s2), copies(s1, s2, s2),
        restarts(s3), timesOut(s3), stands(s3, s2),
      ),
    },
  },
  StateMachineSafety: {
    shown: ['applied'],
    paper: 'Figure 3',
    stories: {
      CountsOneTooMany: story(
        stands(s1, s2), copies(s1, s2), isAsked(s1), stands(s2, s3), copies(s2, s3), isAsked(s2),
      ),
      CommitsAfterARefusal: story(...overtaken, copies(s2, s3, s3, s1)),
      ChecksLengthOnly: story(...overtaken, copies(s2, s3, s3, s1)),
      VotesTwice: story(...rivals, copies(s1, s3), isAsked(s2), copies(s2, s3)),
    },
  },
};

/**
 * A story, and the same story later in the life of another cluster. So a formula that only recognizes one state, by its
 * terms, indexes or servers, catches nothing.
 */
export function tellingsOf(script: MoveScript): MoveScript[] {
  const others = script.initial.filter((id) => id !== s3);
  const earlier = story(
    timesOut(s3),
    stands(s3, ...others),
    isAsked(s3),
    isAsked(s3),
    copies(s3, ...others, ...others),
    compacts(s1, 1),
    restarts(s3),
  );
  const mirrored = (id: ServerId): ServerId => SERVERS.at(-1 - SERVERS.indexOf(id)) ?? id;
  const moves = [...earlier.moves, ...script.moves].map(({ server, peer = server, ...move }) => {
    const changed = move.changed?.map(mirrored) ?? [];
    return { ...move, server: mirrored(server), peer: mirrored(peer), changed };
  });
  return [script, { initial: script.initial.map(mirrored).reverse(), moves }];
}

/** Runs that random walks rarely find, in which a slightly too strong invariant or a slightly wrong rule fails. */
// biome-ignore format: one line for each act of a story
const rareStories: readonly MoveScript[] = [
  // s3 leads in term 2 without an entry of term 1, which is committed in term 3.
  story(
    stands(s1, s2), isAsked(s1), timesOut(s3), stands(s3, s2),
    restarts(s1), timesOut(s1), stands(s1, s2), isAsked(s1), copies(s1, s2, s2),
  ),
  // s2 acknowledges an entry of s1, and a later leader replaces it while s1 still leads.
  {
    initial: SERVERS,
    moves: [
      stands(s1, s3, s4), isAsked(s1), copies(s1, s2),
      stands(s3, s4, s5), isAsked(s3), copies(s3, s2),
    ].flat(),
  },
  // An old request arrives after a newer one.
  story(stands(s1, s2), isAsked(s1), sends(s1, s2), isAsked(s1), copies(s1, s2), arrives(s1, s2)),
  // A heartbeat without entries brings a commitIndex to a follower with a conflict.
  story(
    ...deposed, isAsked(s2), copies(s2, s3),
    copies(s2, s1).map((move) => ({ ...move, batch: 0 })),
  ),
  // A snapshot meets a longer log with a conflict.
  story(...deposed, isAsked(s1), isAsked(s2), copies(s2, s3), compacts(s2), copies(s2, s1)),
  // A snapshot arrives after the follower has acknowledged later entries.
  story(
    stands(s1, s2), isAsked(s1), isAsked(s1), sends(s1, s3),
    copies(s1, s2).map((move) => ({ ...move, batch: 1 })), compacts(s1), sends(s1, s3),
    [{ action: 'Handle', server: s3, peer: s1, age: 1 }], arrives(s3, s1), arrives(s1, s3),
  ),
  // A leader tries to remove two servers, to add two, to exchange one, and to do both.
  ...[[s2, s3], [s4, s5], [s3, s4], [s3, s4, s5], [s2, s3, s4]].map((servers) =>
    story(...committed, changes(s1, ...servers)),
  ),
];

/** All tellings of all stories, the shortest first. */
export const allStories: readonly MoveScript[] = Object.values(invariants)
  .flatMap(({ stories }) => Object.values(stories))
  .concat(rareStories)
  .flatMap(tellingsOf)
  .sort((one, other) => one.moves.length - other.moves.length);
