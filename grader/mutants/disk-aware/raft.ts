/** A Raft for labs 2A to 2E and 2H without layers. It shares no code with the reference. */
import type { Environment, Raft } from '../../../skeleton/contract/index.ts';
import { DiskAwareServer as Server, type DiskAwareState as State } from './server.ts';

const run = (state: State, env: Environment, act: (n: Server, s: State) => unknown) => {
  const n = new Server(state, env);
  act(n, n.s);
  return n.finish();
};

export const raft: Raft<State> = {
  restart(disk, env) {
    const { currentTerm, votedFor, log, snapshot } = disk ?? {
      currentTerm: 0,
      votedFor: null,
      log: [],
      snapshot: null,
    };
    const base = snapshot?.lastIncludedIndex ?? 0;
    return run(
      {
        currentTerm,
        votedFor,
        log,
        snapshot,
        role: 'follower',
        leaderId: null,
        commitIndex: base,
        lastApplied: base,
        votesGranted: [],
        nextIndex: {},
        matchIndex: {},
        slow: false,
        begun: 0,
        dirty: false,
        flight: [],
        held: [],
        disk: { n: 0, term: currentTerm, vote: votedFor, upTo: base + log.length },
      },
      env,
      (n) => {
        if (snapshot) n.out.push({ type: 'restore', snapshot });
        n.arm();
      },
    );
  },
  electionTimeout: (state, env) =>
    run(state, env, (n, s) => {
      if (s.role === 'leader') return;
      n.arm();
      s.leaderId = null;
      let member = false;
      for (let i = s.commitIndex; i <= n.last; i++) member ||= n.config(i).servers.includes(env.id);
      if (!member) return;
      Object.assign(s, {
        role: 'candidate',
        currentTerm: s.currentTerm + 1,
        votedFor: env.id,
        votesGranted: [env.id],
        dirty: true,
      });
      for (const p of n.peers)
        n.send({
          type: 'RequestVoteRequest',
          ...n.to(p),
          lastLogIndex: n.last,
          lastLogTerm: n.termAt(n.last),
        });
    }),
  heartbeatTimeout: (state, env) => run(state, env, (n, s) => s.role === 'leader' && n.beat()),
  handleRequestVoteRequest: (state, m, env) =>
    run(state, env, (n, s) => {
      if (s.leaderId !== null) return;
      const voteGranted =
        n.see(m.term) &&
        (s.votedFor ?? m.from) === m.from &&
        (m.lastLogTerm - n.termAt(n.last) || m.lastLogIndex - n.last) >= 0;
      if (voteGranted) {
        s.dirty ||= s.votedFor === null;
        s.votedFor = m.from;
        n.arm();
      }
      n.send({ type: 'RequestVoteResponse', ...n.to(m.from), voteGranted });
    }),
  handleRequestVoteResponse: (state, m, env) =>
    run(state, env, (n, s) => {
      if (
        n.see(m.term) &&
        s.role === 'candidate' &&
        m.voteGranted &&
        !s.votesGranted.includes(m.from)
      )
        s.votesGranted = [...s.votesGranted, m.from];
    }),
  handleAppendEntriesRequest: (state, m, env) =>
    run(state, env, (n, s) => {
      const current = n.see(m.term);
      const reply = {
        type: 'AppendEntriesResponse',
        ...n.to(m.from),
        success: false,
        matchIndex: 0,
      } as const;
      if (!current) return n.send(reply);
      n.hear(m.from);
      if (m.prevLogIndex > n.base && n.termAt(m.prevLogIndex) !== m.prevLogTerm) {
        let i = Math.min(m.prevLogIndex, n.last + 1);
        while (i <= n.last && i - 1 > s.commitIndex && n.termAt(i - 1) === n.termAt(i)) i--;
        return n.send({ ...reply, conflictIndex: i });
      }
      let i = m.prevLogIndex;
      for (const e of m.entries) {
        if (++i <= n.base || n.termAt(i) === e.term) continue;
        if (i <= n.last) {
          s.log = s.log.slice(0, i - n.base - 1);
          n.cut(i - 1);
        }
        n.append(e);
      }
      s.commitIndex = Math.max(s.commitIndex, Math.min(m.leaderCommit, i));
      n.send({ ...reply, success: true, matchIndex: i });
    }),
  handleAppendEntriesResponse: (state, m, env) =>
    run(state, env, (n, s) => {
      if (!n.see(m.term) || s.role !== 'leader') return;
      if (m.success) return n.acknowledged(m.from, m.matchIndex);
      const old = s.nextIndex[m.from] ?? 1;
      const next = Math.max(1, Math.min(old, m.conflictIndex ?? old - 1));
      n.next(m.from, next);
      if (next < old && next > (s.matchIndex[m.from] ?? 0) && n.peers.includes(m.from))
        n.replicate(m.from);
    }),
  clientRequest: (state, command, env) =>
    run(state, env, (n, s) => {
      if (s.role !== 'leader') return n.out.push({ type: 'rejected', leaderId: s.leaderId });
      n.propose({ kind: 'command', command });
      return n.out.push({ type: 'accepted', index: n.last, term: s.currentTerm });
    }),
  handleInstallSnapshotRequest: (state, m, env) =>
    run(state, env, (n, s) => {
      const current = n.see(m.term);
      const { lastIncludedIndex: index, lastIncludedTerm: term } = m.snapshot;
      if (current) n.hear(m.from);
      if (current && index > s.commitIndex) {
        if (n.termAt(index) === term) s.log = s.log.slice(index - n.base);
        else {
          s.log = [];
          n.cut(s.commitIndex);
        }
        Object.assign(s, {
          snapshot: m.snapshot,
          commitIndex: index,
          lastApplied: index,
          dirty: true,
        });
        n.out.push({ type: 'restore', snapshot: m.snapshot });
      }
      n.send({
        type: 'InstallSnapshotResponse',
        ...n.to(m.from),
        matchIndex: current ? index : 0,
      });
    }),
  handleInstallSnapshotResponse: (state, m, env) =>
    run(
      state,
      env,
      (n, s) => n.see(m.term) && s.role === 'leader' && n.acknowledged(m.from, m.matchIndex),
    ),
  takeSnapshot: (state, index, data, env) =>
    run(state, env, (n, s) => {
      if (index <= n.base || index > s.lastApplied) return;
      const { servers } = n.config(index);
      if (servers.length === 0) return;
      Object.assign(s, {
        snapshot: { lastIncludedIndex: index, lastIncludedTerm: n.termAt(index), servers, data },
        log: s.log.slice(index - n.base),
        dirty: true,
      });
    }),
  changeServers: (state, servers, env) =>
    run(state, env, (n, s) => {
      const old = n.config();
      const differ =
        servers.filter((x) => !old.servers.includes(x)).length +
        old.servers.filter((x) => !servers.includes(x)).length;
      const valid = servers.length > 0 && new Set(servers).size === servers.length && differ === 1;
      if (
        s.role !== 'leader' ||
        !valid ||
        old.index > s.commitIndex ||
        n.termAt(s.commitIndex) !== s.currentTerm
      )
        return n.out.push({ type: 'rejected', leaderId: s.leaderId });
      for (const p of servers)
        if (!old.servers.includes(p)) {
          n.next(p, n.last + 1);
          s.matchIndex = { ...s.matchIndex, [p]: 0 };
        }
      n.propose({ kind: 'config', servers });
      return n.out.push({ type: 'accepted', index: n.last, term: s.currentTerm });
    }),
  handleCustom: (state, m, env) =>
    run(state, env, (_, s) => {
      const { body } = m;
      if (m.name !== 'Stored' || typeof body !== 'object' || body === null || !('write' in body))
        return;
      const done = Number(body['write']);
      s.disk = s.flight.findLast((w) => w.n <= done) ?? s.disk;
      s.flight = s.flight.filter((w) => w.n > done);
    }),
};

export const onSlowDisk: Raft<State> = {
  ...raft,
  restart(disk, env) {
    const { state, effects } = raft.restart(disk, env);
    return { state: { ...state, slow: true }, effects };
  },
};
