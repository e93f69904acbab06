/** Mutants of labs 2F and 2G in which a field has the wrong life: it is left from an earlier term, or ends too soon. */
import { change, editsOf, mutantsOf } from '../mutant.ts';

const transfer = editsOf('extensions/transfer.ts');
const preVote = editsOf('extensions/pre-vote.ts');
const checkQuorum = editsOf('extensions/check-quorum.ts');
const learners = editsOf('extensions/learners.ts');
const joint = editsOf('extensions/joint.ts');

const newTransfer = '{ term: s.currentTerm, to, beats: 0 }';

export const mutants2FAgain = mutantsOf('2F', {
  'old-transfer-stays': {
    story: `A leader begins a transfer only if it has none from an earlier term. Its second transfer stops no commands,
      and never waits for a target that is behind.`,
    source: 'dissertation §3.10',
    edits: transfer(newTransfer, `s.transfer ?? ${newTransfer}`),
  },
  'transfer-keeps-old-target': {
    story: `A new transfer keeps the target of the one from an earlier term. The wrong server takes over.`,
    source: 'dissertation §3.10',
    edits: transfer('to, beats: 0', 'to: s.transfer?.to ?? to, beats: 0'),
  },
  'transfer-keeps-old-age': {
    story: `A new transfer keeps the age of the one from an earlier term. It is aborted before the target has answered.`,
    source: 'dissertation §3.10',
    edits: transfer('beats: 0', 'beats: s.transfer?.beats ?? 0'),
  },
  'silent-list-never-shrinks': {
    story: `A new round keeps the list of silent servers if that is longer than the list of peers. After the cluster has
      shrunk, the list has only removed servers, and the leader never steps down.`,
    source: 'dissertation §6.2',
    edits: checkQuorum(
      'servers: peers(s, env) }',
      'servers: s.silent?.servers.length > peers(s, env).length ? s.silent.servers : peers(s, env) }',
    ),
  },
  'candidate-starts-the-round': {
    story: `A candidate whose lease ends starts the first round of its term. Its win cancels that timer, so it never steps
      down.`,
    source: 'dissertation §6.2',
    edits: checkQuorum("s.role === 'leader' && s.silent?.term", 's.silent?.term'),
  },
  'transfer-ends-at-first-heartbeat': {
    story: `A leader aborts a transfer at its next heartbeat. Under load, a distant target never takes over.`,
    source: 'dissertation §3.10',
    edits: transfer('isOver ? null', 'true ? null'),
  },
  'old-transfer-stops-changes': {
    story: `Only clientRequest compares the term of a transfer. A server that has handed over and leads again rejects all
      configurations.`,
    source: 'dissertation §3.10',
    edits: transfer(
      'transferOf(s) ? only(s, rejected(null)) : inner.changeServers',
      's.transfer ? only(s, rejected(null)) : inner.changeServers',
    ),
  },
  'old-target-gets-the-pre-vote': {
    story: `A leader grants the pre-vote of its target, also in a later term. With one more server that misses its
      heartbeats, the former target deposes a healthy leader.`,
    source: 'dissertation §9.6',
    edits: preVote(
      'state.leaderId !== null;',
      'state.leaderId !== null && state.transfer?.to !== m.from;',
    ),
  },
});

