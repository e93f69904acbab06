/** Mutants of labs 2A to 2D that follow public bug reports. */
import { change, mutantsOf } from '../mutant.ts';

const STORES = 'return commitTo(log === s.log ? s : { ...s, log }, commitIndex);';
const CUTS = '!complete && firstMissing <= lastIndex(s)';

/** Limits a batch to 32 KB. `ifTooLarge` is the statement for an entry that does not fit into `room`. */
const limitsBytes = (ifTooLarge: string) =>
  change.replication(
    'entries: entriesFrom(s, prevLogIndex + 1, entriesPerMessageMax),',
    `entries: (() => {
      const batch = [];
      let room = 32 * 1024;
      for (const entry of entriesFrom(s, prevLogIndex + 1, entriesPerMessageMax)) {
        const size = JSON.stringify(entry).length;
        if (size > room) ${ifTooLarge}
        room -= size;
        batch.push(entry);
      }
      return batch;
    })(),`,
  );

export const reported2A = mutantsOf('2A', {
  'candidate-compares-its-old-term': {
    story: `A candidate compares AppendEntries with the term that it had before its candidacy. It asks for votes in term
      3, hears the leader of term 2, and returns to term 2. It can then vote in term 3 a second time.`,
    source: 'vesoft-inc/nebula#685',
    breaksSafety: true,
    edits: [
      change.election(
        'votedFor: env.id,',
        "votedFor: env.id, oldTerm: state.role === 'candidate' ? state.oldTerm : state.currentTerm,",
      ),
      change.replication(
        "const s = updateTerm(state, m);\n  assert(m.term <= s.currentTerm, 'updateTerm runs first');\n\n  const fromOldLeader",
        `const yields = state.role === 'candidate' && m.term >= state.oldTerm && m.term < state.currentTerm;
        const s = yields ? { ...state, currentTerm: m.term, votedFor: null } : updateTerm(state, m);
        const fromOldLeader`,
      ),
    ],
  },
  'name-ends-at-a-colon': {
    story: `A candidate reads a voter's name only up to its first colon. Servers whose names are addresses get no vote
      counted, and never elect a leader.`,
    source: 'zhebrak/raftos#10',
    edits: change.election(
      '[...s.votesGranted, m.from]',
      "[...new Set([...s.votesGranted, m.from.split(':')[0]])]",
    ),
  },
});

export const reported2B = mutantsOf('2B', {
  'denies-only-if-ahead-in-both': {
    story: `A voter denies its vote only if its log is both longer and of a later term. Two servers commit an entry. The
      third has the same last term without that entry, wins the next election, and replaces it.`,
    source: 'markwylde/liferaft#6',
    losesData: true,
    edits: change.log(
      'laterTerm || (sameTerm && notShorter)',
      'laterTerm || sameTerm || notShorter',
    ),
  },
  'cut-takes-the-term-back': {
    story: `A follower that deletes conflicting entries returns to the term of the last entry that it keeps. It then
      obeys a deposed leader, which replaces the entries of the new one.`,
    source: 'nats-io/nats-server#5975',
    breaksSafety: true,
    edits: change.replication(
      STORES,
      `if (${CUTS}) return commitTo({ ...s, log, currentTerm: termAt(s, firstMissing - 1) }, commitIndex);
      ${STORES}`,
    ),
  },
  'corrects-the-term-of-its-last-entry': {
    story: `A follower whose log ends at prevLogIndex with another term writes prevLogTerm into its last entry. A leader
      that crashed with one unsent command keeps it, and applies it in place of the next leader's command.`,
    source: 'nats-io/nats-server#5957',
    losesData: true,
    edits: change.replication(
      'const follower = followLeader(s, m.from);',
      `const last = s.log.at(-1);
      const differs = last !== undefined && lastIndex(s) === m.prevLogIndex && last.term !== m.prevLogTerm;
      const follower = followLeader(differs ? { ...s, log: s.log.with(-1, { ...last, term: m.prevLogTerm }) } : s, m.from);`,
    ),
  },
  'batches-share-their-place': {
    story: `A leader sends two batches at once to a follower that is far behind, both with the same prevLogIndex. If the
      first is lost, the follower stores entry 65 at index 1, and applies it there.`,
    source: 'lerna-stack/akka-entity-replication#123',
    losesData: true,
    edits: change.replication(
      'return peers(s, env).map((peer) => replicate(s, peer, env));',
      `return peers(s, env).flatMap((peer) => {
        const first = replicate(s, peer, env);
        const m = first.message;
        if (m.type !== 'AppendEntriesRequest') return [first];
        const entries = entriesFrom(s, m.prevLogIndex + m.entries.length + 1, entriesPerMessageMax);
        return entries.length > 0 ? [first, send({ ...m, entries })] : [first];
      });`,
    ),
  },
  'follower-commits-only-the-current-term': {
    story: `A follower commits only up to an entry of the current term, as a leader does. It misses a commit, and the
      leader crashes. The next leader announces that commit, but without a new command the follower never applies it.`,
    source: 'apache/ratis#289 (RATIS-1161)',
    edits: change.replication(
      STORES,
      `if (termAt({ ...s, log }, commitIndex) !== s.currentTerm) return commitTo(log === s.log ? s : { ...s, log }, s.commitIndex);
      ${STORES}`,
    ),
  },
  'large-entry-is-never-sent': {
    story: `A leader limits a batch to 32 KB, and makes no exception for the first entry. A longer command never fits, so
      nothing after it is ever committed.`,
    source: 'atomix/copycat#181',
    edits: limitsBytes('break;'),
  },
  'batch-skips-what-does-not-fit': {
    story: `A leader limits a batch to 32 KB. If an entry does not fit after the first one, it goes on with the next. A
      follower that has missed long and short commands gets an entry at the wrong index.`,
    source: 'atomix/copycat#18',
    breaksSafety: true,
    edits: limitsBytes('if (batch.length > 0) continue;'),
  },
});

