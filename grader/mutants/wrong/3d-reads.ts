/** Wrong services of lab 3D: reads without a log entry. */
import { mutantsOf } from '../mutant.ts';
import { asInLab3C, everyServerReplies, inService, serverImports } from '../service-edits.ts';

const waitsForNextRound = 'const state = { ...s, nextReads: enqueue(s.nextReads, read) };';

/** A timeout with this code repeats the probes, and a retry does not. `again` also arms the timer. */
const probesByTimer = (timeout: string) => [
  inService.reads('isRetry ? probes(s.round, env) : []', '[]'),
  inService.reads(
    'function probes(',
    `const again = (s, env) => [...probes(s.round, env), { type: 'setTimer', ms: 100 }];
    export function probeAgain(s, env) { ${timeout} }
    function probes(`,
  ),
  inService.kv(
    'import type { State }',
    "import { probeAgain } from './service/reads.ts';\nimport type { State }",
  ),
  inService.kv('restore, statusChanged };', 'restore, statusChanged, timeout: probeAgain };'),
];

export const mutants3D = mutantsOf('3D', {
  'reads-without-a-majority': {
    story: `A leader answers a read from its store without asking anybody. A partitioned leader returns an old value.`,
    source: 'd-engine 381; §8',
    edits: inService.reads('round.confirmedBy.length > env.servers.length / 2', 'true'),
  },
  'reads-before-it-has-applied': {
    story: `A leader answers a read before it has applied the entries up to the noted index. In this service every server
      replies to writes, so a follower may already have confirmed one of these entries.`,
    source: 'dissertation §6.4, step 4',
    edits: [everyServerReplies, inService.reads('s.lastApplied >= round.readIndex', 'true')],
  },
  'reads-before-an-entry-of-its-term': {
    story: `A new leader reads before it has committed an entry of its term. Its commitIndex may be below a write that
      has returned.`,
    source: 'etcd 7331; TiKV 9239; RedisRaft 22',
    edits: inService.reads('s.appliedTerm !== env.raft.currentTerm', 'false'),
  },
  'counts-an-earlier-round': {
    story: `A leader counts a confirmation of any round of its term. A delayed one lets it read after it was replaced.`,
    source: 'compare etcd 20418',
    edits: inService.reads(' && confirm.round === round.number', ''),
  },
  'read-joins-an-open-round': {
    story: `A read joins the round that is open when it arrives. The confirmations may be older than the read, and than
      the election of another leader.`,
    source: 'compare etcd 20418',
    edits: inService.reads(
      waitsForNextRound,
      `const state = s.round === null
        ? { ...s, nextReads: enqueue(s.nextReads, read) }
        : { ...s, round: { ...s.round, reads: enqueue(s.round.reads, read) } };`,
    ),
  },
  'counts-a-server-twice': {
    story: `A leader counts confirmations, and not servers. One follower and a duplicate make a majority of five.`,
    source: 'dissertation §6.4, step 3',
    edits: inService.reads(' || round.confirmedBy.includes(from)', ''),
  },
  'confirms-an-older-term': {
    story: `A server confirms a probe although it knows a newer term. A replaced leader gets its majority.`,
    source: 'dissertation §6.4, step 3',
    edits: inService.reads('env.raft.currentTerm > term', 'false'),
  },
  'waits-for-a-write': {
    story: `A new leader drops reads until an entry of its term is applied, and proposes none. If Raft appends no no-op
      and no client writes, reads hang.`,
    source: 'compare Restate 2950',
    edits: inService.reads(
      waitsForNextRound,
      `if (s.appliedTerm !== env.raft.currentTerm) return { state: s, effects: [] };
      ${waitsForNextRound}`,
    ),
  },
  'reads-need-an-entry': {
    story: `Every read has a log entry. The service is correct, but has not solved this lab.`,
    source: 'dissertation §6.4',
    edits: asInLab3C,
  },
  'round-omits-the-leader': {
    story: `A leader waits for a majority among the others. Reads hang when only a bare majority is up.`,
    source: 'dissertation §6.4, step 3',
    edits: inService.reads('round.confirmedBy.length >', 'round.confirmedBy.length - 1 >'),
  },
  'probes-only-once': {
    story: `A leader never repeats its probes. If they are lost, the open round blocks all later reads.`,
    source: 'the contract, `Packet`',
    edits: inService.reads('isRetry ? probes(s.round, env) : []', '[]'),
  },
  'follower-reads-its-own-store': {
    story: `A follower answers a read from its store at once. It may have missed a write that has returned.`,
    source: 'dissertation §6.4',
    edits: [
      serverImports,
      inService.server(
        'const skipsTheLog =',
        `if (body.type === 'read' && env.raft.role === 'follower' && s.lastApplied > 0) {
        const { reply } = execute(s.replicated, body, env.limits.sessions);
        return { state: s, effects: [sendPacket(body.client, reply, env)] };
      }
      const skipsTheLog =`,
      ),
    ],
  },
  'confirmation-has-no-term': {
    story: `A leader checks only the round of a confirmation. After a restart its rounds begin at 1 again, and a delayed
      confirmation of an earlier term counts.`,
    source: 'dissertation §6.4, step 3',
    edits: inService.reads('confirm.term === round?.term', 'round !== null'),
  },
  'trusts-a-lease': {
    story: `For 100 ms after a majority has confirmed it, a leader reads without asking. The confirmations may have been
      delayed, so another leader can commit a write in that time, and a read misses it.`,
    source: 'dissertation §6.4.1',
    edits: [
      inService.reads(
        'confirmedBy: [env.id],',
        'confirmedBy: isLeased ? env.servers : [env.id], isLeased,',
      ),
      inService.reads(
        'const round: Round = {',
        'const isLeased = s.leaseTerm === env.raft.currentTerm;\nconst round = {',
      ),
      inService.reads(
        'return { state: { ...s, round: null }, effects };',
        `if (round.isLeased) return { state: { ...s, round: null }, effects };
        return { state: { ...s, round: null, leaseTerm: round.term }, effects: [...effects, { type: 'setTimer', ms: 100 }] };`,
      ),
      inService.kv(
        'restore, statusChanged };',
        'restore, statusChanged, timeout: (s) => ({ state: { ...s, leaseTerm: null }, effects: [] }) };',
      ),
    ],
  },
  'one-follower-confirms-a-read': {
    story: `A leader reads as soon as one follower has confirmed it, which is a majority only of three servers. Of five, an
      old leader and one follower are cut off, and return a value that the others have overwritten.`,
    source: 'dissertation §6.4, step 3',
    edits: inService.reads('> env.servers.length / 2', '>= Math.min(2, env.servers.length)'),
  },
  'ready-since-an-earlier-term': {
    story: `A leader notes that it has applied an entry of its own term, and never clears the note. When it is elected
      again, it reads at once, and misses a write that the leader in between has confirmed.`,
    source: 'dissertation §6.4, step 1',
    edits: [
      inService.batches(
        '{ ...s, replicated, isProposing:',
        '{ ...s, replicated, isReady: s.isReady === true || isOwn, isProposing:',
      ),
      inService.reads(
        's.appliedTerm !== env.raft.currentTerm',
        's.appliedTerm !== env.raft.currentTerm && !s.isReady',
      ),
    ],
  },
  'confirms-with-a-remembered-term': {
    story: `A server compares a probe with the term that it has noted in statusChanged. That call can lag: the server has
      voted for a new leader, which commits a write, and still confirms the old one, which reads the old value.`,
    source: 'the contract, `Service`',
    edits: [
      inService.server('start(): ServerStep', 'start(env)'),
      inService.server('rounds: 0 }', 'rounds: 0, term: env.raft.currentTerm }'),
      inService.server(
        'return dropWork(s, env);',
        'return dropWork({ ...s, term: env.raft.currentTerm }, env);',
      ),
      inService.server(
        'confirmation(body, env)',
        'confirmation(body, { raft: { currentTerm: s.term } })',
      ),
    ],
  },
  'waits-for-the-exact-index': {
    story: `A read waits until lastApplied equals the noted index. If a write is applied before the confirmations arrive,
      that moment has passed, and no read returns while this server leads.`,
    source: 'dissertation §6.4, step 4',
    edits: inService.reads('s.lastApplied >= round.readIndex', 's.lastApplied === round.readIndex'),
  },
  'keeps-the-rounds-of-old-terms': {
    story: `A replaced leader puts its open round aside, and never drops it. Its state grows with each lost leadership.`,
    source: 'dissertation §6.4',
    edits: inService.server(
      '{ ...s, ...noWork }',
      '{ ...s, ...noWork, old: [...(s.old ?? []), ...(s.round === null ? [] : [s.round])] }',
    ),
  },
  'round-number-from-read-index': {
    story: `A leader numbers a round by the index that the last one noted. While nobody writes, the numbers repeat. A copy
      of an old confirmation then lets a replaced leader return an old value.`,
    source: 'dissertation §6.4, step 3',
    edits: inService.reads('rounds: round.number', 'rounds: round.readIndex'),
  },
  'round-continues-in-a-later-term': {
    story: `A leader repeats the probes of its open round with its current term. If it leads again before statusChanged is
      called, a round that began while it was replaced is confirmed, and the read returns an old value.`,
    source: 'dissertation §6.4, step 3',
    edits: [
      inService.reads('term: round.term, round', 'term: env.raft.currentTerm, round'),
      inService.reads('confirm.term === round?.term', 'confirm.term >= round?.term'),
    ],
  },
  'resumes-its-old-reads': {
    story: `A replaced leader keeps its open round. When it leads again, a majority confirms the round in the new term, but
      the noted index is still the old one. The read misses a write of the leader in between.`,
    source: 'dissertation §6.4, steps 1 and 2',
    edits: [
      inService.reads('function probes(', 'export function probes('),
      inService.server('finishRound, receiveConfirm,', 'finishRound, probes, receiveConfirm,'),
      inService.server(
        'return dropWork(s, env);',
        `const { state, effects } = dropWork({ ...s, round: null }, env);
        if (s.round === null || env.raft.role !== 'leader') return { state: { ...state, round: s.round }, effects };
        const round = { ...s.round, term: env.raft.currentTerm, confirmedBy: [env.id] };
        return { state: { ...state, round }, effects: [...effects, ...probes(round, env)] };`,
      ),
    ],
  },
  'writes-put-off-the-probes': {
    story: `A timer repeats the probes of the open round, and every input arms it again. After lost probes, no read returns
      while a client keeps writing.`,
    source: 'dissertation §6.4, step 3',
    edits: [
      ...probesByTimer('return { state: s, effects: s.round ? again(s, env) : [] };'),
      inService.server(
        '  }, step);',
        "  }, { ...step, effects: [...step.effects, { type: 'setTimer', ms: 100 }] });",
      ),
    ],
  },
  'read-waits-for-term': {
    story: `A read waits until lastApplied has reached the term of its round, and not the noted index. After more
      elections than entries, reads hang.`,
    source: 'dissertation §6.4, step 4',
    edits: inService.reads('s.lastApplied >= round.readIndex', 's.lastApplied >= round.term'),
  },
  'confirmations-outlive-their-term': {
    story: `A leader that steps down drops its round, but not the list of those who have confirmed it. They count for its
      first round in a later term, so two servers of five can return an old value.`,
    source: 'dissertation §6.4, step 3',
    edits: [
      inService.server(
        '{ ...s, ...noWork }',
        '{ ...s, ...noWork, left: s.round?.confirmedBy ?? s.left ?? null }',
      ),
      inService.reads('confirmedBy: [env.id],', 'confirmedBy: s.left ?? [env.id],'),
      inService.reads('nextReads: [], rounds', 'nextReads: [], left: null, rounds'),
    ],
  },
  'timer-flag-outlives-its-term': {
    story: `A flag says that the timer for lost probes is armed, and a follower ignores that timer. When the server leads
      again, it never arms the timer, and lost probes block all reads.`,
    source: 'dissertation §6.4, step 3',
    edits: [
      ...probesByTimer(`if (env.raft.role !== 'leader') return { state: s, effects: [] };
        return s.round ? { state: s, effects: again(s, env) } : { state: { ...s, isArmed: false }, effects: [] };`),
      inService.reads(
        'return { state, effects: probes(round, env) };',
        'return { state: { ...state, isArmed: true }, effects: s.isArmed ? probes(round, env) : again(state, env) };',
      ),
    ],
  },
  'each-read-replaces-the-round': {
    story: `A new read replaces the open round. No read returns while reads arrive faster than a round ends.`,
    source: 'dissertation §6.4',
    edits: inService.reads('mayBegin = s.round === null && ', 'mayBegin = '),
  },
  'follower-remembers-the-last-round': {
    story: `A follower ignores a probe below the last round of the same server, even in a later term. After that server
      has restarted and leads again, no read returns.`,
    source: 'dissertation §6.4, step 3',
    edits: inService.server(
      'const confirm = confirmation(body, env);',
      `if (body.round < s.seen?.[packet.from]) return { state: s, effects: [] };
      s = { ...s, seen: { ...s.seen, [packet.from]: body.round } };
      const confirm = confirmation(body, env);`,
    ),
  },
  'own-entry-counts-when-accepted': {
    story: `A new leader reads as soon as Raft has accepted an entry of its term, before that entry is applied. Its
      commitIndex may be below a write that has returned.`,
    source: 'dissertation §6.4, step 1',
    edits: inService.server(
      'if (result.accepted) return { state: s,',
      'if (result.accepted) return { state: { ...s, appliedTerm: result.term },',
    ),
  },
  'repeated-round-takes-waiting-reads': {
    story: `After a timeout, a leader starts its round again under the same number, with the reads that wait. Delayed
      confirmations are older than these reads.`,
    source: 'dissertation §6.4, step 3',
    edits: [
      ...probesByTimer(`if (s.round === null) return { state: s, effects: [] };
      const round = { ...s.round, confirmedBy: [env.id], reads: s.nextReads.reduce(enqueue, s.round.reads) };
      const state = { ...s, round, nextReads: [] };
      return { state, effects: again(state, env) };`),
      inService.reads(
        'return { state, effects: probes(round, env) };',
        'return { state, effects: again(state, env) };',
      ),
    ],
  },
  'next-read-keeps-the-confirmations': {
    story: `A client's next read replaces its last one in the open round. The round gets a new number, but keeps its
      confirmations, which are older than that read.`,
    source: 'dissertation §6.4, step 3',
    edits: inService.reads(
      waitsForNextRound,
      `if (s.round?.reads.some((one) => one.client === read.client && one.number < read.number)) {
        const round = { ...s.round, number: s.rounds + 1, reads: enqueue(s.round.reads, read) };
        return { state: { ...s, round, rounds: round.number }, effects: probes(round, env) };
      }
      ${waitsForNextRound}`,
    ),
  },
  'reads-go-before-writes': {
    story: `A leader proposes no write while a round is open. No write returns while other clients keep reading.`,
    source: 'the handout of lab 3A, "Progress"',
    edits: inService.batches('if (s.isProposing ||', 'if (s.round !== null || s.isProposing ||'),
  },
  'full-queue-joins-the-open-round': {
    story: `Only 16 reads can wait for the next round. Further ones join the open round, whose confirmations may be older.`,
    source: 'dissertation §6.4, step 3',
    edits: inService.reads(
      'const isRetry =',
      `if (state.nextReads.length > 16) {
        return { state: { ...s, round: { ...s.round, reads: enqueue(s.round.reads, read) } }, effects: [] };
      }
      const isRetry =`,
    ),
  },
  'snapshot-counts-as-an-own-entry': {
    story: `restore notes the current term as that of the last applied entry. If it lags until the server leads, that server
      reads before it knows what is committed.`,
    source: 'dissertation §6.4, step 1',
    edits: inService.server(
      'lastApplied: index }, env);',
      'lastApplied: index, appliedTerm: env.raft.currentTerm }, env);',
    ),
  },
  'timer-replaces-the-round': {
    story: `After 40 ms without a majority, a leader begins a new round. If a round takes longer, no read returns.`,
    source: 'the handout of lab 3A, "Progress"',
    edits: [
      inService.reads(
        'return { state, effects: probes(round, env) };',
        "return { state, effects: [...probes(round, env), { type: 'setTimer', ms: 40 }] };",
      ),
      inService.kv(
        'restore, statusChanged };',
        `restore, statusChanged, timeout(s, env) {
          if (s.round === null || env.raft.role !== 'leader') return { state: s, effects: [] };
          return beginRound({ ...s, round: null, nextReads: s.nextReads.reduce(enqueue, s.round.reads) }, env);
        } };
        import { beginRound } from './service/reads.ts';
        import { enqueue } from './service/state.ts';`,
      ),
    ],
  },
  'leader-falls-asleep-with-reads': {
    story: `A timer repeats the probes of the open round, but stops after a second without an answer. The round then blocks
      all reads, also when the network works again.`,
    source: 'compare tikv/tikv#6439',
    edits: [
      ...probesByTimer(`if (s.round === null || s.ticks === 10) return { state: s, effects: [] };
      return { state: { ...s, ticks: s.ticks + 1 }, effects: again(s, env) };`),
      inService.reads(
        'return { state, effects: probes(round, env) };',
        'return { state: { ...state, ticks: 0 }, effects: again(state, env) };',
      ),
    ],
  },
});