export const mutants2GAgain = mutantsOf('2G', {
  'noted-index-outlives-its-term': {
    story: `A server that leads again measures a learner by the commitIndex that it noted in its earlier term. It promotes
      a learner that lacks everything since then.`,
    source: 'dissertation §4.2.1',
    edits: learners('s.round?.term === s.currentTerm ?', 's.round ?'),
  },
  'noted-index-keeps-its-term': {
    story: `A leader's notes keep the first term that it led, so they never count again. Under load, it never promotes a
      distant learner in a later term.`,
    source: 'dissertation §4.2.1',
    edits: learners(
      '{ term: s.currentTerm, index',
      '{ term: s.round?.term ?? s.currentTerm, index',
    ),
  },
  'pre-vote-outlives-a-win': {
    story: `A candidate that asks again and then wins with late votes keeps its pre-vote open. If it becomes a learner in
      that term, late grants make it start an election.`,
    source: 'the handout of lab 2F',
    edits: preVote("s.role === 'leader' && s.preVotes ?", 'false ?'),
  },
  'request-outlives-its-term': {
    story: `A server that leads again continues the request of its earlier term. It undoes what the administrator has
      asked of the leader in between.`,
    source: 'the handout of lab 2G',
    edits: [
      joint(
        '? reconfigure(s, m.body, env)',
        "? reconfigure(s.role === 'leader' ? { ...s, wanted: m.body } : s, m.body, env)",
      ),
      joint(
        '?? inner.heartbeatTimeout(s, env),',
        '?? andThen(inner.heartbeatTimeout(s, env), (t) => (t.wanted && hasCommitted(t) ? reconfigure(t, t.wanted, env) : only(t))),',
      ),
    ],
  },
  'joint-flag-outlives-its-entry': {
    story: `A leader sets a flag when it enters a joint configuration, and clears it when it leaves. If another leader
      replaces or leaves that configuration, the flag stays, and this server never changes the voters again.`,
    source: '§6',
    edits: [
      joint('isReady ? enter(s,', 'isReady && !s.isChanging ? enter({ ...s, isChanging: true },'),
      joint('const left = enter(s,', 'const left = enter({ ...s, isChanging: false },'),
    ],
  },
  'joint-commit-outlives-its-term': {
    story: `A leader notes that its joint configuration is committed, and keeps that note when it steps down. In a later
      term, it leaves its next joint configuration before the commit.`,
    source: '§6',
    breaksSafety: true,
    edits: [
      joint(
        '|| !mayAppend(s)) return null',
        "|| !(mayAppend(s) || (s.role === 'leader' && s.committedIn < s.currentTerm))) return null",
      ),
      joint('const left = enter(s,', 'const left = enter({ ...s, committedIn: s.currentTerm },'),
    ],
  },
  'new-voters-outlive-their-entry': {
    story: `A leader notes the new voters when it enters a joint configuration, and that entry is replaced. Later it
      leaves the joint configuration of another leader for the noted voters, which had no part in that one.`,
    source: '§6',
    breaksSafety: true,
    edits: [
      joint('isReady ? enter(s,', 'isReady ? enter({ ...s, goal: next },'),
      joint('const left = enter(s,', 'const left = enter({ ...s, goal: null },'),
      joint('voters: [next] }', 'voters: [s.goal ?? next] }'),
    ],
  },
  'joint-index-outlives-its-entry': {
    story: `A leader notes the index of its joint configuration, and leaves once that index is committed. In a later term,
      it leaves the uncommitted joint configuration of another leader at once.`,
    source: '§6',
    breaksSafety: true,
    edits: [
      joint(
        'isReady ? enter(s,',
        'isReady ? enter({ ...s, jointAt: (s.snapshot?.lastIncludedIndex ?? 0) + s.log.length + 1 },',
      ),
      joint(
        '|| !mayAppend(s)) return null',
        "|| !(mayAppend(s) || (s.role === 'leader' && !transferOf(s) && s.jointAt <= s.commitIndex))) return null",
      ),
    ],
  },
  'demoted-leader-retires': {
    story: `A leader that has made itself a learner never starts an election again. If it becomes the only voter, the
      cluster stops.`,
    source: '§6',
    edits: [
      learners('stepDown(only(s))', 'stepDown(only({ ...s, isRetired: true }))'),
      learners(
        'mayLead(s, env) ? inner.electionTimeout',
        'mayLead(s, env) && !s.isRetired ? inner.electionTimeout',
      ),
    ],
  },
  'voters-outlive-their-entry': {
    story: `A follower keeps the voters of a configuration that a new leader has replaced in its log, until one with a higher
      index arrives. It counts its majorities among the wrong servers.`,
    source: 'camunda/camunda#57393',
    breaksSafety: true,
    edits: [
      learners('import { storedAt, voters }', 'import { configurationIndex, storedAt, voters }'),
      learners(
        '    ...inner,\n',
        `    ...inner,
        handleAppendEntriesRequest(s, m, env) {
          const { state, effects } = inner.handleAppendEntriesRequest(s, m, env);
          const [before, after] = [s, state].map((one) => configurationIndex(one, lastIndex(one)));
          const kept = after < before ? { index: before, voters: voters(s, env) } : (state.kept ?? null);
          return { state: { ...state, kept }, effects };
        },\n`,
      ),
      change.configuration(
        'return storedAt(s, lastIndex(s), env).voters ??',
        `if (s.kept?.index > configurationIndex(s, lastIndex(s))) return s.kept.voters;
        return storedAt(s, lastIndex(s), env).voters ??`,
      ),
    ],
  },
});
