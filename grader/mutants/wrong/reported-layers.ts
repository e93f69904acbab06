/** Mutants of labs 2E to 2H that follow public bug reports. */
import { writes } from '../correct/slow-disk.ts';
import { change, editsOf, importing, mutantsOf } from '../mutant.ts';

const check = editsOf('extensions/check-quorum.ts');
const joint = editsOf('extensions/joint.ts');
const learners = editsOf('extensions/learners.ts');
const preVote = editsOf('extensions/pre-vote.ts');
const transfer = editsOf('extensions/transfer.ts');

const LOWEST = 'return Math.min(...indexes);';
const QUORUM = 'indexOfQuorum(reached, s, env)';
const APPENDS = 'layered(core.handleAppendEntriesRequest)';
const TIMER_IMPORT = "import { setTimer } from '../effects.ts';";
const WITH_PERSIST = "import { persist, setTimer } from '../effects.ts';";

/** The text and the replacement that make a handler do nothing once its server has shut down. */
function silentAfterShutdown(message: string): [find: string, replace: string] {
  const head = `m: ${message},\n  env: Environment,\n): Step {`;
  return [head, `${head}\n  if (state.isShutDown) return { state, effects: [] };`];
}

export const reported2E = mutantsOf('2E', {
  'restart-skips-uncommitted-configurations': {
    story: `A restarted server reads configurations only up to the commitIndex that it has stored. A leader of two removes
      itself and is switched off, before the other server learns of the commit. That server restarts, and waits forever
      for a majority of two.`,
    source: 'camunda/camunda#58304; rabbitmq/ra 110b8d63',
    breaksSafety: true,
    edits: [
      change.effects(
        'snapshot: s.snapshot,',
        'snapshot: s.snapshot, storedCommit: Math.max(s.commitIndex ?? 0, s.storedCommit ?? 0),',
      ),
      change.restart(
        'votesGranted: [],',
        `votesGranted: [],
        unread: saved.log.flatMap(({ term, payload }, place) => {
          const index = baseIndex(saved) + place + 1;
          return payload.kind === 'config' && index > saved.storedCommit ? [{ index, term }] : [];
        }),`,
      ),
      change.configuration(
        'export function configurationIndex(s: Log, index: number): number {',
        `export function configurationIndex(s, index) {
          const at = findConfiguration(s, index);
          const isUnread = at > s.commitIndex && s.unread?.some((one) => one.index === at && one.term === entryAt(s, at)?.term);
          return isUnread ? configurationIndex(s, at - 1) : at;
        }
        function findConfiguration(s, index) {`,
      ),
    ],
  },
  'leaving-leader-is-its-own-majority': {
    story: `A leader that removes itself commits without waiting for any follower. It is partitioned, and applies its
      removal and the next command. The others elect a leader that replaces both.`,
    source: 'hashicorp/raft#81',
    losesData: true,
    edits: [
      importing('commit', 'configuration', 'configuration'),
      change.commit(QUORUM, `configuration(s, env).includes(env.id) ? ${QUORUM} : own`),
    ],
  },
  'removed-leader-returns-with-its-request': {
    story: `A follower that has the removal of its leader counts that leader again when another of its requests arrives.
      Four servers have become three, but need three votes. With the old leader and one more server down, nobody wins.`,
    source: 'nats-io/nats-server#7649',
    breaksSafety: true,
    edits: [
      importing('replication', 'configurationAt, configurationIndex', 'configuration'),
      change.replication(
        'const follower = followLeader(s, m.from);',
        `const at = configurationIndex(s, lastIndex(s));
        const isRemoved = at > baseIndex(s) && !configurationAt(s, at, env).includes(m.from) && configurationAt(s, at - 1, env).includes(m.from);
        const follower = followLeader(isRemoved ? { ...s, returned: { at, term: termAt(s, at), id: m.from } } : s, m.from);`,
      ),
      change.configuration(
        'return configurationAt(s, lastIndex(s), env);',
        `const servers = configurationAt(s, lastIndex(s), env);
        const at = configurationIndex(s, lastIndex(s));
        const isBack = s.returned?.at === at && s.returned.term === entryAt(s, at)?.term;
        return isBack ? [...servers, s.returned.id] : servers;`,
      ),
    ],
  },
  'configuration-waits-for-an-answer': {
    story: `A leader does not count again after it appends a configuration. A leader of two removes the other server, and
      no response ever comes. Without a command, the change is never committed, and the leader accepts no other.`,
    source: 'redpanda-data/redpanda#5340',
    edits: change.replication(
      'commitIndexOfLeader(leader, env)',
      "payload.kind === 'config' ? leader.commitIndex : commitIndexOfLeader(leader, env)",
    ),
  },
  'newcomer-takes-an-old-configuration-for-its-removal': {
    story: `A follower shuts down if its latest configuration is committed and lacks it. A new server copies a long log, and
      one batch ends before the entry that adds it. It counts in majorities, but never responds again.`,
    source: 'hashicorp/vault#32099',
    edits: [
      change.replication('import { belongs, ', 'import { belongs, configuration, '),
      change.replication(...silentAfterShutdown('AppendEntriesRequest')),
      change.snapshot(...silentAfterShutdown('InstallSnapshotRequest')),
      change.election(...silentAfterShutdown('RequestVoteRequest')),
      change.replication(
        'return {\n    state: stored.state,',
        `const hasGrown = stored.state.log !== follower.log;
        const isRemoved = hasGrown && configuration(stored.state, env).length > 0 && !belongs(stored.state, env);
        return {
          state: isRemoved ? { ...stored.state, isShutDown: true } : stored.state,`,
      ),
    ],
  },
});