export const reported2C = mutantsOf('2C', {
  'acknowledges-before-the-tail-is-gone': {
    story: `A follower overwrites a conflicting entry on disk, acknowledges it, and only then removes the old entries after
      it. After a crash in between, its log ends in an old term, and it votes for a server without the acknowledged entry.`,
    source: 'ClickHouse/ClickHouse#112101',
    breaksSafety: true,
    edits: [
      change.replication(
        'const response = logOk ?',
        'const tail = state.log.slice(stored.state.log.length);\n  const response = logOk ?',
      ),
      change.replication(
        '...persistIfChanged(state, stored.state),',
        '...persistIfChanged(state, tail.length > 0 ? { ...stored.state, log: [...stored.state.log, ...tail] } : stored.state),',
      ),
      change.replication(
        'send(response),',
        'send(response), ...(tail.length > 0 ? [persist(stored.state)] : []),',
      ),
    ],
  },
});

export const reported2D = mutantsOf('2D', {
  'deleted-entries-return-after-a-snapshot': {
    story: `Deleted entries stay on disk, and only the entries that replaced them hide them. Once a snapshot covers all of
      those, a restart brings the deleted ones back. The log then ends in an old term, and the server votes for a
      candidate without the committed entries.`,
    source: 'etcd-io/etcd#22442',
    breaksSafety: true,
    edits: [
      change.replication(
        STORES,
        `if (${CUTS}) {
          const deleted = s.log.map((entry, place) => ({ index: baseIndex(s) + place + 1, entry })).slice(log.length);
          return commitTo({ ...s, log, deleted }, commitIndex);
        }
        ${STORES}`,
      ),
      change.effects(
        '  return {\n    currentTerm: s.currentTerm,',
        `const end = (s.snapshot?.lastIncludedIndex ?? 0) + s.log.length;
        const deleted = (s.deleted ?? []).filter(({ index }) => index > end);
        return { ...(deleted.length > 0 ? { deleted } : {}), currentTerm: s.currentTerm,`,
      ),
      change.restart(
        'const saved = disk ?? firstBoot;',
        `const returns = disk?.snapshot && disk.log.length === 0 && disk.deleted?.[0].index === baseIndex(disk) + 1;
        const saved = returns ? { ...disk, log: disk.deleted.map(({ entry }) => entry) } : (disk ?? firstBoot);`,
      ),
    ],
  },
  'snapshot-answers-echo-the-term': {
    story: `The response to a snapshot repeats the term of the request. A replaced leader that reaches only a follower
      far behind never learns the newer term. It sends its snapshot and accepts commands forever.`,
    source: 'openraft c9a463f5',
    edits: change.snapshot('const { currentTerm: term } = s;', 'const { term } = m;'),
  },
  'leader-ignores-snapshots': {
    story: `A leader ignores every snapshot, even from a newer term. The new leader has discarded the entries that it lacks,
      and sends it nothing else. While its own messages are lost, it keeps leading and never catches up.`,
    source: 'rabbitmq/ra 7bf151df',
    edits: change.snapshot(
      'm: InstallSnapshotRequest,\n  env: Environment,\n): Step {',
      "m: InstallSnapshotRequest,\n  env: Environment,\n): Step {\n  if (state.role === 'leader' && m.term >= state.currentTerm) return { state, effects: [] };",
    ),
  },
});
