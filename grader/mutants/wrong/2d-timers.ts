/** Mutants of lab 2D: timers that a snapshot restarts wrongly or not at all. */
import { change, mutantsOf } from '../mutant.ts';

const RESTARTS_TIMER =
  "{ type: 'setTimer', timer: 'election', ms: 150 + Math.floor(env.random() * 150) }";

export const mutants2DTimers = mutantsOf('2D', {
  'deposed-by-a-snapshot-answer-sleeps': {
    story: `A leader that is deposed by the response to a snapshot does not start its election timer. If no new leader
      reaches it, it waits forever.`,
    source: '§5.2',
    edits: change.snapshot('    ...timersAfter(state, s, { restart: false }, env),\n', ''),
  },
  'deposed-by-a-snapshot-sleeps': {
    story: `A leader that is deposed by another leader’s snapshot starts its election timer only with the next message.
      If the new leader fails before that, the server waits forever.`,
    source: '§5.2',
    edits: change.snapshot(
      '...timersAfter(state, next, { restart: true }, env),',
      "...(state.role === 'leader' ? [{ type: 'cancelTimer', timer: 'heartbeat' }] : timersAfter(state, next, { restart: true }, env)),",
    ),
  },
  'no-timer-after-a-snapshot': {
    story: `A follower that installs a snapshot cancels its election timer and waits for the next message. If the leader
      fails before that, the follower waits forever.`,
    source: 'seaweedfs#6067',
    edits: change.snapshot(
      '      ...(isNew ? [restore(m.snapshot)] : []),\n',
      "      ...(isNew ? [{ type: 'cancelTimer', timer: 'election' }, restore(m.snapshot)] : []),\n",
    ),
  },
  'empty-log-waits-for-a-leader': {
    story: `A server that restarts with an empty log waits for a leader, even if it has a snapshot of all entries. If
      all servers restart like this, none starts an election.`,
    source: '§5.2; §7',
    edits: change.restart(
      'armElectionTimer(env)] };',
      '...(disk !== null && saved.log.length === 0 && saved.snapshot !== null ? [] : [armElectionTimer(env)])] };',
    ),
  },
  'covered-request-restarts-no-timer': {
    story: `A follower does not restart its election timer for a request that begins in its snapshot. It deposes a
      leader that it can still hear.`,
    source: 'Figure 2, Followers',
    edits: change.replication(
      '...timersAfter(state, stored.state, { restart: true }, env),',
      '...timersAfter(state, stored.state, { restart: m.prevLogIndex >= baseIndex(s) }, env),',
    ),
  },
  'old-snapshot-restarts-the-timer': {
    story: `A snapshot from a leader of an older term restarts the election timer. An old leader that receives nothing
      blocks all elections.`,
    source: 'd-engine#442',
    edits: change.snapshot(
      'if (fromOldLeader) return { state: s, effects: [send(respond(s, m, env, 0))] };',
      `if (fromOldLeader) return { state: s, effects: [...(s.role === 'leader' ? [] : [${RESTARTS_TIMER}]), send(respond(s, m, env, 0))] };`,
    ),
  },
  'old-snapshot-delays-a-candidate': {
    story: `A snapshot sent in an older term restarts the election timer of a candidate. An old leader that receives
      nothing prevents the next election.`,
    source: 'Figure 13, receiver 1',
    edits: change.snapshot(
      '[send(respond(s, m, env, 0))]',
      "[...timersAfter(s, s, { restart: s.role === 'candidate' }, env), send(respond(s, m, env, 0))]",
    ),
  },
  'own-snapshot-delays-heartbeats': {
    story: `A leader restarts its heartbeat timer when it takes a snapshot. While its service delivers many snapshots,
      the followers hear nothing.`,
    source: '§5.2',
    edits: change.snapshot(
      'effects: [persist(state)]',
      "effects: [persist(state), ...(s.role === 'leader' ? [{ type: 'setTimer', timer: 'heartbeat', ms: 50 }] : [])]",
    ),
  },
});
