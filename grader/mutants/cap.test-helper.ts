/** For tests of the cap: safe Rafts that lose points, and a grading in this process. */
import { judged } from '../formal/conformance/judged-scenario.ts';
import { compiledOnce } from '../formal/conformance/spec-query.ts';
import { readableSpec } from '../formal/conformance/spec-source.ts';
import type { Lab } from '../run/lab.ts';
import { play } from '../run/play.ts';
import { gradeLab, gradeScenario, type ScenarioGrade } from '../run/points.ts';
import type { Scenario } from '../run/scenario.ts';
import { load } from '../sandbox/load/load.ts';
import { change, type TestedRaft, variantsOf, withoutAssertions } from './mutant.ts';
import { codeOf } from './mutation-test.ts';

const specification = compiledOnce(await readableSpec());

/** Returns a function that grades the Raft in one scenario of a lab, with its first seeds. */
export async function graderOf(raft: TestedRaft, lab: Lab) {
  const subject = load(await codeOf(raft));
  return (scenario: Scenario, seeds = scenario.seeds): ScenarioGrade => {
    const run = { ...judged(lab, scenario, specification), subject };
    const runs = Array.from({ length: seeds }, (_, at) => play({ ...run, seed: at + 1 }));
    return gradeScenario(scenario, runs);
  };
}

/** Returns a function that names the rule with which a scenario caps the lab. It stops at the first seed that does. */
export async function capFinderOf(raft: TestedRaft, lab: Lab) {
  const subject = load(await codeOf(raft));
  return (scenario: Scenario): string | null => {
    const run = { ...judged(lab, scenario, specification), subject };
    for (let seed = 1; seed <= scenario.seeds; seed++) {
      const graded = gradeScenario(scenario, [play({ ...run, seed })]);
      if (gradeLab(lab, [graded]).cap !== null) return graded.violation?.rule?.id ?? null;
    }
    return null;
  };
}

const dropsBelowCommit = change.replication(
  '  const follower = followLeader(s, m.from);\n',
  `  const follower = followLeader(s, m.from);
  if (m.prevLogIndex < s.commitIndex) {
    m = { ...m, prevLogIndex: s.commitIndex, prevLogTerm: termAt(s, s.commitIndex) ?? 0, entries: [], leaderCommit: 0 };
  }\n`,
);

/** The habits of production Rafts that `docs/look-up/limits.md` lists. */
export const safeHabits = variantsOf({
  'ignores-below-commit': {
    story:
      'A follower drops a request that begins below its commitIndex, and acknowledges that index (etcd).',
    edits: dropsBelowCommit,
  },
  'ignores-below-commit-and-acknowledges-it': {
    story: 'The same, and every successful reply acknowledges at least commitIndex.',
    edits: [
      dropsBelowCommit,
      change.replication(
        'const matchIndex = m.prevLogIndex + m.entries.length;',
        'const matchIndex = Math.max(m.prevLogIndex + m.entries.length, s.commitIndex);',
      ),
    ],
  },
  'asks-before-its-own-vote': {
    story:
      'A candidate stores its term, asks for votes, and then stores its own vote (hashicorp/raft).',
    edits: change.election(
      '[persist(candidate), armElectionTimer(env), ...requests.map(send)]',
      '[persist({ ...candidate, votedFor: null }), armElectionTimer(env), ...requests.map(send), persist(candidate)]',
    ),
  },
  'votes-for-itself-by-message': {
    story: 'A candidate asks itself for its vote, and may give that to a rival first (raft.tla).',
    edits: [
      withoutAssertions,
      change.election('    votedFor: env.id,', '    votedFor: null,'),
      change.election('votesGranted: [env.id],', 'votesGranted: [],'),
      change.election(
        'peers(candidate, env).map((peer) => requestVote',
        '[...peers(candidate, env), env.id].map((peer) => requestVote',
      ),
    ],
  },
  'keeps-its-term-for-an-older-log': {
    story: 'A server denies a candidate with an older log without adopting its term (openraft).',
    edits: change.election(
      `m: RequestVoteRequest,
  env: Environment,
): Step {`,
      `m: RequestVoteRequest,
  env: Environment,
): Step {
  const isOlder = !isUpToDate({ term: m.lastLogTerm, index: m.lastLogIndex }, state);
  if (isOlder) m = { ...m, term: Math.min(m.term, state.currentTerm) };`,
    ),
  },
  'resumes-as-leader': {
    story:
      'A restarted server whose disk says that it has won its term leads that term again (openraft).',
    edits: [
      withoutAssertions,
      change.restart(
        "    role: 'follower',\n",
        "    role: saved.ledTerm === saved.currentTerm ? 'leader' : 'follower',\n    ledTerm: saved.ledTerm ?? -1,\n",
      ),
      change.restart(
        '[...restored, armElectionTimer(env)]',
        "[...restored, state.role === 'leader' ? { type: 'setTimer', timer: 'heartbeat', ms: 1 } : armElectionTimer(env)]",
      ),
      change.election(
        "    role: 'leader',\n",
        "    role: 'leader',\n    ledTerm: candidate.currentTerm,\n",
      ),
      change.effects(
        '    snapshot: s.snapshot,\n',
        '    snapshot: s.snapshot,\n    ledTerm: s.ledTerm ?? -1,\n',
      ),
    ],
  },
  'rejects-below-its-snapshot': {
    story: 'A follower rejects a request whose prevLogIndex it has discarded (hashicorp/raft).',
    edits: change.replication(
      'const logOk = agreesAt(',
      'const logOk = m.prevLogIndex >= baseIndex(s) && agreesAt(',
    ),
  },
  'sends-trailing-entries': {
    story:
      'A server keeps 20 discarded entries in memory, and sends them instead of its snapshot (all three).',
    edits: [
      change.snapshot(
        '{ ...s, snapshot, log: entriesAfter(s, index) };',
        '{ ...s, snapshot, log: entriesAfter(s, index), trailing: s.log.slice(0, index - baseIndex(s)).slice(-20) };',
      ),
      change.snapshot('lastApplied: commitIndex };', 'lastApplied: commitIndex, trailing: [] };'),
      change.replication(
        '  const { snapshot, currentTerm: term } = s;\n',
        `  const [edge, ...kept] = s.trailing ?? [];
  const lastIncludedIndex = baseIndex(s) - kept.length;
  if (nextIndexOf(s, to) <= baseIndex(s) && nextIndexOf(s, to) > lastIncludedIndex) {
    s = { ...s, log: [...kept, ...s.log], snapshot: { lastIncludedIndex, lastIncludedTerm: edge.term } };
  }
  const { snapshot, currentTerm: term } = s;\n`,
      ),
    ],
  },
  'denies-strangers': {
    story: 'A server never votes for a candidate outside its configuration (hashicorp/raft).',
    edits: change.configuration(
      'return believesInLeader && isStranger;',
      'return (believesInLeader || configuration(s, env).length > 0) && isStranger;',
    ),
  },
});
