/**
 * The rules that students write in lab 2S, such as `IsQuorum`. Each has a recipe, which builds its test inputs.
 *
 * A recipe returns the rule's arguments, or `null` if its choices do not fit together. It gets its numbers from a
 * `Chooser` (see `inputs.ts`). `each(a, b)` is a number that matters, for which all values are tried. `any(a, b)` is
 * one that should not matter, and is random. `scale` is 1 for small inputs, and `padding` is above 0 for very long
 * logs. In a server, `terms` has the term of each entry, and `base` is the last index of the snapshot.
 *
 * A recipe builds only inputs that meet the conditions in the rule's comment in `skeleton/Specify.tla`, so that no
 * correct formula fails. The rules are in the order of that module.
 */
import { NIL, serversValue } from '../conformance/messages.ts';
import { field, numberOf, sequence } from '../conformance/values.ts';
import { modelValueOf } from '../tla/values/table.ts';
import type { Value } from '../tla/values/value.ts';
import {
  type Chooser,
  entriesWith,
  gapOf,
  messageWith,
  type Recipe,
  ROLES,
  type ServerSketch,
  serverWith,
  snapshotWith,
  termsOf,
} from './inputs.ts';

export interface RuleExercise {
  readonly paper: string;
  readonly recipe: Recipe;
  /** The recipe has so few choices that large sizes get all combinations, too. */
  readonly isListed?: boolean;
  /** The fields of the server `s` that a report shows, beside those that the student's formula names. */
  readonly shown?: readonly string[];
  /** Normalizes a result before it is compared, if different results have the same effect in Raft. */
  readonly effect?: (value: Value, args: readonly Value[]) => Value;
}

const LOG = ['snapshot', 'log'];

export const rules: Readonly<Record<string, RuleExercise>> = {
  IsQuorum: { paper: '§5.2', recipe: (choose) => twoSets(choose, { least: 0 }), isListed: true },
  VoteFree: { paper: '§5.2', recipe: voteFree, shown: ['votedFor'] },
  LogUpToDate: { paper: '§5.4.1', recipe: logUpToDate, shown: LOG },
  UpdateTerm: { paper: '§5.1', recipe: updateTerm, shown: ['currentTerm', 'role', 'votedFor'] },
  VoteCounts: { paper: '§5.2', recipe: voteCounts, shown: ['currentTerm', 'role'] },
  AgreesAt: { paper: '§5.3', recipe: agreesAt, shown: LOG },
  StoreEntries: {
    paper: '§5.3',
    recipe: (choose) => appendEntries(choose, { isStored: false }),
    shown: LOG,
  },
  FollowerCommit: {
    paper: 'Figure 2',
    recipe: (choose) => appendEntries(choose, { isStored: true }),
    shown: [...LOG, 'commitIndex'],
    // commitIndex never decreases, so all results below it are equally good.
    effect: (value, [s = NIL]) =>
      typeof value === 'number' ? Math.max(value, numberOf(field(s, 'commitIndex'))) : value,
  },
  Holders: { paper: '§5.3', recipe: holders, shown: ['matchIndex'] },
  Committable: {
    paper: '§5.4.2',
    recipe: (choose) => leader(choose)?.args ?? null,
    shown: [...LOG, 'currentTerm', 'commitIndex', 'matchIndex', 'servers'],
  },
  InstalledSnapshot: {
    paper: 'Figure 13',
    recipe: installSnapshot,
    shown: [...LOG, 'commitIndex'],
  },
  DiffersByOne: {
    paper: 'dissertation §4.1',
    recipe: (choose) => twoSets(choose, { least: 1 }),
    isListed: true,
  },
};

/** Two sets of servers, which may overlap. The second is not empty, and the first has at least `least` members. */
function twoSets(
  { each, any, scale, servers }: Chooser,
  { least }: { readonly least: number },
): Value[] {
  const rest = [...servers];
  // Takes at least `fewest` of the servers that are not used yet.
  const take = (fewest: number) =>
    Array.from({ length: each(fewest, rest.length) }).flatMap(() => {
      const place = scale === 1 ? 0 : any(0, rest.length - 1);
      return rest.splice(place, 1);
    });
  const second = take(1);
  const mustOverlap = least > 0 && rest.length === 0;
  const both = second.slice(0, each(mustOverlap ? 1 : 0, second.length));
  const first = [...both, ...take(Math.max(0, least - both.length))];
  return [serversValue(first), serversValue(second)];
}

