/** Wrong services of lab 3D: reads without a log entry. */
import { mutantsOf } from '../mutant.ts';
import { asInLab3C, everyServerReplies, inService, serverImports } from '../service-edits.ts';

const waitsForNextRound = 'const state = { ...s, nextReads: enqueue(s.nextReads, read) };';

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
});
