/** Mutants of lab 2F: check-quorum and transfer. */
import type { TimerName } from '../../../skeleton/contract/index.ts';
import type { Edit } from '../../sandbox/compile/bundle.ts';
import { change, editsOf, mutantsOf } from '../mutant.ts';

const check = editsOf('extensions/check-quorum.ts');
const transfer = editsOf('extensions/transfer.ts');

/** Each command restarts a timer of the leader. */
function commandRestarts(timer: TimerName, ms: number): Edit {
  return check(
    '...afterResponses(inner, hear),',
    `...afterResponses(inner, hear),
    clientRequest: (state, command, env) =>
      andThen(inner.clientRequest(state, command, env), (s) =>
        s.role === 'leader' ? only(s, setTimer('${timer}', ${ms})) : only(s)),`,
  );
}

export const mutants2FLeaders = mutantsOf('2F', {
  'no-check-quorum': {
    story:
      'A leader never steps down by itself. If it can send but not receive, the cluster commits nothing.',
    source: 'dissertation §6.2',
    edits: check('hasQuorum(heard, s, env) ?', 'true ?'),
  },
  'one-follower-is-a-quorum': {
    story:
      'A leader stays while any follower answers. That follower denies the pre-votes that the others need.',
    source: 'dissertation §6.2',
    edits: check('hasQuorum(heard, s, env) ?', 'heard.length > 1 || hasQuorum(heard, s, env) ?'),
  },
  'rejections-keep-an-old-term': {
    story: `Every rejection has the term of the follower's last entry, not only its first reply in a new term. A new leader
      drops them all, so it never repairs that log, and steps down if it needs that follower.`,
    source: 'Figure 2 "AppendEntries RPC, results"',
    edits: check(
      '...inner,',
      `...inner,
      handleAppendEntriesRequest(s, m, env) {
        const { state, effects } = inner.handleAppendEntriesRequest(s, m, env);
        const term = m.term < s.currentTerm ? s.currentTerm : (s.log.at(-1)?.term ?? 0);
        return { state, effects: effects.map((one) => one.message?.success === false ? { ...one, message: { ...one.message, term } } : one) };
      },`,
    ),
  },
  'check-quorum-only-once': {
    story:
      'A server starts its rounds only in the first term that it leads. Later, it never steps down by itself.',
    source: 'dissertation §6.2',
    edits: check('s.silent?.term !== s.currentTerm', 's.silent === undefined'),
  },
  'check-quorum-leaves-no-timer': {
    story:
      'A leader without a majority steps down, and arms no election timer. It never asks for votes again.',
    source: 'dissertation §6.2',
    edits: check('only(s, armElectionTimer(env))', 'only(s)'),
  },
  'check-quorum-counts-a-leaving-leader': {
    story:
      'A leader that has removed itself counts itself in check-quorum. It stays, although it can commit nothing.',
    source: 'apache/kafka#16211',
    edits: check(
      'hasQuorum(heard, s, env) ?',
      '2 * new Set([env.id, ...heard]).size > configuration(s, env).length ?',
    ),
  },
  'newcomer-counts-as-silent': {
    story:
      'A server that was added during a round must answer in that round. A healthy leader steps down.',
    source: 'etcd-io/etcd#7830',
    edits: [
      check('servers: peers(s, env) }', 'servers: peers(s, env), known: configuration(s, env) }'),
      check(
        '!s.silent?.servers.includes(server))',
        '!s.silent?.servers.includes(server) && (s.silent?.known.includes(server) || s.matchIndex[server] > 0))',
      ),
    ],
  },
  'snapshot-counts-as-silence': {
    story:
      'Check-quorum misses the response to a snapshot. A leader steps down while a follower catches up.',
    source: 'etcd-io/etcd#5879',
    edits: check(
      '...afterResponses(inner, hear),',
      'handleAppendEntriesResponse: afterResponses(inner, hear).handleAppendEntriesResponse,',
    ),
  },
  'rejection-counts-as-silence': {
    story:
      'Check-quorum counts only acknowledgements. A leader steps down while it repairs the log of a follower.',
    source: 'dissertation §6.2',
    edits: check(
      '...afterResponses(inner, hear),',
      `...afterResponses(inner, hear),
      handleAppendEntriesResponse: (s, m, env) =>
        (m.success ? afterResponses(inner, hear) : inner).handleAppendEntriesResponse(s, m, env),`,
    ),
  },
  'target-is-behind': {
    story:
      'A leader sends TimeoutNow at once. A target that lacks entries deposes it, and cannot win.',
    source: 'redpanda-data/redpanda#2606',
    edits: transfer('s.matchIndex[to] === lastIndex(s)', 'true'),
  },
  'target-has-only-committed-entries': {
    story:
      'A leader sends TimeoutNow once the target has all committed entries. The voters can have more.',
    source: 'dissertation §3.10',
    edits: transfer('=== lastIndex(s)', '>= s.commitIndex'),
  },
  'writes-during-transfer': {
    story:
      'A leader accepts commands during a transfer. Under load, the target always lacks the newest entry.',
    source: 'hashicorp/raft#581',
    edits: transfer(
      'transferOf(s) ? only(s, rejected(null)) : inner.clientRequest',
      'inner.clientRequest',
    ),
  },
  'changes-during-transfer': {
    story:
      'A leader accepts a configuration during a transfer. The target can lack it, and lose its election.',
    source: 'dissertation §3.10',
    edits: transfer(
      'transferOf(s) ? only(s, rejected(null)) : inner.changeServers',
      'inner.changeServers',
    ),
  },
  'transfer-never-ends': {
    story: 'A leader never aborts a transfer. If the target is down, it rejects every command.',
    source: 'databendlabs/openraft#2088',
    edits: transfer('isOver ? null : ', ''),
  },
  'request-prolongs-transfer': {
    story:
      'Each request starts the transfer again. While the administrator repeats it, a failed transfer never ends.',
    source: 'dissertation §3.10',
    edits: transfer(' && !transferOf(s)', ''),
  },
  'transfer-outlives-its-term': {
    story:
      'A server that leads again continues its old transfer, and hands over without a request.',
    source: 'dissertation §3.10',
    edits: transfer(' && s.transfer?.term === s.currentTerm', ''),
  },
  'transfer-to-itself': {
    story: 'A leader begins a transfer to itself, and rejects commands until it aborts.',
    source: 'dissertation §3.10',
    edits: transfer(' && peers(s, env).includes(to)', ''),
  },
  'target-asks-for-pre-votes': {
    story: 'The target begins with a pre-vote. All servers still hear the leader, and deny it.',
    source: 'RedisLabs/raft#88',
    edits: editsOf('extensions/index.ts')('withPreVote(withTransfer(', 'withTransfer(withPreVote('),
  },
  'voters-ignore-the-target': {
    story:
      'A server that hears a leader ignores every candidate. The target deposes the leader, and gets no vote.',
    source: 'dissertation §4.2.3',
    edits: change.configuration('believesInLeader && isStranger', 'believesInLeader'),
  },
  'old-timeout-now-is-obeyed': {
    story: 'A server obeys a TimeoutNow of an older term, and deposes a later leader.',
    source: 'dissertation §3.10',
    edits: transfer('m.term === s.currentTerm ?', 'true ?'),
  },
  'asking-target-ignores-timeout-now': {
    story:
      'A server ignores TimeoutNow while it asks for pre-votes. The leader rejects commands in vain.',
    source: 'cockroachdb/cockroach#133490',
    edits: transfer(
      'm.term === s.currentTerm ?',
      'm.term === s.currentTerm && s.preVotes?.term !== m.term ?',
    ),
  },
  'lone-leader-starts-no-round': {
    story: `Only the vote of another server starts check-quorum. A server that wins alone and then adds others never
      steps down.`,
    source: 'dissertation §6.2',
    edits: check(
      "s.role === 'leader' && s.silent",
      "s.role === 'leader' && s.votesGranted.length > 1 && s.silent",
    ),
  },
  'short-round': {
    story: `A round of check-quorum lasts for 75 ms. One lost response deposes the leader of a bare majority.`,
    source: 'hashicorp/raft#634',
    edits: check("setTimer('election', electionTimeoutMaxMs)", "setTimer('election', 75)"),
  },
  'command-restarts-the-round': {
    story: `Each command restarts the timer of the round. Under steady load, a leader without a majority never steps down.`,
    source: 'dissertation §6.2',
    edits: commandRestarts('election', 300),
  },
  'commands-postpone-the-first-round': {
    story: `Each command restarts the heartbeat timer, which starts the first round. Under steady load, a leader without a
      majority never steps down.`,
    source: 'dissertation §6.2',
    edits: commandRestarts('heartbeat', 50),
  },
  'no-transfer-with-an-empty-log': {
    story: `A leader takes a matchIndex of 0 for no answer. It cannot hand over before the first command.`,
    source: 'dissertation §3.10',
    edits: transfer('const hasWholeLog = ', 'const hasWholeLog = s.matchIndex[to] > 0 && '),
  },
  'transfer-waits-for-a-commit': {
    story: `A leader sends TimeoutNow only when its whole log is committed. After a restart of all servers, it cannot hand
      over until a client sends a command.`,
    source: 'dissertation §3.10',
    edits: transfer(
      'const hasWholeLog = ',
      'const hasWholeLog = s.commitIndex === lastIndex(s) && ',
    ),
  },
  'old-heartbeat-stops-the-target': {
    story: `A target becomes a follower again when one more heartbeat of the old leader arrives. Its new term deposes that
      leader, and nobody leads until an election timer fires.`,
    source: 'hashicorp/raft#487',
    edits: [
      transfer(
        '? inner.electionTimeout(s, env) :',
        '? inner.electionTimeout({ ...s, targetIn: s.currentTerm + 1 }, env) :',
      ),
      transfer(
        '    clientRequest: (s, command, env) =>',
        `handleAppendEntriesRequest(s, m, env) {
          const isStopped = s.role === 'candidate' && s.targetIn === s.currentTerm && m.term === s.currentTerm - 1;
          return inner.handleAppendEntriesRequest(isStopped ? { ...s, role: 'follower' } : s, m, env);
        },
        clientRequest: (s, command, env) =>`,
      ),
    ],
  },
});