export const reported2F = mutantsOf('2F', {
  'check-quorum-frees-the-vote': {
    story: `A leader that steps down without a majority clears its vote. A late request from a rival of the same term gets
      that vote, and the term has a second leader.`,
    source: 'hazelcast/hazelcast#16643; nats-io/nats-server#7698',
    breaksSafety: true,
    edits: [
      check(TIMER_IMPORT, WITH_PERSIST),
      check(
        'only(s, armElectionTimer(env))',
        'only({ ...s, votedFor: null }, persist({ ...s, votedFor: null }), armElectionTimer(env))',
      ),
    ],
  },
  'asking-frees-the-vote': {
    story: `A server clears its vote when it asks for pre-votes, although it keeps its term. It has elected one candidate,
      and a late request from another one gets a second vote. The term has two leaders.`,
    source: 'canonical/raft 98d8f51',
    breaksSafety: true,
    edits: [
      preVote(TIMER_IMPORT, WITH_PERSIST),
      preVote(
        'only({ ...s, leaderId: null, preVotes }, ',
        'only({ ...s, leaderId: null, votedFor: null, preVotes }, ...(s.votedFor === null ? [] : [persist({ ...s, votedFor: null })]), ',
      ),
    ],
  },
  'candidate-ignores-pre-votes': {
    story: `A candidate ignores pre-vote requests of its own term. The leader of three is down, and the third server has a
      longer log than the candidate. It denies the candidate and gets no pre-vote itself, so nobody ever leads.`,
    source: 'rabbitmq/ra#442',
    edits: preVote(
      'const hasLeader = state.leaderId !== null;',
      `if (state.role === 'candidate' && m.term === state.currentTerm) return only(state);
      const hasLeader = state.leaderId !== null;`,
    ),
  },
  'leader-does-not-vote-during-a-transfer': {
    story: `A leader ignores vote requests while it hands over. With one of three servers down, the target needs that vote.
      It deposes the leader and loses, and nobody leads until an election timer fires.`,
    source: 'rabbitmq/ra#251',
    edits: transfer(
      '    clientRequest: (s, command, env) =>',
      `    handleRequestVoteRequest: (s, m, env) => (transferOf(s) ? only(s) : inner.handleRequestVoteRequest(s, m, env)),
      clientRequest: (s, command, env) =>`,
    ),
  },
  'asking-server-rolls-back-when-it-follows': {
    story: `A server that asks for pre-votes deletes its uncommitted entries when it hears from a leader again. It had
      acknowledged them, so the leader never sends them again, and the next leader can lack a committed entry.`,
    source: 'microsoft/CCF#7620',
    breaksSafety: true,
    edits: [
      preVote('import { setTimer }', 'import { persist, setTimer }'),
      preVote('import { isUpToDate,', 'import { baseIndex, isUpToDate,'),
      preVote(
        'renewLease(inner.handleAppendEntriesRequest(s, m, env), m),',
        `{
          const isAsking = s.role !== 'leader' && s.preVotes?.term === s.currentTerm;
          const rollsBack = isAsking && m.term >= s.currentTerm && lastIndex(s) > s.commitIndex;
          const cut = rollsBack ? { ...s, log: s.log.slice(0, s.commitIndex - baseIndex(s)) } : s;
          const step = renewLease(inner.handleAppendEntriesRequest(cut, m, env), m);
          const mustWrite = rollsBack && !step.effects.some(({ type }) => type === 'persist');
          return mustWrite ? only(step.state, persist(step.state), ...step.effects) : step;
        },`,
      ),
    ],
  },
});

