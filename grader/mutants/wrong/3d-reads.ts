/** Wrong services of lab 3D: reads without a log entry. */
import { mutantsOf } from '../mutant.ts';
import { everyServerReplies, inService } from '../service-edits.ts';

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
});
