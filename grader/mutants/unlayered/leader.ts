/** The leader: replication, check-quorum, transfers and changes of the configuration. */
import type { Bodies, Configuration } from '../../../skeleton/contract/extensions.ts';
import type {
  AppendEntriesResponse,
  InstallSnapshotResponse,
  Payload,
  ServerId,
} from '../../../skeleton/contract/index.ts';
import { type Draft, HEARTBEAT_MS, PATIENCE } from './server.ts';

const without = (a: readonly ServerId[], b: readonly ServerId[]): ServerId[] =>
  a.filter((id) => !b.includes(id));
const distance = (a: readonly ServerId[], b: readonly ServerId[]): number =>
  without(a, b).length + without(b, a).length;

function track(s: Draft, id: ServerId, next: number, match: number): void {
  const { nextIndex, matchIndex, heardAt, now } = s.state;
  s.state.nextIndex = { ...nextIndex, [id]: next };
  s.state.matchIndex = { ...matchIndex, [id]: match };
  s.state.heardAt = { ...heardAt, [id]: now };
}

function replicate(s: Draft, to: ServerId): void {
  const { snapshot, log, nextIndex, commitIndex } = s.state;
  const prevLogIndex = (nextIndex[to] ?? 1) - 1;
  if (snapshot && prevLogIndex < s.base) s.send(to, { type: 'InstallSnapshotRequest', snapshot });
  else
    s.send(to, {
      type: 'AppendEntriesRequest',
      prevLogIndex,
      prevLogTerm: s.termAt(prevLogIndex),
      entries: log.slice(prevLogIndex - s.base),
      leaderCommit: commitIndex,
    });
}

export function lead(s: Draft): void {
  s.set({ role: 'leader', leaderId: s.env.id, preVotes: null, now: 0, commits: [] });
  s.set({ nextIndex: {}, matchIndex: {}, heardAt: {} });
  s.effects.push({ type: 'cancelTimer', timer: 'election' });
  for (const id of s.others()) track(s, id, s.last + 1, 0);
  heartbeat(s);
}

export function heartbeat(s: Draft): void {
  const { state } = s;
  state.now++;
  if (!s.hasQuorum((id) => state.now - (state.heardAt[id] ?? 0) <= PATIENCE + 1)) {
    s.stepDown();
    return;
  }
  if (s.termAt(state.commitIndex) === state.currentTerm)
    state.commits = [...state.commits, state.commitIndex].slice(-PATIENCE);
  if (state.transfer && state.now > state.transfer.until) state.transfer = null;
  s.arm('heartbeat', HEARTBEAT_MS);
  for (const id of s.others()) replicate(s, id);
  move(s);
}

function append(s: Draft, payload: Payload): void {
  const known = s.others();
  s.state.log = [...s.state.log, { term: s.state.currentTerm, payload }];
  for (const id of without(s.others(), known)) track(s, id, s.last, 0);
  for (const id of s.others()) if (s.state.nextIndex[id] === s.last) replicate(s, id);
  advance(s);
}

function advance(s: Draft): void {
  for (const index of [s.last, ...Object.values(s.state.matchIndex)]) {
    const isNew = index > s.state.commitIndex && s.termAt(index) === s.state.currentTerm;
    if (isNew && s.hasQuorum((id) => s.matched(id) >= index)) s.commit(index);
  }
  if (s.mayLead()) return;
  const heir = s.voters.find((id) => s.matched(id) === s.last);
  if (heir && s.config().servers.includes(s.env.id)) s.tell(heir, 'TimeoutNow', null);
  s.stepDown();
}

export function onResponse(s: Draft, m: AppendEntriesResponse | InstallSnapshotResponse): void {
  if (!s.sees(m.term) || !s.leads || !s.others().includes(m.from)) return;
  const next = s.state.nextIndex[m.from] ?? 1;
  const match = s.matched(m.from);
  if (m.type === 'AppendEntriesResponse' && !m.success) {
    track(s, m.from, Math.max(1, Math.min(next - 1, m.conflictIndex ?? next)), match);
    return;
  }
  track(s, m.from, Math.max(next, m.matchIndex + 1), Math.max(match, m.matchIndex));
  if (m.matchIndex > match && m.matchIndex < s.last) replicate(s, m.from);
  if (m.matchIndex > match) handOver(s, m.from);
  advance(s);
  move(s);
}

function handOver(s: Draft, to: ServerId): void {
  if (s.state.transfer?.to === to && s.matched(to) === s.last) s.tell(to, 'TimeoutNow', null);
}

export function transfer(s: Draft, to: ServerId): void {
  if (!s.leads && s.state.leaderId) s.tell(s.state.leaderId, 'TransferLeadership', { to });
  if (!s.leads || s.state.transfer || !s.others(s.voters).includes(to)) return;
  s.state.transfer = { to, until: s.state.now + PATIENCE };
  handOver(s, to);
}

const isOpen = (s: Draft): boolean => s.leads && !s.state.transfer;

export function propose(s: Draft, payload: Payload, isAllowed: boolean = true): void {
  if (isAllowed && isOpen(s)) {
    s.effects.push({ type: 'accepted', index: s.last + 1, term: s.state.currentTerm });
    append(s, payload);
  } else s.effects.push({ type: 'rejected', leaderId: s.state.leaderId });
}

function ensureOwnEntry(s: Draft): void {
  if (isOpen(s) && s.termAt(s.last) !== s.state.currentTerm) append(s, { kind: 'noop' });
}

export function changeServers(s: Draft, servers: readonly ServerId[]): void {
  const old = s.config();
  const { commitIndex, currentTerm } = s.state;
  const isPlain = old.voters.length === 1 && distance(s.voters, old.servers) === 0;
  const isSettled = old.index <= commitIndex && s.termAt(commitIndex) === currentTerm;
  const isSet = servers.length > 0 && new Set(servers).size === servers.length;
  const isValid = isSet && distance(servers, old.servers) === 1;
  s.state.wanted = null;
  propose(s, { kind: 'config', servers }, isPlain && isSettled && isValid);
  ensureOwnEntry(s);
}

export function reconfigure(s: Draft, wanted: Bodies['Reconfigure']): void {
  if (!isOpen(s) || wanted.voters.length === 0) return;
  s.state.wanted = wanted;
  ensureOwnEntry(s);
  move(s);
}

function move(s: Draft): void {
  const next = isOpen(s) && s.config().index <= s.state.commitIndex && nextConfiguration(s);
  if (next) append(s, { kind: 'config', ...next });
}

function nextConfiguration(s: Draft): Configuration | null {
  const { wanted, commits } = s.state;
  const { servers, voters } = s.config();
  const [old = [], incoming] = voters;
  const all = wanted ? [...new Set([...wanted.voters, ...wanted.learners])] : servers;
  const unwanted = without(servers, [...all, ...(incoming ?? old)]);
  if (incoming) return { servers: without(servers, unwanted), voters: [incoming] };
  const missing = without(all, servers);
  if (missing.length > 0) return { servers: [...servers, ...missing], voters };
  if (wanted && distance(old, wanted.voters) > 0) {
    const isReady = without(wanted.voters, old).every(
      (id) => s.matched(id) >= (commits[0] ?? Infinity),
    );
    return isReady ? { servers, voters: [old, [...new Set(wanted.voters)]] } : null;
  }
  return unwanted.length > 0 ? { servers: without(servers, unwanted), voters } : null;
}
