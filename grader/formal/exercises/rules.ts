/**
 * The rules of lab 2S, in the order of the module, each with a recipe for its inputs. A recipe obeys the conditions in
 * the rule's comment in `skeleton/Specify.tla`, so that no correct formula is blamed.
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
  /** The fields of `s` that a report shows, beside those that the student's formula names. */
  readonly shown?: readonly string[];
  /** Maps values that have the same effect to one. */
  readonly effect?: (value: Value, args: readonly Value[]) => Value;
}

const LOG = ['snapshot', 'log'];

export const rules: Readonly<Record<string, RuleExercise>> = {
  IsQuorum: { paper: '§5.2', recipe: (choose) => twoSets(choose, 0), isListed: true },
  VoteFree: { paper: '§5.2', recipe: voteFree, shown: ['votedFor'] },
  LogUpToDate: { paper: '§5.4.1', recipe: logUpToDate, shown: LOG },
  UpdateTerm: { paper: '§5.1', recipe: updateTerm, shown: ['currentTerm', 'role', 'votedFor'] },
  VoteCounts: { paper: '§5.2', recipe: voteCounts, shown: ['currentTerm', 'role'] },
  AgreesAt: { paper: '§5.3', recipe: agreesAt, shown: LOG },
  StoreEntries: { paper: '§5.3', recipe: (choose) => appendEntries(choose, false), shown: LOG },
  FollowerCommit: {
    paper: 'Figure 2',
    recipe: (choose) => appendEntries(choose, true),
    shown: [...LOG, 'commitIndex'],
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
    recipe: (choose) => twoSets(choose, 1),
    isListed: true,
  },
};

/** Two sets of servers. The second is not empty, and the first has at least `least` members. */
function twoSets({ each, any, scale, servers }: Chooser, least: number): Value[] {
  const rest = [...servers];
  const some = (fewest: number) =>
    Array.from({ length: each(fewest, rest.length) }).flatMap(() =>
      rest.splice(scale === 1 ? 0 : any(0, rest.length - 1), 1),
    );
  const second = some(1);
  const both = second.slice(0, each(least > 0 && rest.length === 0 ? 1 : 0, second.length));
  const first = [...both, ...some(Math.max(0, least - both.length))];
  return [serversValue(first), serversValue(second)];
}

/** A server in any role, whose log does not matter much. */
function anyServer(choose: Chooser, least: number): ServerSketch {
  const { each, any } = choose;
  const role = ROLES[each(0, 2)] ?? '';
  const terms = termsOf(choose, 2);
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
  const votedFor =
    [NIL, ...choose.servers.map(modelValueOf)][choose.each(0, choose.servers.length)] ?? NIL;
  const sketch = { ...anyServer(choose, 1), votedFor };
  return [serverWith(choose, sketch), voteRequest(choose, sketch.currentTerm)];
}

function logUpToDate(choose: Chooser): Value[] {
  const { each, any, scale, padding } = choose;
  const [terms, gap] = [termsOf(choose, 3), gapOf(choose)];
  const [base, last] = [each(0, terms.length), terms.at(-1) ?? 0];
  const lastLogTerm = each(Math.max(0, last - gap), last + gap);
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
  // In a long log, few random pairs of an index and a term would agree.
  const isClose = choose.padding > 0 && any(0, 1) === 0;
  const index = isClose ? each(base, terms.length) : each(0, terms.length + 2);
  const near = terms[index - 1] ?? terms.at(-1) ?? 1;
  const term = index === 0 ? 0 : each(isClose ? near : Math.max(1, near - 2), near + 1);
  const currentTerm = Math.max(1, term, ...terms) + any(0, 1);
  return [serverWith(choose, { terms, base, currentTerm }), index, term];
}

/** The logs of a follower and of its leader. They have `common` entries in common, and differ from there on. */
function twoLogs(choose: Chooser) {
  const start = termsOf(choose, 2);
  const [mine, theirs] = [termsOf(choose, 2, start.at(-1)), termsOf(choose, 2, start.at(-1))];
  // All entries of a term come from one leader, so only one of the two ends can have this term.
  if (mine.some((term) => theirs.includes(term))) return null;
  const currentTerm = Math.max(1, ...start, ...theirs, (mine.at(-1) ?? 0) + 1) + choose.any(0, 1);
  const common = start.length;
  const base = choose.each(0, common);
  const follower = { terms: [...start, ...mine], base, currentTerm };
  return { follower, common, leading: [...start, ...theirs] };
}

/** A request that passes the consistency check, and the follower before or after it stores the entries. */
function appendEntries(choose: Chooser, isStored: boolean): Value[] | null {
  const { each, any } = choose;
  const logs = twoLogs(choose);
  if (logs === null) return null;
  const { follower, common, leading } = logs;
  const prevLogIndex = each(0, common);
  const upTo = each(prevLogIndex, leading.length);
  const terms = isStored && upTo > common ? leading.slice(0, upTo) : follower.terms;
  return [
    serverWith(choose, { ...follower, terms, commitIndex: any(follower.base, common) }),
    messageWith('AppendEntriesRequest', {
      term: follower.currentTerm,
      prevLogIndex,
      prevLogTerm: leading[prevLogIndex - 1] ?? 0,
      entries: sequence(entriesWith(leading).slice(prevLogIndex, upTo)),
      leaderCommit: any(0, leading.length),
    }),
  ];
}

function installSnapshot(choose: Chooser): Value[] | null {
  const logs = twoLogs(choose);
  if (logs === null) return null;
  const { follower, common, leading } = logs;
  const commitIndex = choose.each(follower.base, common);
  if (commitIndex === leading.length) return null;
  const snapshot = snapshotWith(
    leading.slice(0, choose.each(commitIndex + 1, leading.length)),
    choose.servers,
  );
  return [
    serverWith(choose, { ...follower, commitIndex }),
    messageWith('InstallSnapshotRequest', { term: follower.currentTerm, snapshot }),
  ];
}

/** A leader of any number of servers. Its last entry may add or remove a server, even the leader. */
function leader(choose: Chooser) {
  const { each, any, servers: all } = choose;
  const terms = termsOf(choose, 3);
  const currentTerm = (terms.at(-1) ?? 1) + each(0, 1);
  const commitIndex = each(0, terms.length);
  const place = each(0, all.length - 1);
  const servers = all.slice(0, [3, 4, 5, 2, 1][place] ?? place + 1);
  const id = servers[any(0, servers.length - 1)] ?? '';
  const other = [null, null, id, all[any(0, all.length - 1)]][each(0, 3)] ?? null;
  const changesTo = all.filter((server) => servers.includes(server) !== (server === other));
  const mayChange = terms[commitIndex - 1] === currentTerm && commitIndex < terms.length;
  if (other !== null && (!mayChange || changesTo.length === 0)) return null;
  const s = serverWith(choose, {
    ...{ role: 'leader', id, terms, currentTerm, commitIndex, servers },
    ...(other === null ? {} : { changesTo }),
    base: any(0, commitIndex),
    // A server outside the configuration may have been a member earlier.
    matchIndex: (j) =>
      choose.scale > 1 || servers.includes(j) || j === other ? any(0, terms.length) : 0,
  });
  return { args: [modelValueOf(id), s], commitIndex, lastIndex: terms.length };
}

function holders(choose: Chooser): Value[] | null {
  const made = leader(choose);
  if (made === null || made.commitIndex === made.lastIndex) return null;
  return [...made.args, choose.each(made.commitIndex + 1, made.lastIndex)];
}
