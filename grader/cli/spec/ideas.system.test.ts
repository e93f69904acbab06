/** The page "Try an idea", and what `spec` says about a changed specification. */
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { describe, expect, it } from 'vitest';
import { raftLab } from '../../testing/run.test-helper.ts';

const page = readFileSync('spec/ideas.md', 'utf8');
const [module = '', config = '', safe = '', unsafe = '', copies = ''] = [
  ...page.matchAll(/```text\n(.*?)```/gs),
].map(([, text]) => text);
const COMMITTABLE = /^Committable\(i, s\) ==\n(?: .*\n)*/m;
const jar = process.env['TLA2TOOLS_JAR'] ?? '';

type Edit = readonly [file: string, old: string | RegExp, text: string];

/** Returns a folder with `mine`, a copy of `spec/` with the page's model and these edits. */
function copyWith(...edits: readonly Edit[]) {
  const folder = mkdtempSync(join(tmpdir(), 'raft-idea-'));
  const mine = join(folder, 'mine');
  cpSync('spec', mine, { recursive: true });
  writeFileSync(join(mine, 'Idea.tla'), module);
  writeFileSync(join(mine, 'Idea.cfg'), config);
  for (const [file, old, text] of edits) {
    const before = readFileSync(join(mine, file), 'utf8');
    const after = before.replace(old, () => text);
    expect(after).not.toBe(before);
    writeFileSync(join(mine, file), after);
  }
  return {
    /** The default check, with only these models. */
    async verdict(...models: string[]) {
      const others = readdirSync(mine).filter(
        (file) => file.endsWith('.cfg') && !models.includes(file.slice(0, -4)),
      );
      for (const file of others) rmSync(join(mine, file));
      const args = ['grader/cli/raft-lab.mjs', 'spec', '--folder', mine];
      return (await execa(process.execPath, args, { reject: false })).stdout;
    },
    async tlcLoop() {
      const loop = /^for model.*?^rm .*?$/ms.exec(page)?.[0].replace('tla2tools.jar', jar) ?? '';
      return (await execa('sh', ['-c', loop], { cwd: folder })).stdout;
    },
    spec: (...args: string[]) => raftLab('spec', ...args, '--folder', mine),
    async tlc() {
      const words = /^java (.*)/m.exec(page)?.[1]?.replace('tla2tools.jar', jar).split(' ') ?? [];
      const args = [`-Djava.io.tmpdir=${folder}`, ...words];
      return (await execa('java', args, { cwd: folder, reject: false })).stdout;
    },
  };
}

const SAFE: Edit = ['Raft.tla', COMMITTABLE, safe];
const UNSAFE: readonly Edit[] = [
  ['Raft.tla', COMMITTABLE, unsafe],
  ['Idea.cfg', /$/, copies],
];
const HELPER: Edit = [
  'Idea.cfg',
  /$/,
  'PROPERTY LeaderCommitsItsTerm\nINVARIANT CommittedIsOnQuorum\n',
];

describe('the page', () => {
  it('has a safe idea, which breaks only a helper', async () => {
    const { code, text } = await copyWith(SAFE, HELPER).spec('Idea');
    expect(text).toContain('LeaderCommitsItsTerm is a helper');
    expect(text).toContain('no verdict. For that of all searches: npx raft-lab spec --folder ');
    expect(code).toBe(1);
  });

  it('has an unsafe idea, whose parameter needs one line', async () => {
    const { text } = await copyWith(...UNSAFE).spec('Idea');
    expect(text).toContain('LeaderCompleteness is a property of Figure 3');
    expect((await copyWith(...UNSAFE, HELPER).spec('Idea')).text).toMatch(
      /CommittedIsOnQuorum is a helper.*\nFigure 3: this Raft is unsafe.*LeaderCompleteness/s,
    );
    expect((await copyWith(...UNSAFE).spec('MCFigure8')).code).toBe(0);
  });

  it('calls a Raft without the rule of Figure 8 unsafe, but not the safe idea', async () => {
    const anyTerm: Edit = ['Raft.tla', ' /\\ OfOwnTerm(s, n)}', '}'];
    expect(await copyWith(anyTerm).verdict('MCRules', 'MCFigure8')).toMatch(
      /FAIL {2}MCRules.*Figure 3: this Raft is unsafe\. .* in MCFigure8\.$/s,
    );
    expect(await copyWith(SAFE).verdict('MCRules', 'MCFigure8')).toMatch(
      /Figure 3: no violation found in all states of 1 small model.*spec prove --folder /s,
    );
    if (jar !== '') expect(await copyWith(anyTerm).tlcLoop()).toMatch(/Invariant \w+ is violated/);
  });

  it('has the same verdicts with TLC', async () => {
    if (jar === '') return console.log('NOT CHECKED: the page with TLC (no TLA2TOOLS_JAR).');
    expect(await copyWith(SAFE).tlc()).toContain('No error has been found');
    expect(await copyWith(...UNSAFE).tlc()).toContain('Invariant LeaderCompleteness is violated');
    expect((await copyWith(...UNSAFE, HELPER).spec('tlc', 'Idea')).text).toMatch(
      /is a helper.*\nTo check Figure 3 alone: npx raft-lab spec Idea --folder /,
    );
  });
});

