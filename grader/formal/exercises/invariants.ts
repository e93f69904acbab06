/**
 * The invariants that students write in lab 2S, each with the weakenings that it must catch.
 *
 * A weakening is `Raft.tla` with one wrong rule, such as `VotesTwice`. Each has a story: a short script of elections
 * and messages, written with the functions of `moves.ts`. With the wrong rule, the story ends in a state that violates
 * the invariant, so the student's formula must be FALSE there. The stories of one invariant violate it in different
 * ways.
 */
import type { ServerId } from '../../../skeleton/contract/index.ts';
import {
  arrives,
  campaigns,
  changes,
  compacts,
  getsCommand,
  isAnswered,
  type MoveScript,
  replicates,
  restarts,
  type ScriptedMove,
  SERVERS,
  sends,
  timesOut,
} from './moves.ts';

const [s1, s2, s3, s4, s5] = ['s1', 's2', 's3', 's4', 's5'];

/** Joins moves to a script. The cluster has three servers, or four if s4 takes a step. */
function story(...phrases: readonly ScriptedMove[][]): MoveScript {
  const moves = phrases.flat();
  const size = moves.some(({ server }) => server === s4) ? 4 : 3;
  return { initial: SERVERS.slice(0, size), moves };
}

/** s1 has an entry of its own term that no other server has. Then s2 becomes leader. */
const deposed = [campaigns(s1, s2), getsCommand(s1), campaigns(s2, s3)];
/** The same, and s2 has entries of two later terms. */
const overtaken = [...deposed, getsCommand(s2), restarts(s2), campaigns(s2, s3), getsCommand(s2)];
/** s1 and s2 ask s3 for its vote in the same term. */
const rivals = [campaigns(s1, s3), getsCommand(s1), campaigns(s2, s3)];
/** s1 and s2 have committed an entry that s3 lacks. */
const committed = [campaigns(s1, s2), getsCommand(s1), replicates(s1, s2)];

export interface InvariantExercise {
  readonly paper: string;
  /** The variables that a report shows, beside those that the student's formula names. */
  readonly shown: readonly string[];
  /** The story of each weakening, by its name in `spec/weakenings`. */
  readonly stories: Readonly<Record<string, MoveScript>>;
}

// biome-ignore format: one line for each act of a story
export const invariants: Readonly<Record<string, InvariantExercise>> = {
  ElectionSafety: {
    shown: ['currentTerm', 'role'],
    paper: 'Figure 3',
    stories: {
      HalfIsEnough: story(campaigns(s1, s2), campaigns(s3, s4)),
      VotesTwice: story(...rivals),
      CountsRefusedVotes: story(campaigns(s2, s1), campaigns(s3, s1)),
      CountsOldVotes: story(
        timesOut(s1), arrives(s1, s3), timesOut(s1),
        timesOut(s2), campaigns(s2, s3), arrives(s3, s1),
      ),
    },
  },
  VotesAreKept: {
    shown: ['currentTerm', 'votedFor', 'messages'],
    paper: '§5.2',
    stories: {
      ForgetsItsVote: story(timesOut(s1), arrives(s1, s2), restarts(s2)),
      ForgetsItsTerm: story(campaigns(s1, s3), arrives(s1, s2), restarts(s2)),
      VotesTwice: story(timesOut(s1), timesOut(s2), arrives(s1, s3), arrives(s2, s3)),
    },
  },
  TermsRise: {
    shown: ['currentTerm', 'log'],
    paper: '§5.3',
    stories: {
      GoesBackInTime: story(
        campaigns(s1, s2), campaigns(s2, s3), getsCommand(s2), replicates(s2, s3), arrives(s1, s3),
      ),
      StoresInReverse: story(
        campaigns(s1, s2), getsCommand(s1), getsCommand(s1),
        restarts(s1), campaigns(s1, s2), getsCommand(s1), replicates(s1, s3, s3, s3),
      ),
      NeverTruncates: story(
        ...deposed, getsCommand(s2), getsCommand(s2),
        restarts(s1), timesOut(s1), campaigns(s1, s3), replicates(s1, s2, s2),
      ),
    },
  },
  LogMatching: {
    shown: ['log'],
    paper: 'Figure 3',
    stories: {
      ChecksLengthOnly: story(...overtaken, replicates(s2, s1)),
      NeverTruncates: story(...deposed, getsCommand(s2), getsCommand(s2), replicates(s2, s1)),
      VotesTwice: story(...rivals, getsCommand(s2)),
    },
  },
  MatchIndexIsTrue: {
    shown: ['currentTerm', 'role', 'log', 'matchIndex'],
    paper: 'Figure 2',
    stories: {
      ForgetsItsLog: story(...committed, restarts(s2)),
      CountsTheLogOfNow: story(
        campaigns(s1, s2), getsCommand(s1), sends(s1, s2), getsCommand(s1), isAnswered(s1, s2),
      ),
      KeepsConflicts: story(...deposed, getsCommand(s2), replicates(s2, s1)),
      TrustsNextIndex: story(...committed, restarts(s1), campaigns(s1, s2)),
    },
  },
  LeaderCompleteness: {
    shown: ['currentTerm', 'role', 'log', 'committed', 'committedIn'],
    paper: 'Figure 3',
    stories: {
      VotesBlindly: story(...committed, timesOut(s3), campaigns(s3, s2)),
      VotesByTerm: story(...committed, replicates(s1, s3), getsCommand(s1), replicates(s1, s2), campaigns(s3, s2)),
      VotesByLength: story(
        ...deposed, getsCommand(s1), getsCommand(s2), replicates(s2, s3),
        restarts(s1), timesOut(s1), campaigns(s1, s3),
      ),
      CommitsOldTerms: story(
        campaigns(s1, s2), getsCommand(s1), timesOut(s3), campaigns(s3, s2), getsCommand(s3),
        restarts(s1), timesOut(s1), campaigns(s1, s2), replicates(s1, s2, s2),
        restarts(s3), timesOut(s3), campaigns(s3, s2),
      ),
    },
  },
  StateMachineSafety: {
    shown: ['applied'],
    paper: 'Figure 3',
    stories: {
      CountsOneTooMany: story(
        campaigns(s1, s2), replicates(s1, s2), getsCommand(s1), campaigns(s2, s3), replicates(s2, s3), getsCommand(s2),
      ),
      CommitsAfterARefusal: story(...overtaken, replicates(s2, s3, s3, s1)),
      ChecksLengthOnly: story(...overtaken, replicates(s2, s3, s3, s1)),
      VotesTwice: story(...rivals, replicates(s1, s3), getsCommand(s2), replicates(s2, s3)),
    },
  },
};