/** A server in any role, with a short log. `least` is the lowest term that it may have as a follower. */
function anyServer(choose: Chooser, least: number): ServerSketch {
  const { each, any } = choose;
  const role = ROLES[each(0, 2)] ?? '';
  const terms = termsOf(choose, 2);
  // A candidate has no entry of its own term.
  const lowest = (terms.at(-1) ?? 0) + (role === 'candidate' ? 1 : 0);
  const currentTerm = Math.max(lowest, role === 'follower' ? least : 1) + each(0, 2);
  return { role, terms, currentTerm, base: any(0, terms.length) };
}

/** A vote request of this term. Its last entry is from an earlier term. */
function voteRequest({ any, servers }: Chooser, term: number): Value {
  const lastLogTerm = any(0, Math.max(0, term - 1));
  const lastLogIndex = lastLogTerm === 0 ? 0 : any(1, 3);
  const from = modelValueOf(servers[any(1, 2)] ?? '');
  return messageWith('RequestVoteRequest', { from, term, lastLogTerm, lastLogIndex });
}

function voteFree(choose: Chooser): Value[] {
  const votes = [NIL, ...choose.servers.map(modelValueOf)];
  const votedFor = votes[choose.each(0, votes.length - 1)] ?? NIL;
  const sketch = { ...anyServer(choose, 1), votedFor };
  return [serverWith(choose, sketch), voteRequest(choose, sketch.currentTerm)];
}

function logUpToDate(choose: Chooser): Value[] {
  const { each, any, scale, padding } = choose;
  const [terms, gap] = [termsOf(choose, 3), gapOf(choose)];
  const [base, last] = [each(0, terms.length), terms.at(-1) ?? 0];
  const lastLogTerm = each(Math.max(0, last - gap), last + gap);
  // Sometimes the candidate's log is far longer. That catches a formula such as `1000 * term + index`.
  const [odds, distance] = padding > 0 ? [1, 1_000_000_000] : [9, 1200];
  const far = scale > 1 && any(0, odds) === 0 ? distance : 0;
  const lastLogIndex = lastLogTerm === 0 ? 0 : each(1, terms.length + 2) + far;
  const term = Math.max(last, lastLogTerm + 1) + any(0, 1);
  return [
    serverWith(choose, { terms, base, currentTerm: term, votedFor: NIL }),
    messageWith('RequestVoteRequest', { term, lastLogTerm, lastLogIndex }),
  ];
}

function updateTerm(choose: Chooser): Value[] {
  const { each, any, scale } = choose;
  const [sketch, gap] = [anyServer(choose, 0), gapOf(choose)];
  const term = each(Math.max(1, sketch.currentTerm - gap), sketch.currentTerm + gap * scale);
  const empty = { prevLogIndex: 0, prevLogTerm: 0, entries: sequence([]), leaderCommit: 0 };
  const messages = [
    () => voteRequest(choose, term),
    () => messageWith('RequestVoteResponse', { term, voteGranted: false }),
    () => messageWith('AppendEntriesRequest', { term, ...empty }),
    () => messageWith('AppendEntriesResponse', { term, success: false, matchIndex: 0 }),
    () =>
      messageWith('InstallSnapshotRequest', { term, snapshot: snapshotWith([1], choose.servers) }),
    () => messageWith('InstallSnapshotResponse', { term, matchIndex: 0 }),
  ];
  return [serverWith(choose, sketch), messages[any(0, 5)]?.() ?? NIL];
}

function voteCounts(choose: Chooser): Value[] {
  const sketch = anyServer(choose, 1);
  const term = choose.each(Math.max(1, sketch.currentTerm - gapOf(choose)), sketch.currentTerm);
  const voteGranted = choose.each(0, 1) === 0;
  return [serverWith(choose, sketch), messageWith('RequestVoteResponse', { term, voteGranted })];
}

function agreesAt(choose: Chooser): Value[] {
  const { each, any } = choose;
  const terms = termsOf(choose, 3);
  const base = each(0, terms.length);
  // In a long log, a random index and term would rarely agree. So half of the inputs are close to a real entry.
  const isClose = choose.padding > 0 && any(0, 1) === 0;
  const index = isClose ? each(base, terms.length) : each(0, terms.length + 2);
  const near = terms[index - 1] ?? terms.at(-1) ?? 1;
  const lowestTerm = isClose ? near : Math.max(1, near - 2);
  const term = index === 0 ? 0 : each(lowestTerm, near + 1);
  const currentTerm = Math.max(1, term, ...terms) + any(0, 1);
  return [serverWith(choose, { terms, base, currentTerm }), index, term];
}