const WALKS = ['--behaviours', '20', '--depth', '200'];

describe('a check of the models finds', () => {
  it('a replacement that lets a candidate send', async () => {
    const copy = copyWith(['MCRaft.tla', 's.role # Leader \\/ s # State(i)', 's # State(i)']);
    expect((await copy.spec('MCDiskWide', ...WALKS)).text).toContain(
      'ChoicesOnlyNarrow is a check of the model',
    );
  });

  const guard = 'IN  IF FromOldLeader(s, m)';
  const DEAF: Edit = ['Raft.tla', guard, guard.replace('IF', 's.commitIndex = 0 /\\ IF')];

  it.each(['MCDuties', 'MCSteadyWide', 'MCJointWide', 'MCDiskWide'])(
    'a guard that keeps a request out, in %s',
    async (model) => {
      expect((await copyWith(DEAF).spec(model, ...WALKS)).text).toContain(
        'RequestsCanBeHandled is a duty',
      );
    },
  );

  it('a guard that keeps a chunk out', async () => {
    const copy = copyWith(['RaftChunks.tla', guard, guard.replace('IF', 'm.offset = 0 /\\ IF')]);
    expect((await copy.spec('MCChunks')).text).toContain('ChunksCanBeHandled is a duty');
  });

  it('a stuck run that fairness excludes', async () => {
    const copy = copyWith(DEAF);
    expect((await copy.spec('MCFollows')).text).toContain('FairnessHidesNothing does not hold');
    if (jar !== '') expect((await copy.spec('tlc', 'MCFollows')).text).toContain('can get stuck');
  });
});

it('a voter that compares with its stored log loses an entry', async () => {
  const rule = 'StoredUpToDate(s, m) == m.lastLogIndex >= LastIndex(stored[m.to])\n====';
  const copy = copyWith(
    ['MCDiskRivals.tla', /^=+$/m, rule],
    ['MCDiskRivals.cfg', /$/, 'CONSTANT LogUpToDate <- StoredUpToDate\n'],
  );
  expect((await copy.spec('MCDiskRivals')).text).toContain('LeaderCompleteness does not hold');
});

it('OneLeaderEver is called proved, and not liveness', async () => {
  const copy = copyWith(['MCTour.cfg', /$/, 'PROPERTY OneLeaderEver\n']);
  for (const command of jar === '' ? [[]] : [[], ['tlc']]) {
    const { code, text } = await copy.spec(...command, 'MCTour');
    expect(text).toContain('OneLeaderEver is proved');
    expect(text).not.toContain('liveness');
    expect(code).toBe(0);
  }
});

it('Figure 3 is checked alone, however the configuration is written', async () => {
  const lists = 'INVARIANT CommittedIsOnQuorum  CONSTANT Copies = 1\n(*\nPROPERTY TypeOK\n*)\n';
  const copy = copyWith(['Raft.tla', COMMITTABLE, unsafe], ['Idea.cfg', /$/, lists]);
  expect((await copy.spec('Idea')).text).toContain('Figure 3: this Raft is unsafe');
});

it('a new action that breaks a helper gets a verdict on Figure 3', async () => {
  const forgets = '    \\/ \\E i \\in Server : Step(i, [State(i) EXCEPT !.votedFor = Nil], {})\n';
  const copy = copyWith(['Raft.tla', /^Next ==\n/m, `Next ==\n${forgets}`]);
  const { text } = await copy.spec('MCWide', '--behaviours', '2');
  expect(text).toMatch(/is a helper.*\nFigure 3: this (Raft is unsafe|model alone)/s);
});

it('a rule of the made-up states is a helper', async () => {
  const { text } = await copyWith(SAFE).spec('MCRules');
  expect(text).toMatch(/is a helper.*\n.*For that of all searches: npx raft-lab spec --folder/);
});