/**
 * Returns two versions of a story: the story itself, and one in which the cluster already has a history and the servers
 * have other names. So a formula cannot pass by recognizing the terms, indexes or servers of one state.
 */
export function tellingsOf(script: MoveScript): MoveScript[] {
  const others = script.initial.filter((id) => id !== s3);
  // The history: s3 leads a term and commits two entries, s1 takes a snapshot, and s3 restarts.
  const earlier = story(
    timesOut(s3),
    campaigns(s3, ...others),
    getsCommand(s3),
    getsCommand(s3),
    replicates(s3, ...others, ...others),
    compacts(s1, 1),
    restarts(s3),
  );
  // Swaps s1 with s5, and s2 with s4.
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
    campaigns(s1, s2), getsCommand(s1), timesOut(s3), campaigns(s3, s2),
    restarts(s1), timesOut(s1), campaigns(s1, s2), getsCommand(s1), replicates(s1, s2, s2),
  ),
  // s2 acknowledges an entry of s1, and a later leader replaces it while s1 still leads.
  {
    initial: SERVERS,
    moves: [
      campaigns(s1, s3, s4), getsCommand(s1), replicates(s1, s2),
      campaigns(s3, s4, s5), getsCommand(s3), replicates(s3, s2),
    ].flat(),
  },
  // An old request arrives after a newer one.
  story(campaigns(s1, s2), getsCommand(s1), sends(s1, s2), getsCommand(s1), replicates(s1, s2), arrives(s1, s2)),
  // A heartbeat without entries brings a commitIndex to a follower with a conflict.
  story(
    ...deposed, getsCommand(s2), replicates(s2, s3),
    replicates(s2, s1).map((move) => ({ ...move, batch: 0 })),
  ),
  // A snapshot meets a longer log with a conflict.
  story(...deposed, getsCommand(s1), getsCommand(s2), replicates(s2, s3), compacts(s2), replicates(s2, s1)),
  // A snapshot arrives after the follower has acknowledged later entries.
  story(
    campaigns(s1, s2), getsCommand(s1), getsCommand(s1), sends(s1, s3),
    replicates(s1, s2).map((move) => ({ ...move, batch: 1 })), compacts(s1), sends(s1, s3),
    [{ action: 'Handle', server: s3, peer: s1, age: 1 }], arrives(s3, s1), arrives(s1, s3),
  ),
  // A leader tries to remove two servers, to add two, to exchange one, and to do both.
  ...[[s2, s3], [s4, s5], [s3, s4], [s3, s4, s5], [s2, s3, s4]].map((servers) =>
    story(...committed, changes(s1, ...servers)),
  ),
];

/** Both versions of all stories, the shortest first. */
export const allStories: readonly MoveScript[] = Object.values(invariants)
  .flatMap(({ stories }) => Object.values(stories))
  .concat(rareStories)
  .flatMap(tellingsOf)
  .sort((one, other) => one.moves.length - other.moves.length);
