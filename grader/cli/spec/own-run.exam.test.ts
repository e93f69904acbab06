/** A verdict is about the user's own Raft: its choices, its steps and its lines. */
import { expect, it } from 'vitest';
import { BEYOND_RAFT } from '../../formal/conformance/shrink/shorter-walk.ts';
import { specStates } from '../../formal/conformance/spec-state.ts';
import { checkModel } from '../../formal/tla/check/check.ts';
import { loadJob } from '../../formal/tla/tlc/embedded.ts';
import { modelJob, modelNames, withoutGoals } from '../../formal/tla/tlc/models.ts';
import { describeSlow, LONG_MS, shard } from '../../testing/exam.test-helper.ts';
import { copyWith, type IdeaEdit, idea, jar } from './ideas.test-helper.ts';
import { foreignLine } from './own-run.ts';
import { byState } from './printed-run.ts';

const UNSAFE = 'this Raft is unsafe';
const checkers = jar === '' ? [[]] : [[], ['tlc']];

/** Leaves only Figure 3 in a model. */
const figure3 = (model: string): IdeaEdit => [
  `${model}.cfg`,
  /^INVARIANTS.*/ms,
  'INVARIANTS ElectionSafety LogMatching LeaderCompleteness StateMachineSafety\n',
];

const models = shard(await modelNames('spec'), ['MCChunks']);

it.for(models)('the kit confirms a walk of %s', async (name) => {
  const job = withoutGoals(await modelJob('spec', name));
  const model = await loadJob('spec', job);
  let checked = 0;
  const at = { file: name, line: 1, column: 1 };
  const invariants = [{ name: 'EndsTheWalk', at, holds: () => ++checked < 100, reason: () => '' }];
  const walks = { seed: 1, behaviours: 100, depth: 100 };
  const short = { ...model, invariants, steps: [], skipped: BEYOND_RAFT };
  const { outcome, variables } = checkModel(short, { walks });
  const states = specStates('trace' in outcome ? outcome.trace : expect.fail(), variables);
  expect(
    await foreignLine('spec', { job, modules: model.modules, states }, byState),
  ).toBeUndefined();
});

describeSlow('a search', () => {
  it('takes only the choices that are left', { timeout: LONG_MS }, async () => {
    expect(await copyWith(idea('noop-first')).verdict('MCFigure8')).not.toContain(UNSAFE);
    expect(await copyWith(idea('any-term')).verdict('MCFigure8')).toContain(UNSAFE);
  });

  it.for([
    ['skips-snapshots', 'MCSnapshotOverConflict'],
    ['restart-commits', 'MCAnotherEntry'],
  ] as const)('takes the option that %s adds', async ([name, model]) => {
    const { spec } = copyWith(idea(name));
    for (const checker of checkers)
      expect((await spec(...checker, model)).text).toContain('does not hold');
  });

  it('sends other requests if those of the paper are forbidden', async () => {
    const oneEntry: IdeaEdit = ['Raft.tla', 'p[1] <= p[2]}', 'p[2] - p[1] \\in {0, 1}}'];
    const checks: IdeaEdit = ['MCTwoSnapshots.cfg', /$/, 'PROPERTY OnlyOneEntry\n'];
    const property =
      'OnlyOneEntry == [][\\A m \\in MessagesOf("AppendEntriesRequest") : Len(m.entries) <= 1]_vars\n====';
    const { spec } = copyWith(oneEntry, checks, ['MCTwoSnapshots.tla', /^=+$/m, property]);
    const { code, text } = await spec('MCTwoSnapshots');
    expect(code, text).toBe(0);
  });

  const sendsOnly = (condition: string): IdeaEdit => {
    const all = 'SUBSET ReplicationMessages(i, s)';
    return ['Raft.tla', all, `{x \\in ${all} : ${condition}}`];
  };

  it.for(['MCSnapshotOverConflict', 'MCTwoSnapshots', 'MCTwoSnapshots --coverage'])(
    'of %s does not list the sets of requests to filter them',
    async (model) => {
      const { code, text } = await copyWith(sendsOnly('Cardinality(x) <= 1')).spec(
        ...model.split(' '),
      );
      expect(code, text).toBe(0);
    },
  );

  it('does not list them if each send is a broadcast', { timeout: LONG_MS }, async () => {
    const { spec } = copyWith(sendsOnly('x = {} \\/ {m.to : m \\in x} = Server \\ {i}'));
    const { code, text } = await spec(
      'MCWide',
      '--seed',
      '1',
      '--behaviours',
      '60',
      '--depth',
      '200',
    );
    expect(code, text).toBe(0);
  });

  it("leaves common names to the user's definitions", async () => {
    const names = ['allowed', 'wanted', 'some', 'singles', 'choices', 'usual', 'known'];
    const definitions = names.map((name) => `${name} == 1\n`).join('');
    const { spec } = copyWith(['Raft.tla', /^Next ==/m, `${definitions}Next ==`]);
    const { code, text } = await spec('MCTwoSnapshots');
    expect(code, text).toBe(0);
  });

  it('names an edit that the slow disk does not use', async () => {
    expect(await copyWith(idea('resume')).verdict('MCDiskAlone')).toContain(
      'Your edit of Restart is not searched in full: RaftDisk.tla has its own rule',
    );
  });
});