/** Chooses the logs of a follower and of its leader. The first `common` entries are equal, and the rest differ. */
function twoLogs(choose: Chooser) {
  const start = termsOf(choose, 2);
  const [followerEnd, leaderEnd] = [
    termsOf(choose, 2, start.at(-1)),
    termsOf(choose, 2, start.at(-1)),
  ];
  // All entries of a term come from one leader, so only one of the two ends can have this term.
  if (followerEnd.some((term) => leaderEnd.includes(term))) return null;
  const currentTerm =
    Math.max(1, ...start, ...leaderEnd, (followerEnd.at(-1) ?? 0) + 1) + choose.any(0, 1);
  const common = start.length;
  const base = choose.each(0, common);
  const follower = { terms: [...start, ...followerEnd], base, currentTerm };
  return { follower, common, leaderTerms: [...start, ...leaderEnd] };
}

/**
 * A follower, and a request that passes its consistency check.
 *
 * @param options - `isStored` is true if the follower has already stored the entries of the request.
 */
function appendEntries(
  choose: Chooser,
  { isStored }: { readonly isStored: boolean },
): Value[] | null {
  const { each, any } = choose;
  const logs = twoLogs(choose);
  if (logs === null) return null;
  const { follower, common, leaderTerms } = logs;
  const prevLogIndex = each(0, common);
  const upTo = each(prevLogIndex, leaderTerms.length);
  // Storing changes the follower's log only if the request goes beyond the common entries.
  const terms = isStored && upTo > common ? leaderTerms.slice(0, upTo) : follower.terms;
  return [
    serverWith(choose, { ...follower, terms, commitIndex: any(follower.base, common) }),
    messageWith('AppendEntriesRequest', {
      term: follower.currentTerm,
      prevLogIndex,
      prevLogTerm: leaderTerms[prevLogIndex - 1] ?? 0,
      entries: sequence(entriesWith(leaderTerms).slice(prevLogIndex, upTo)),
      leaderCommit: any(0, leaderTerms.length),
    }),
  ];
}

/** A follower, and a request with a snapshot that reaches beyond its commitIndex. */
function installSnapshot(choose: Chooser): Value[] | null {
  const logs = twoLogs(choose);
  if (logs === null) return null;
  const { follower, common, leaderTerms } = logs;
  const commitIndex = choose.each(follower.base, common);
  if (commitIndex === leaderTerms.length) return null;
  const snapshot = snapshotWith(
    leaderTerms.slice(0, choose.each(commitIndex + 1, leaderTerms.length)),
    choose.servers,
  );
  return [
    serverWith(choose, { ...follower, commitIndex }),
    messageWith('InstallSnapshotRequest', { term: follower.currentTerm, snapshot }),
  ];
}

/** A leader of any number of servers, as the arguments `i` and `s`. Its last entry may add or remove a server. */
function leader(choose: Chooser) {
  const { each, any, servers: all } = choose;
  const terms = termsOf(choose, 3);
  const currentTerm = (terms.at(-1) ?? 1) + each(0, 1);
  const commitIndex = each(0, terms.length);
  // The size of the cluster. Three comes first, because a report shows the first input that fails.
  const place = each(0, all.length - 1);
  const size = [3, 4, 5, 2, 1][place] ?? place + 1;
  const servers = all.slice(0, size);
  const id = servers[any(0, servers.length - 1)] ?? '';
  // The server that the last entry adds or removes: none, the leader itself, or any server.
  const choices = [null, null, id, all[any(0, all.length - 1)]];
  const toggled = choices[each(0, choices.length - 1)] ?? null;
  const changesTo = all.filter((server) =>
    server === toggled ? !servers.includes(server) : servers.includes(server),
  );
  // A leader may change the configuration only after it has committed an entry of its own term.
  const mayChange = terms[commitIndex - 1] === currentTerm && commitIndex < terms.length;
  if (toggled !== null && (!mayChange || changesTo.length === 0)) return null;
  const s = serverWith(choose, {
    ...{ role: 'leader', id, terms, currentTerm, commitIndex, servers },
    ...(toggled === null ? {} : { changesTo }),
    base: any(0, commitIndex),
    // A server outside the configuration may have been a member earlier.
    matchIndex: (j) =>
      choose.scale > 1 || servers.includes(j) || j === toggled ? any(0, terms.length) : 0,
  });
  return { args: [modelValueOf(id), s], commitIndex, lastIndex: terms.length };
}

/** A leader, and an index that it has not committed yet. */
function holders(choose: Chooser): Value[] | null {
  const made = leader(choose);
  if (made === null || made.commitIndex === made.lastIndex) return null;
  return [...made.args, choose.each(made.commitIndex + 1, made.lastIndex)];
}
