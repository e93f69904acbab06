/** Reports on repeated requests and on rules that were broken before a failure, and the lines that "made" a message. */
import { describe, expect, it } from 'vitest';
import { allLabs } from '../../labs/optional.ts';
import { labWith, scenarioIn } from '../run/lab.ts';
import { bundle, type Edit } from '../sandbox/compile/bundle.ts';
import { load } from '../sandbox/load/load.ts';
import { loadService } from '../sandbox/load/load-service.ts';
import { describeService } from '../worker/describe/describe-service.ts';
import { serviceScenarioIn } from '../worker/play-service.ts';
import { change, editsOf, type Mutant, mutantsOf } from './mutant.ts';
import { codeOf } from './mutation-test.ts';
import {
  type FirstReport,
  firstReport,
  firstReportIn,
  reportOf,
} from './reports/census.test-helper.ts';
import { rolesRaft } from './roles.test-helper.ts';
import { inService } from './service-edits.ts';
import { testedServices } from './services.ts';

function textOf(report: FirstReport | null): string {
  expect(report?.findFalseClaims()).toEqual([]);
  return report?.rows.join(' ').replace(/\s+/g, ' ') ?? '';
}

/** The report on the reference with some edits. */
async function reportOn(scenario: string, ...edits: Mutant['edits']): Promise<string> {
  const [mutant = expect.fail()] = mutantsOf(scenario.slice(0, 2), {
    id: { story: '', source: '', edits },
  });
  return textOf(firstReport(mutant, load(await codeOf(mutant)), scenario));
}

async function reportOnClasses(id: string, ...edits: readonly Edit[]): Promise<string> {
  const subject = load(await bundle(await rolesRaft(), { edits, isQuoted: true }));
  return textOf(firstReportIn(labWith(allLabs, id), [scenarioIn(allLabs, id)], subject));
}

/** The quoted code of the line that a report names with these words. */
function codeWhere(report: string, action: string): string {
  const [, line] = new RegExp(`:(\\d+)(?: \\(\\w+\\))?, where \\S+ ${action}`).exec(report) ?? [];
  return new RegExp(` ${line} │ ([^│]*)`).exec(report)?.[1] ?? '';
}

const neverCommits = change.replication(
  'commitTo(informed, commitIndexOfLeader(informed, env))',
  'commitTo(informed, informed.commitIndex)',
);

