/** Variants with the habits of etcd-io/raft, hashicorp/raft and openraft. `docs/look-up/limits.md` lists the habits that fail. */
import { change, variantsOf } from '../mutant.ts';
import { wrapped } from './replication.ts';

const CONTROL_THE_FLOW = `function heartbeat(s, { message: { from, to, term } }) {
  const match = s.matchIndex[to] ?? 0;
  const prevLogIndex = termAt(s, match) === undefined ? 0 : match;
  const position = { prevLogIndex, prevLogTerm: termAt(s, prevLogIndex) ?? 0, entries: [] };
  const leaderCommit = Math.min(match, s.commitIndex);
  return { type: 'send', message: { type: 'AppendEntriesRequest', from, to, term, ...position, leaderCommit } };
}

function wrap(handler, name) {
  return (before, ...input) => {
    const { state: s, effects: made } = handler(before, ...input);
    if (s.role !== 'leader') return { state: s, effects: made };
    if (name === 'heartbeatTimeout') {
      const effects = made.map((effect) => (effect.type === 'send' ? heartbeat(s, effect) : effect));
      return { state: { ...s, answered: [] }, effects };
    }
    // The mode of a follower is 'streaming', 'waiting' for the response to a probe, or absent.
    const mode = before.role === 'leader' ? { ...s.mode } : {};
    let answered = before.role === 'leader' ? s.answered : [];
    const effects = [...made];
    const { from, term } = name.endsWith('Response') && before.role === 'leader' ? input[0] : {};
    if (term === s.currentTerm && from in s.nextIndex) {
      const hasMoved = s.matchIndex[from] > before.matchIndex[from];
      const isFirst = !answered.includes(from);
      if (hasMoved) mode[from] = 'streaming';
      else if (s.nextIndex[from] < before.nextIndex[from] || (isFirst && mode[from] === 'waiting')) delete mode[from];
      const lacks = hasMoved ? s.nextIndex[from] <= lastIndex(s) : isFirst && s.matchIndex[from] < lastIndex(s);
      if (isFirst && !hasMoved) answered = [...answered, from];
      if (lacks && !made.some(({ message }) => message?.to === from)) effects.push(replicate(s, from, input[1]));
    }
    const nextIndex = { ...s.nextIndex };
    const sent = effects.filter(({ message }) => {
      if (message === undefined || message.type.endsWith('Response') || message.type === 'RequestVoteRequest') return true;
      const { to, prevLogIndex, entries } = message;
      if (mode[to] === 'waiting') return false;
      if (mode[to] === 'streaming' && entries) nextIndex[to] = prevLogIndex + entries.length + 1;
      else mode[to] = 'waiting';
      return true;
    });
    return { state: { ...s, mode, answered, nextIndex }, effects: sent };
  };
}`;