export const reported2G = mutantsOf('2G', {
  'only-old-voter-commits-alone': {
    story: `A leader commits at once if it is the only voter in the first list, even of a joint configuration. One voter
      becomes three, and the leader commits the joint entry and a command that neither new voter has.`,
    source: 'openraft 6c0ccaf3, beb0302b',
    breaksSafety: true,
    edits: change.configuration(
      LOWEST,
      `const [first] = voters(s, env);
      return first.length === 1 && first[0] === env.id ? reached(env.id) : Math.min(...indexes);`,
    ),
  },
  'adds-a-learner-during-a-change': {
    story: `A leader adds a learner although its last configuration is uncommitted. It is partitioned, and the
      administrator asks for one learner and then for another. Its log has two uncommitted configurations. A learner
      changes no majority, so Core.tla allows that.`,
    source: 'openraft c8fccb22',
    edits: joint(
      'if (!mayAppend(s) || next !== undefined',
      `const isMissing = without([...wanted.voters, ...wanted.learners], configuration(s, env)).length > 0;
      const mayAdd = s.role === 'leader' && !transferOf(s) && isMissing;
      if (!(mayAppend(s) || mayAdd) || next !== undefined`,
    ),
  },
  'restarted-learner-campaigns': {
    story: `A restarted learner takes itself for a voter until the next configuration. When the leader crashes, it starts
      an election, and the voters elect it.`,
    source: 'openraft 39690593',
    edits: [
      learners(
        'import { storedAt, voters }',
        'import { configuration, configurationIndex, storedAt, voters }',
      ),
      learners(
        '    ...inner,\n',
        `    ...inner,
        restart(disk, env) {
          const { state, effects } = inner.restart(disk, env);
          const isMember = disk !== null && configuration(state, env).includes(env.id);
          return { state: { ...state, restartedIn: isMember ? configurationIndex(state, lastIndex(state)) : null }, effects };
        },\n`,
      ),
      learners(
        'if (votesIn(storedAt(s, s.commitIndex, env)))',
        'if (s.restartedIn === configurationIndex(s, lastIndex(s)) || votesIn(storedAt(s, s.commitIndex, env)))',
      ),
    ],
  },
  'first-request-holds-until-its-learners-catch-up': {
    story: `A leader that has added a future voter keeps to that request until the server has caught up, with no time limit.
      The server never does, and the administrator asks for another one. This leader never makes that change.`,
    source: 'typesense/typesense#3014',
    edits: [
      joint(
        '? reconfigure(s, m.body, env)',
        '? reconfigure(s, s.pending?.term === s.currentTerm ? s.pending.wanted : m.body, env)',
      ),
      joint(
        'return enter(added.reduce(meet, s),',
        `const pending = added.some((id) => wanted.voters.includes(id)) ? { term: s.currentTerm, wanted } : null;
        return enter(added.reduce(meet, { ...s, pending }),`,
      ),
      joint('isReady ? enter(s,', 'isReady ? enter({ ...s, pending: null },'),
    ],
  },
});

