/** The lines that reports name in a Raft whose objects have their own names for the fields of the state. */
import { expect, it } from 'vitest';
import { labs } from '../../labs/index.ts';
import { labWith, scenarioIn } from '../run/lab.ts';
import { bundle, type Edit } from '../sandbox/compile/bundle.ts';
import { load } from '../sandbox/load/load.ts';
import { editsOf } from './mutant.ts';
import { firstReportIn } from './reports/census.test-helper.ts';
import { ROLES_MISTAKES, rolesRaft } from './roles.test-helper.ts';

const folder = await rolesRaft();
const [log, replica, roles] = [editsOf('log.ts'), editsOf('replica.ts'), editsOf('roles.ts')];

async function reportIn(id: string, edits: readonly Edit[] = []): Promise<string> {
  const subject = load(await bundle(folder, { edits, isQuoted: true }));
  const report = firstReportIn(labWith(labs, id), [scenarioIn(labs, id)], subject);
  expect(report?.findFalseClaims()).toEqual([]);
  return report?.text ?? '';
}

it.each([
  ['rebase-forgets-the-offset', '2D.18', /Look at log\.ts:\d+ \(rebase\), where #\d+ set log/],
  ['confirms-the-cursor', '2B.1', /Look at peer\.ts:\d+ \(confirm\), where #\d+ set nextIndex/],
  ['quorum-is-half', '2A.19', /\(tally\).*\(quorum\).*decided on that/],
  ['tally-needs-one-more', '2A.6', /Look at roles\.ts:\d+ \(tally\).*skip a change of role/],
  ['merge-reports-no-change', '2C.23', /\(merge\)/],
])(
  'follows %s to its method, and leaves out the loading and the packing',
  async (name, id, line) => {
    const report = await reportIn(id, ROLES_MISTAKES[id.slice(0, 2)]?.[name]);
    expect(report).toMatch(line);
    expect(report).not.toMatch(/\((load|pack|durable|dump)\)/);
  },
);

it.each([
  [
    'a field that is not loaded',
    '2B.10',
    replica('    this.delivered = state.lastApplied;\n', ''),
    /\(load\), where #\d+ loaded its state without lastApplied/,
  ],
  ['an empty method', '2B.10', log('    this.#items.push(entry);\n', ''), /log\.ts:\d+ \(add\)/],
  [
    'the two calls whose order is wrong',
    '2C.23',
    roles(
      '      self.save();\n      self.armElection();\n',
      "      self.post(request.from, { type: 'RequestVoteResponse', voteGranted });\n      self.save();\n",
    ),
    /\(vote\), where #\d+ made its RequestVoteResponse, and at roles\.ts:\d+ \(vote\), where it emitted the persist/,
  ],
])('names %s', async (_, id, edit, line) => {
  expect(await reportIn(id, [edit])).toMatch(line);
});

it('follows a field that is packed beside a spread of the old state', async () => {
  const edits = [
    replica(
      '    return { state, effects: this.outbox };',
      '    return { state: this.withCommit(state), effects: this.outbox };\n  }\n\n' +
        '  withCommit(state: ServerState): ServerState {\n    return { ...state, commitIndex: this.committed };',
    ),
    replica('      commitIndex: this.committed,\n', ''),
    ...(ROLES_MISTAKES['2B']?.['commit-can-fall'] ?? []),
  ];
  expect(await reportIn('2B.10', edits)).toMatch(/Look at replica\.ts:\d+ \(commitUpTo\)/);
});

it('follows a method that is called on a new object', async () => {
  const edits = [
    editsOf('raft.ts')('({ mode }) => mode.timeout()', '(one) => new Follower(one).timeout()'),
    editsOf('raft.ts')('import type { Mode }', 'import { Follower, type Mode }'),
    ...(ROLES_MISTAKES['2A']?.['quorum-is-half'] ?? []),
  ];
  expect(await reportIn('2A.19', edits)).toMatch(/\(quorum\)/);
});

it('takes the defaults of a constructor for loading, and not for a change', async () => {
  const report = await reportIn('2A.16', ROLES_MISTAKES['2A']?.['denied-vote-counts'] ?? []);
  expect(report).toContain('(voteReply)');
  expect(report).not.toContain('(constructor)');
});
