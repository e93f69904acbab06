/** One step of a server: it changes a copy of the state, and `finish` writes, counts, sends and applies. */
import type {
  Effect,
  Environment,
  LogEntry,
  Message,
  Payload,
  ServerId,
  ServerState,
  Step,
} from '../../../skeleton/contract/index.ts';

/** The content of a write. The log in memory equals the written one up to `upTo`. */
interface Write {
  n: number;
  term: number;
  vote: ServerId | null;
  upTo: number;
}
type Mutable<T> = { -readonly [K in keyof T]: T[K] };
export interface DiskAwareState extends Mutable<ServerState> {
  slow: boolean;
  begun: number;
  dirty: boolean;
  disk: Write;
  flight: readonly Write[];
  held: readonly Message[];
}
const IN_FLIGHT = 3;

export class DiskAwareServer {
  readonly s: DiskAwareState;
  readonly env: Environment;
  readonly out: Effect[] = [];
  constructor(s: DiskAwareState, env: Environment) {
    this.s = { ...s };
    this.env = env;
  }
  get base() {
    return this.s.snapshot?.lastIncludedIndex ?? 0;
  }
  get last() {
    return this.base + this.s.log.length;
  }
  entry(i: number) {
    return this.s.log[i - this.base - 1];
  }
  termAt(i: number) {
    return i === this.base ? (this.s.snapshot?.lastIncludedTerm ?? 0) : (this.entry(i)?.term ?? -1);
  }
  config(at = this.last) {
    for (let i = at; i > this.base; i--) {
      const p = this.entry(i)?.payload;
      if (p?.kind === 'config') return { index: i, servers: p.servers };
    }
    return { index: 0, servers: this.s.snapshot?.servers ?? this.env.servers };
  }
  get peers() {
    return this.config().servers.filter((x) => x !== this.env.id);
  }
  majority(has: (id: ServerId) => boolean) {
    const all = this.config().servers;
    return all.filter(has).length * 2 > all.length;
  }
  arm() {
    this.out.push({
      type: 'setTimer',
      timer: 'election',
      ms: 200 + Math.floor(this.env.random() * 200),
    });
  }
  to(to: ServerId) {
    return { from: this.env.id, to, term: this.s.currentTerm };
  }
  send(m: Message) {
    this.s.held = [...this.s.held, m];
  }
  follow() {
    if (this.s.role === 'leader') {
      this.out.push({ type: 'cancelTimer', timer: 'heartbeat' });
      this.arm();
      this.s.leaderId = null;
    }
    this.s.role = 'follower';
  }
  /** Adopts a newer term. Returns whether the message is of the current term. */
  see(term: number) {
    if (term > this.s.currentTerm) {
      this.follow();
      Object.assign(this.s, {
        currentTerm: term,
        votedFor: null,
        leaderId: null,
        votesGranted: [],
        dirty: true,
      });
    }
    return term === this.s.currentTerm;
  }
  hear(from: ServerId) {
    this.follow();
    this.s.leaderId = from;
    this.arm();
  }
  cut(upTo: number) {
    const cut = (w: Write) => ({ ...w, upTo: Math.min(w.upTo, upTo) });
    this.s.disk = cut(this.s.disk);
    this.s.flight = this.s.flight.map(cut);
  }
  append(entry: LogEntry) {
    this.s.log = [...this.s.log, entry];
    this.s.dirty = true;
  }
  propose(payload: Payload) {
    this.append({ term: this.s.currentTerm, payload });
    for (const p of this.peers)
      if ((this.s.nextIndex[p] ?? this.last) === this.last) this.replicate(p);
  }
  next(p: ServerId, i: number) {
    this.s.nextIndex = { ...this.s.nextIndex, [p]: i };
  }
  replicate(p: ServerId) {
    const next = this.s.nextIndex[p] ?? this.last;
    this.next(p, next);
    if (this.s.snapshot && next <= this.base)
      return this.send({
        type: 'InstallSnapshotRequest',
        ...this.to(p),
        snapshot: this.s.snapshot,
      });
    this.send({
      type: 'AppendEntriesRequest',
      ...this.to(p),
      prevLogIndex: next - 1,
      prevLogTerm: this.termAt(next - 1),
      entries: this.s.log.slice(next - 1 - this.base),
      leaderCommit: this.s.commitIndex,
    });
  }
  beat() {
    for (const p of this.peers) this.replicate(p);
    this.out.push({ type: 'setTimer', timer: 'heartbeat', ms: 50 });
  }
  acknowledged(p: ServerId, index: number) {
    if (index > (this.s.matchIndex[p] ?? 0))
      this.s.matchIndex = { ...this.s.matchIndex, [p]: index };
    if (index < (this.s.nextIndex[p] ?? 0)) return;
    this.next(p, index + 1);
    if (index < this.last && this.peers.includes(p)) this.replicate(p);
  }
  mayLeave(m: Message) {
    const { disk } = this.s;
    if (m.type === 'RequestVoteRequest') return disk.upTo >= m.lastLogIndex;
    if (m.type === 'RequestVoteResponse' && m.voteGranted)
      return disk.term === m.term && disk.vote === m.to;
    if ((m.type === 'AppendEntriesResponse' && m.success) || m.type === 'InstallSnapshotResponse')
      return disk.term === m.term && disk.upTo >= m.matchIndex;
    return true;
  }
  write() {
    const { s } = this;
    if (!s.dirty || s.flight.length >= IN_FLIGHT) return;
    const w = { n: ++s.begun, term: s.currentTerm, vote: s.votedFor, upTo: this.last };
    s.dirty = false;
    this.out.push({
      type: 'persist',
      state: { currentTerm: s.currentTerm, votedFor: s.votedFor, log: s.log, snapshot: s.snapshot },
    });
    if (s.slow) s.flight = [...s.flight, w];
    else s.disk = w;
  }
  finish(): Step<DiskAwareState> {
    const { s, env } = this;
    this.write();
    if (
      s.role === 'candidate' &&
      s.disk.term === s.currentTerm &&
      this.majority((x) => s.votesGranted.includes(x))
    ) {
      Object.assign(s, { role: 'leader', leaderId: env.id, nextIndex: {}, matchIndex: {} });
      this.out.push({ type: 'cancelTimer', timer: 'election' });
      this.append({ term: s.currentTerm, payload: { kind: 'noop' } });
      this.beat();
      this.write();
    }
    if (s.role === 'leader') {
      for (let i = this.last; i > s.commitIndex && this.termAt(i) === s.currentTerm; i--)
        if (this.majority((x) => (x === env.id ? s.disk.upTo : (s.matchIndex[x] ?? 0)) >= i))
          s.commitIndex = i;
      const c = this.config();
      if (c.index <= s.commitIndex && !c.servers.includes(env.id)) this.follow();
    }
    const current = s.held.filter((m) => m.term === s.currentTerm);
    for (const message of current)
      if (this.mayLeave(message)) this.out.push({ type: 'send', message });
    s.held = current.filter((m) => !this.mayLeave(m));
    while (s.lastApplied < s.commitIndex) {
      const entry = this.entry(++s.lastApplied);
      if (entry) this.out.push({ type: 'apply', index: s.lastApplied, entry });
    }
    return { state: s, effects: this.out };
  }
}