export const production = variantsOf({
  'probes-and-streams': {
    story: `Flow control as in etcd. A leader sends one probe at a time until a follower acknowledges entries, and then
      streams. Heartbeats are empty, name the follower’s matchIndex, and tell no commitIndex beyond it.`,
    edits: [
      change.replication('function replicate(', 'export function replicate('),
      change.raft(
        'import { changeServers }',
        "import { lastIndex, termAt } from './log.ts';\nimport { replicate } from './replication.ts';\nimport { changeServers }",
      ),
      ...wrapped(CONTROL_THE_FLOW),
    ],
  },
  'skips-what-it-knows': {
    story: `A follower saves work as in etcd. If its log has a snapshot’s last entry, it only commits up to there. Its
      rejection skips the entries whose terms are too new to match, and the leader does the same in its own log.`,
    edits: [
      change.snapshot(
        'import { configurationAt }',
        "import { commitTo } from './commit.ts';\nimport { configurationAt }",
      ),
      change.snapshot(
        `  const isNew = lastIncludedIndex > follower.commitIndex;
  const next = isNew ? install(follower, m.snapshot) : follower;`,
        `  const isThere = termAt(follower, lastIncludedIndex) === m.snapshot.lastIncludedTerm;
  const known = commitTo(follower, Math.max(follower.commitIndex, isThere ? lastIncludedIndex : 0));
  const isNew = lastIncludedIndex > known.state.commitIndex;
  const next = isNew ? install(follower, m.snapshot) : known.state;`,
      ),
      change.snapshot('[restore(m.snapshot)] : []', '[restore(m.snapshot)] : known.effects'),
      change.replication(
        '  const conflictTerm = termAt(s, m.prevLogIndex);\n',
        `  const hint = lastUpToTerm(s, Math.min(m.prevLogIndex - 1, lastIndex(s)), m.prevLogTerm);
  return { ...no, conflictIndex: hint + 1, conflictTerm: termAt(s, hint) ?? 0 };
  const conflictTerm = undefined;\n`,
      ),
      change.replication(
        'function retryIndex(s: ServerState, m: AppendEntriesResponse): number {',
        `function lastUpToTerm(s, index, term) {
  while (index > 0 && termAt(s, index) > term) index -= 1;
  return index;
}

function retryIndex(s: ServerState, m: AppendEntriesResponse): number {
  if (m.conflictTerm !== undefined) return lastUpToTerm(s, m.conflictIndex - 1, m.conflictTerm) + 1;`,
      ),
    ],
  },
  'concedes-and-hands-over': {
    story: `Elections as in etcd. A candidate that a majority denies becomes a follower, and a server that knows the
      leader of its term grants no new vote. A removed leader tells another server to start an election at once.`,
    edits: [
      change.election('votesGranted: [env.id],', 'votesGranted: [env.id],\n    deniedBy: [],'),
      change.election(
        '  if (!counts) {',
        `  if (s.role === 'candidate' && thisTerm && !m.voteGranted && !s.deniedBy.includes(m.from)) {
    const deniedBy = [...s.deniedBy, m.from];
    const role = hasQuorum(deniedBy, s, env) ? 'follower' : 'candidate';
    return { state: { ...s, deniedBy, role }, effects: [] };
  }
  if (!counts) {`,
      ),
      change.election(
        'const voteFree = s.votedFor === null ||',
        'const voteFree = (s.votedFor === null && s.leaderId === null) ||',
      ),
      change.replication(
        'return stepDown(committed); // lab 2E',
        `{
    const now = { type: 'Custom', name: 'TimeoutNow', from: env.id, to: m.from, term: s.currentTerm, body: null };
    return stepDown({ ...committed, effects: [...committed.effects, send(now)] });
  }`,
      ),
      change.raft(
        '  changeServers,\n};',
        `  changeServers,
  handleCustom: (s, m, env) => (m.term === s.currentTerm ? electionTimeout(s, env) : { state: s, effects: [] }),
};`,
      ),
    ],
  },
  'bare-heartbeats': {
    story: `A leader as in hashicorp/raft. Heartbeats have no log position and no commitIndex, and only every second
      one comes with a real request.`,
    edits: [
      change.replication(
        '  return { state: s, effects: [...replicateToAll(s, env), armHeartbeatTimer()] };',
        `  const bare = { type: 'AppendEntriesRequest', prevLogIndex: 0, prevLogTerm: 0, entries: [], leaderCommit: 0 };
  const beats = peers(s, env).map((to) => send({ ...bare, from: env.id, to, term: s.currentTerm }));
  const requests = s.isDue ? replicateToAll(s, env) : [];
  return { state: { ...s, isDue: !s.isDue }, effects: [...beats, ...requests, armHeartbeatTimer()] };`,
      ),
    ],
  },
  'halves-and-holds-back': {
    story: `Two habits of openraft. After a rejection, a leader halves the distance from nextIndex to matchIndex, and
      needs no hint. A candidate that is denied a vote waits longer for its next election.`,
    edits: [
      change.replication(
        'Math.max(matched + 1, retryIndex(s, m));',
        'Math.max(matched + 1, Math.min(oldNext - 1, Math.max(baseIndex(s) + 1, (matched + 1 + oldNext) >> 1)));',
      ),
      change.election(
        '  if (!counts) {',
        `  if (s.role === 'candidate' && thisTerm && !m.voteGranted && s.deniedIn !== m.term) {
    const timer = armElectionTimer(env);
    return { state: { ...s, deniedIn: m.term }, effects: [{ ...timer, ms: timer.ms + 300 }] };
  }
  if (!counts) {`,
      ),
    ],
  },
});