describeSlow('a counterexample', () => {
  it.for(checkers)('with a forbidden choice gives no verdict: checker %$', async (checker) => {
    const withoutNoop: IdeaEdit = [
      'MCRaft.tla',
      /^MCFirstEntries.*/m,
      'MCFirstEntries(term) == {<<>>}',
    ];
    const { spec } = copyWith(idea('noop-first'), withoutNoop, figure3('MCFigure8'));
    const { text } = await spec(...checker, 'MCFigure8');
    expect(text).toMatch(
      /LeaderCompleteness does not hold.*is a step of MCFigure8 that Raft.tla lacks/s,
    );
    // The first step that Raft.tla lacks is the first election without a no-op.
    const [, elected] = /^ *#(\d+) .*\n.*candidate → leader/m.exec(text) ?? [];
    expect(text).toContain(`Step #${elected} of this run is`);
    expect(text).not.toContain(UNSAFE);
  });

  const ALONE = 'Cardinality(supporters \\cap servers) > 0';
  const minority: IdeaEdit = ['Raft.tla', /2 \* Cardinality\(supporters.*/, ALONE];
  const anyVote: IdeaEdit = ['Raft.tla', /^LogUpToDate.*\n.*\n.*/m, 'LogUpToDate(s, m) == TRUE'];

  it.for([
    ['MCThreeCandidates', anyVote],
    ['MCSteady', minority],
    ['MCDiskRivals', anyVote],
    ['MCJointRivals', ['RaftJoint.tla', /^JointElects.*/m, 'JointElects(supporters, s) == TRUE']],
  ] as const)('of %s counts', async ([model, edit]) => {
    const { spec } = copyWith(edit, figure3(model), [`${model}.cfg`, /$/, 'CONSTANT Goals = {}\n']);
    for (const checker of checkers) expect((await spec(...checker, model)).text).toContain(UNSAFE);
  });

  it.for(checkers)('of the disk names the edit that it may break: checker %$', async (checker) => {
    const keepsCommit: IdeaEdit = [
      'Raft.tla',
      /^RestartIndexes.*/m,
      'RestartIndexes(s, reached) == {Min({reached, LastIndex(s)})}',
    ];
    const { spec } = copyWith(anyVote, keepsCommit, figure3('MCDiskRivals'));
    expect((await spec(...checker, 'MCDiskRivals')).text).toMatch(
      /RaftDisk.tla has its own rule.*\n.*your edit of RestartIndexes forbids\.\n.*this Raft is unsafe/,
    );
  });

  it.skipIf(jar === '')('of TLC is not confirmed if the kit cannot load the model', async () => {
    const forTlc: IdeaEdit = [
      'MCFigure8.cfg',
      /$/,
      'CONSTANT MayDisregard <- [Raft]MCMayDisregard\n',
    ];
    const { text } = await copyWith(idea('any-term'), figure3('MCFigure8'), forTlc).spec(
      'tlc',
      'MCFigure8',
    );
    expect(text).toMatch(/does not hold.*cannot confirm that your Raft allows this run/s);
    expect(text).not.toContain(UNSAFE);
  });

  it('of MCThreeCandidates does not count if the network loses nothing', async () => {
    const reliable: IdeaEdit = ['Raft.tla', '    \\/ \\E m \\in messages : Lose(m)\n', ''];
    const { spec } = copyWith(anyVote, reliable, figure3('MCThreeCandidates'));
    expect((await spec('MCThreeCandidates')).text).toContain('that Raft.tla lacks');
  });

  it('from a made-up state shows the added variable', async () => {
    expect((await copyWith(idea('first-index')).spec('MCRules')).text).toMatch(
      /inherited.*may be unreachable.*InitAddedVariables.*IsChosen/s,
    );
  });
});

describeSlow('an error', () => {
  const WALKS = ['MCWide', '--seed', '1', '--behaviours', '60', '--depth', '200'];

  it('names the model if only the model makes the message', async () => {
    expect((await copyWith(idea('nack-match')).spec(...WALKS)).text).toContain(
      'a step of MCWide that Raft.tla lacks',
    );
  });

  it("blames the user's line if Next meets it", async () => {
    const { text } = await copyWith(['Raft.tla', '/\\ m.voteGranted', '/\\ m.granted']).spec(
      ...WALKS,
    );
    expect(text).toContain('Error: Raft.tla, line');
    expect(text).not.toContain('lacks');
  });

  it.for(checkers)(
    'in an action names the model only if Next lacks it: checker %$',
    async (checker) => {
      const slip: IdeaEdit = [
        'Raft.tla',
        'CommandEntry(before.currentTerm, v)',
        'CommandEntry(before.term, v)',
      ];
      const unused: IdeaEdit = ['Raft.tla', /^.*v \\in Value : ClientRequest.*\n/m, ''];
      const textOf = async (...edits: IdeaEdit[]): Promise<string> =>
        (await copyWith(...edits).spec(...checker, 'MCTwoSnapshots')).text;
      expect(await textOf(slip, unused)).toContain(
        'The error is in a step of MCTwoSnapshots that Raft.tla lacks',
      );
      expect(await textOf(slip)).not.toContain('lacks');
    },
  );

  it("names the user's line for a name that a model has, too", async () => {
    expect((await copyWith(idea('step-down')).spec(...WALKS)).text).toMatch(
      /StepDown already has a meaning here, from Raft.tla, line \d+/,
    );
  });
});