describe('a repeated request', () => {
  it('is a snapshot', async () => {
    const edit = change.replication('to) <= baseIndex(s);', 'to) <= baseIndex(s) + 1;');
    const report = await reportOn('2D.23', edit);
    expect(report).toMatch(
      /sent s\d the snapshot up to index (\d+) again, although s\d had acknowledged index \1\. Look at [^│]*\(replicate\)/,
    );
    expect(report).toMatch(/From #\d+ on, s\d repeats a request \d+ times that s\d has already/);
  });

  it('is a snapshot of a Raft with classes', async () => {
    const edit = editsOf('roles.ts')(
      'if (peer.cursor <= journal.offset)',
      'if (journal.offset > 0 && peer.cursor <= journal.offset + 1)',
    );
    const report = await reportOnClasses('2D.23', edit);
    expect(report).toMatch(/the snapshot up to index \d+ again.* Look at roles\.ts:\d+ \(feed\)/);
    expect(report).toMatch(/decided on its InstallSnapshotRequest[^│]*│ if \(journal\.offset > 0/);
  });

  it('has entries', async () => {
    const edits = [
      change.replication('prevLogIndex = nextIndexOf(s, to) - 1;', 'prevLogIndex = 0;'),
      change.replication('prevLogIndex + 1, entriesPerMessageMax)', 'prevLogIndex + 1, 1)'),
    ];
    expect(await reportOn('2B.1', ...edits)).toMatch(
      /sent s\d entries up to index 1 again, although s\d had acknowledged index 1\. Look at [^│]*\(replicate\)/,
    );
  });

  it('asks for a vote', async () => {
    const edit = change.election(
      '  const thisTerm = m.term === s.currentTerm;\n  const isNew',
      `  if (s.role !== 'follower' && m.term === s.currentTerm && s.votesGranted.includes(m.from))
    return { state: s, effects: [send(requestVote(s, m.from, env)), send(requestVote(s, m.from, env))] };
  const thisTerm = m.term === s.currentTerm;\n  const isNew`,
    );
    const again = change.election(
      '  return wins ? becomeLeader(candidate, env) :',
      `  const won = wins && becomeLeader(candidate, env);
  return won ? { ...won, effects: [...won.effects, send(requestVote(s, m.from, env))] } :`,
    );
    expect(await reportOn('2A.1', edit, again)).toMatch(/asked s\d for its vote again, although/);
  });

  it('is not blamed if the peer lacks nothing', async () => {
    const edit = change.replication(
      'prevLogIndex = nextIndexOf(s, to) - 1;',
      'prevLogIndex = Math.max(0, nextIndexOf(s, to) - 2);',
    );
    const report = await reportOn('2B.1', edit, neverCommits);
    expect(report).toContain('did not commit index');
    expect(report).not.toContain('repeats a request');
  });
});

describe('a rule that was broken before the failure', () => {
  it('has its step and its line, and so has a second one', async () => {
    const answersTwice = change.replication(
      '      accepted(index, s.currentTerm),\n',
      '      accepted(index, s.currentTerm),\n      accepted(index, s.currentTerm),\n',
    );
    const forgetsCommits = change.replication(
      'Math.max(s.commitIndex, Math.min(m.leaderCommit, lastNewEntry));\n  return commitTo(',
      `Math.max(s.commitIndex, Math.min(m.leaderCommit, lastNewEntry));
  if (m.entries.length > 0 && s.commitIndex === 1) return { state: { ...s, log, commitIndex: 0 }, effects: [] };
  return commitTo(`,
    );
    const throws = change.replication(
      '  const index = lastIndex(s) + 1;\n',
      "  const index = lastIndex(s) + 1;\n  if (index === 3) throw new Error('third');\n",
    );
    const report = await reportOn('2B.1', answersTwice, forgetsCommits, throws);
    const [failure, first, second] = report.split('Before this failure, your code broke the rule ');
    expect(failure).toContain('third');
    expect(first).toMatch(
      /^answers-every-proposal.* Look at replication.ts.* > #\d+: s\d \(leader/,
    );
    expect(second).toMatch(/^commit-index-stays.*\(storeEntries\).* > #\d+: .* commitIndex: 1 → 0/);
  });

  it('has them in a service', async () => {
    const skipsNoops =
      testedServices.find(({ id }) => id === 'no-op-is-not-counted') ?? expect.fail();
    const head = 'const isDue = index % env.limits.logEntries === 0;';
    const edits = [
      ...skipsNoops.edits,
      inService.server(head, `if (index > 5) throw new Error('late');\n${head}`),
    ].flat();
    const subject = loadService(await codeOf({ ...skipsNoops, edits }));
    const scenario = serviceScenarioIn(allLabs, '3B.2');
    const described = describeService(
      { subject, scenario, seed: 1 },
      { traceUpTo: 1_000, alive() {} },
    );
    expect(textOf(reportOf(labWith(allLabs, scenario.id), scenario, described))).toMatch(
      /late.* broke the rule no-ops-are-counted.* Look at service\/server\.ts.* > #\d+/,
    );
  });
});

describe('the line that made a message', () => {
  it('is not the one that only sends it', async () => {
    const edit = change.replication(
      '      ...persistIfChanged(state, stored.state),\n',
      '      send(response),\n      ...persistIfChanged(state, stored.state),\n',
    );
    const report = await reportOn('2C.1', edit);
    expect(codeWhere(report, 'emitted its AppendEntriesResponse')).toContain('send(response)');
    expect(report).not.toContain('made its AppendEntriesResponse');
  });

  it('is in a callback of a layer, and not in the handler that leads there', async () => {
    const edit = editsOf('extensions/pre-vote.ts')(
      '    const counts = m.body.granted &&',
      `    if (s.preVotes) {
      const body = { lastLogIndex: lastIndex(s), lastLogTerm: lastTerm(s) };
      return only(s, ...Array(10_001).fill(tell(s, { to: m.from, name: 'PreVoteRequest', body }, env)));
    }
    const counts = m.body.granted &&`,
    );
    const report = await reportOn('2F.1', edit);
    expect(codeWhere(report, 'made its PreVoteRequest')).toContain("name: 'PreVoteRequest'");
  });
});