export const reported2H = mutantsOf('2H', {
  'follower-counts-after-its-write': {
    story: `A deposed leader still counts copies when a write is done. Two of its four followers had acknowledged index 3,
      of an older term. It stores a new leader's entry there, and commits it although only two servers have it.`,
    source: 'redpanda-data/redpanda#1762',
    breaksSafety: true,
    edits: writes(
      "if (s.role === 'leader') return settle",
      "if (s.role !== 'candidate') return settle",
    ),
  },
  'counts-only-at-its-stored-index': {
    story: `A leader asks only whether a majority has its own last stored entry. If its disk stalls, it commits nothing
      that the followers have stored. Under steady load its disk is ahead of them, and it commits nothing either.`,
    source: 'canonical/raft 1996d32',
    edits: change.configuration(
      LOWEST,
      `const [N, own] = [Math.min(...indexes), s.ownMatchIndex];
      return own === undefined ? N : N >= own ? own : s.commitIndex;`,
    ),
  },
  'held-acknowledgement-goes-to-the-new-leader': {
    story: `When a write is done, a follower acknowledges it to its current leader, in its current term. The entries came
      from the previous leader. The new one commits its own entries at those indexes, which the follower lacks.`,
    source: 'canonical/raft#367',
    breaksSafety: true,
    edits: writes(
      'due.map(({ message }) => send(message))',
      `due.map(({ message }) => {
        const isLate = message.type === 'AppendEntriesResponse' && message.term < s.currentTerm;
        const hasLeader = s.role === 'follower' && s.leaderId !== null;
        return send(isLate && hasLeader ? { ...message, to: s.leaderId, term: s.currentTerm } : message);
      })`,
    ),
  },
  'stored-index-omits-the-snapshot': {
    story: `A restarted server counts the entries on its disk without those in its snapshot, so its stored index stays too
      low. When it leads with a bare majority, it never commits its last entries.`,
    source: 'canonical/raft 97b38a0',
    edits: [
      writes(
        'ownMatchIndex: lastIndex(s) }',
        'ownMatchIndex: s.log.length, omitted: lastIndex(s) - s.log.length }',
      ),
      writes(
        'ownMatchIndex: before.begunIndex',
        'ownMatchIndex: before.begunIndex - before.omitted',
      ),
      writes(
        '{ ...before, ...state, next }',
        `{ ...before, ...state, next,
          omitted: state.snapshot !== before.snapshot && effects.some(({ type }) => type === 'restore') ? 0 : before.omitted }`,
      ),
    ],
  },
  'repeated-request-overtakes-a-write': {
    story: `A follower responds at once if it already has all entries of a request, even if only in memory. The leader
      sends an entry twice and commits it. The follower crashes during its write, and helps to elect a server without it.`,
    source: 'yugabyte/yugabyte-db#32875',
    breaksSafety: true,
    edits: writes(
      APPENDS,
      `(s, m, env) => {
        const step = core.handleAppendEntriesRequest(s, m, env);
        const isKnown = m.entries.length > 0 && m.term === s.currentTerm && step.state.log === s.log;
        return isKnown ? step : settle(s, step);
      }`,
    ),
  },
  'catch-up-is-not-written': {
    story: `A follower postpones the write of a large batch, because it expects more. If none comes, it never acknowledges
      the batch, and a leader that needs it commits nothing.`,
    source: 'redpanda-data/redpanda#503',
    edits: [
      writes(
        '{ ...before, ...state, next }',
        `{ ...before, ...state, next, isCatchingUp: next === before.next ? before.isCatchingUp === true
          : state.snapshot === before.snapshot && lastIndex(state) - lastIndex(before) >= 32 }`,
      ),
      writes('s.next === null || !isIdle', 's.next === null || !isIdle || s.isCatchingUp'),
    ],
  },
  'stalled-follower-gets-only-heartbeats': {
    story: `A leader sends no more entries to a follower that has left 128 requests unanswered, even when the responses
      come. After a long stall of its disk, that follower gets only heartbeats.`,
    source: 'hashicorp/raft#612',
    edits: [
      writes(
        "const sent = effects.flatMap((one) => (one.type === 'send' ? [one.message] : []));",
        `const unanswered = s.role === 'leader' ? { ...s.unanswered } : {};
        const sent = effects.flatMap(({ type, message }) => {
          if (type !== 'send') return [];
          if (!(message.entries?.length > 0)) return [message];
          unanswered[message.to] = (unanswered[message.to] ?? 0) + 1;
          return [unanswered[message.to] > 128 ? { ...message, entries: [] } : message];
        });`,
      ),
      writes('{ ...s, held }', '{ ...s, held, unanswered }'),
      writes(
        'layered(core.handleAppendEntriesResponse)',
        `layered((s, m, env) => core.handleAppendEntriesResponse(
          s.unanswered?.[m.from] > 128 ? s : { ...s, unanswered: { ...s.unanswered, [m.from]: 0 } }, m, env))`,
      ),
    ],
  },
  'full-cache-stops-the-writes': {
    story: `A leader with more than 128 unstored entries waits for room, and so begins no write that would make room.`,
    source: 'hashicorp/raft#579',
    edits: writes(
      's.next === null || !isIdle',
      "s.next === null || !isIdle || (s.role === 'leader' && lastIndex(s) - s.ownMatchIndex > 128)",
    ),
  },
  'no-op-counts-as-stored': {
    story: `A leader counts its own copy of a no-op without waiting for the write. With one follower, it commits the no-op
      and an older entry. It crashes without the no-op, and votes for a server that replaces the older entry.`,
    source: 'databendlabs/openraft#1125',
    breaksSafety: true,
    edits: writes(
      'const sending = holdMessages({ ...before, ...state, next }, effects);',
      `const isNoop = state.role === 'leader' && lastIndex(state) > lastIndex(before) && state.log.at(-1)?.payload.kind === 'noop';
      const counted = isNoop ? { ownMatchIndex: lastIndex(state) } : {};
      const sending = holdMessages({ ...before, ...state, next, ...counted }, effects);`,
    ),
  },
  'late-notice-lowers-the-finished-write': {
    story: `A server remembers the number of the last notice, and not the highest. After a late notice, its idle disk seems
      busy. It waits for a notice that it already had, and never begins another write. During a write, a second late
      notice seems new, and counts for that write.`,
    source: 'databendlabs/openraft#1960',
    breaksSafety: true,
    edits: writes(
      'return { state: before, effects: [] };',
      'return { state: { ...before, stored: m.body.write }, effects: [] };',
    ),
  },
});
