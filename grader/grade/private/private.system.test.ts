import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { labs } from '../../../labs/index.ts';
import { allLabs } from '../../../labs/optional.ts';
import * as library from '../../../labs/scenario-api.ts';
import { ResultsDirectory } from '../../class/directory.ts';
import { gradeClass } from '../../class/grade-class.ts';
import { merge } from '../../class/merge.ts';
import { folderOf, gradingOf, newFolder, writeMutant } from '../../class/samples.test-helper.ts';
import { judged } from '../../formal/conformance/judged-scenario.ts';
import type { Lab } from '../../run/lab.ts';
import { play } from '../../run/play.ts';
import { PrivateScenarioError } from '../../run/private-script.ts';
import { bundle } from '../../sandbox/compile/bundle.ts';
import type { SandboxLevel } from '../../sandbox/launch/level.ts';
import { load } from '../../sandbox/load/load.ts';
import { buildPrograms } from '../build.ts';
import { readerOf } from '../bundle-task.ts';
import { Pool } from '../pool.ts';
import { Session } from '../session.ts';
import { verifyPass } from '../verify-pass.ts';
import { compilePrivate, portableModule } from './compile.ts';
import { privateHash, withScripts } from './load.ts';
import { FIELDS_LINE, folderWith, PRIVATE_WORDS, privateFile } from './private.test-helper.ts';

const REFERENCE = folderOf('reference');

/** Lab 2A with only the scenarios of the files. */
async function labWith(...contents: readonly (string | Uint8Array)[]): Promise<Lab> {
  const paths = contents.map((content) => join(folderWith({ 'mine.ts': content }), 'mine.ts'));
  return labOf(paths);
}

async function labOf(paths: readonly string[]): Promise<Lab> {
  const scripts = await Promise.all(
    paths.map((path) => compilePrivate({ lab: '2A', path }, library)),
  );
  const [lab] = withScripts(labs, scripts, library);
  if (lab === undefined) throw new Error('there is no lab');
  return { ...lab, scenarios: lab.scenarios.filter(({ isPrivate }) => isPrivate) };
}

async function gradeOn(lab: Lab, sandbox: SandboxLevel = 'ses') {
  const programs = await buildPrograms();
  const options = { folder: REFERENCE, programs, sandbox, jobs: 1, seedChoice: { firstSeed: 1 } };
  const session = await Session.open({ ...options, labs: [lab] });
  return session.grade().finally(() => session.close());
}

describe('a file of private scenarios', () => {
  it.each(['cluster(3)', 'administered(3)'])(
    'of lab 2F plays the export `extended` in %s',
    async (setup) => {
      const text = privateFile(
        `setup: ${setup}, play: (world) => keepsLeading(world, aLeader(world))`,
        '2F.P1',
      );
      const path = join(
        folderWith({ 'mine.ts': text.replace('aLeader,', 'administered, aLeader, keepsLeading,') }),
        'mine.ts',
      );
      const script = await compilePrivate({ lab: '2F', path }, library);
      const lab =
        withScripts(allLabs, [script], library).find(({ id }) => id === '2F') ?? expect.fail();
      expect(await gradeOn({ ...lab, scenarios: lab.scenarios.slice(-1) })).toMatchObject({
        earned: 10,
      });
    },
  );

  it.each([
    ['a syntax error', privateFile('play( {'), /mine\.ts:10: /],
    [
      'a misspelled import',
      `import { clustr } from 'raft-lab-kit/scenario'; clustr();`,
      /mine\.ts:1: No matching export in "raft-lab-kit\/scenario" for import "clustr"/,
    ],
    ['an import of Node.js', `\nimport 'node:fs';`, /mine\.ts:2: a scenario cannot import node:fs/],
    ['a missing file', `import './other.ts';`, /mine\.ts:1: Could not resolve/],
    ['no scenarios', 'export default [];', /mine\.ts: the file has no scenarios/],
    ['an exception', `\n\nthrow new Error('oh');`, /mine\.ts:3: the file throws Error: oh/],
    ['an endless loop', '\nfor (;;);', /mine\.ts:2: the file has an endless loop/],
    [
      'an id of the kit',
      privateFile('', '2A.3'),
      /mine\.ts:7: the id "2A\.3" does not fit .* Use 2A\.P1/,
    ],
    ['an id of another lab', privateFile('', '2B.P1'), /mine\.ts:7: the id "2B\.P1" does not fit/],
    [
      'no points',
      privateFile('points: 0'),
      /mine\.ts:7: `points` of 2A\.P1 must be a number above 0/,
    ],
    [
      'an unknown milestone',
      privateFile(`sometimes: ['led']`),
      /`sometimes` of 2A\.P1 must be .* elected, /,
    ],
    ['a clock', privateFile('play() { Date.now(); }'), /mine\.ts:9: a scenario cannot use Date/],
    ['Math.random', privateFile('play() { Math.random(); }'), /mine\.ts:9: .* Math\.random/],
    ['an async play', privateFile('async play() {}'), /mine\.ts:9: a scenario cannot use async/],
  ])('with %s is refused with its place', async (_, text, message) => {
    const error = await labWith(text).catch((thrown: unknown) => thrown);
    expect(error).toBeInstanceOf(PrivateScenarioError);
    expect(`${error}`).toMatch(message);
  });

  it('cannot repeat the id of another file', async () => {
    await expect(labWith(privateFile(), privateFile())).rejects.toThrow(
      /mine\.ts:7: the id 2A\.P1 is already that of secret-name in .*mine\.ts/,
    );
  });

  it('has the same hash in any place, encoding and layout, and another after a change', async () => {
    const hashOf = async (content: string | Uint8Array) => privateHash([await labWith(content)]);
    const text = privateFile();
    const saved = [
      `// A comment.\n${text}`,
      `\uFEFF${text.replaceAll('\n', '\r\n')}`,
      Buffer.from(`\uFEFF${text}`, 'utf16le'),
    ];
    const hash = await hashOf(text);
    expect(await Promise.all(saved.map(hashOf))).toEqual([hash, hash, hash]);
    expect(await hashOf(text.replace('run(100)', 'run(200)'))).not.toBe(hash);
    expect(privateHash(labs)).toBeNull();
  });

  it('keeps its imports and its lines as a portable module', async () => {
    const folder = folderWith({
      'mine.ts': `import './other.ts';\n${privateFile()}`,
      'other.ts': `type T = 1;\n\nthrow new Error('oh');`,
    });
    const moved = folderWith({ '1.js': await portableModule(join(folder, 'mine.ts')) });
    await expect(labOf([join(moved, '1.js')])).rejects.toThrow(/other\.ts:3: the file throws/);
  });

  it('has fresh variables in each run', async () => {
    const lab = await labWith(
      privateFile(`play(world) { if (++calls > 1) world.wrong(RULE, ''); }`),
    );
    const subject = load(await bundle(REFERENCE));
    const runs = lab.scenarios.flatMap((scenario) =>
      [1, 2].map((seed) => play({ scenario, seed, subject, properties: [] }).verdict),
    );
    expect(runs).toEqual(['passed', 'passed']);
  });
});

describe('a private scenario', () => {
  it.each(['none', 'ses', 'process'] as const)('is graded at level %s', async (level) => {
    const { labs: [lab] = [] } = await gradeOn(await labWith(privateFile()), level);
    expect(lab?.scenarios).toMatchObject([{ id: '2A.P1', earned: 10, isPrivate: true }]);
  });

  it.each([
    ['throws', 'play(world) { world.nothing(); }', `${FIELDS_LINE}: .* throws TypeError`],
    ['misuses the world', `play(world) { world.state('nobody'); }`, `${FIELDS_LINE}: .* throws`],
    ['throws a text', `play() { throw 'oh'; }`, '7: .* throws Error: oh'],
    ['has no servers', 'setup: () => ({})', '7: .* throws TypeError'],
    ['has no rule', `play(world) { world.wrong('rule', ''); }`, '7: .* a rule must have'],
    [
      'never ends',
      'setup: cluster(3), play(world) { while (!world.leader()); }',
      `${FIELDS_LINE}: .* endless loop`,
    ],
  ])("that %s is the instructor's error", async (_, fields, message) => {
    const error = await gradeOn(await labWith(privateFile(fields))).catch((thrown) => thrown);
    expect(error).toBeInstanceOf(PrivateScenarioError);
    expect(`${error}`).toMatch(new RegExp(`mine\\.ts:${message}.*seed 1 on reference`, 's'));
  });

  it('has its passes verified by a reader', async () => {
    const lab = await labWith(privateFile());
    const [scenario] = lab.scenarios;
    if (scenario?.privateScript === undefined) throw new Error('there is no private scenario');
    const programs = await buildPrograms();
    const rafts = { bundle: await bundle(REFERENCE), beside: null, sandbox: 'process' } as const;
    const privateScripts = [scenario.privateScript];
    const pool = new Pool({ program: programs.worker, rafts, privateScripts, size: 1 });
    const reader = readerOf(REFERENCE, { programs, sandbox: 'process' });
    try {
      const job = { kind: 'play', scenario: '2A.P1', seed: 1, checkDeterminism: false } as const;
      const { result } = await pool.do(job);
      const verification = {
        ...judged(lab, scenario, () => null),
        specification: null,
        pool,
        reader,
      };
      expect((await verifyPass(result, verification)).verdict).toBe('passed');
      const forged = { ...result, events: result.events + 1 };
      expect((await verifyPass(forged, verification)).verdict).toBe('nondeterministic');
    } finally {
      pool.close();
      reader.close();
    }
  });

  it('is explained to the staff of a class, and never mixed with another version of itself', async () => {
    const [folder, top] = [newFolder(), newFolder()];
    writeMutant(folder, { id: 'twice', mutant: 'votes-for-everybody' });
    const [out, again] = [join(top, 'out'), join(top, 'again')];
    const usual = gradingOf({ folder, out, programs: await buildPrograms() });
    const first = { ...usual, labs: [await labWith(privateFile())], seedChoice: { firstSeed: 1 } };
    const changed = { ...first, traces: 0, labs: [await labWith(privateFile(''))] };
    await gradeClass(first);
    const stored = (name: string): string => join(out, 'submissions/twice', name);
    expect(readFileSync(stored('staff.txt'), 'utf8')).toMatch(/secret-story.*--scenario 2A\.P1/s);
    expect(readFileSync(stored('after.txt'), 'utf8')).toMatch(/secret-story(?!.*--scenario)/s);
    expect(readFileSync(stored('student.txt'), 'utf8')).not.toMatch(PRIVATE_WORDS);
    expect(existsSync(stored('pictures/2A.P1-seed-1.html'))).toBe(true);
    await expect(gradeClass({ ...changed, resume: true })).rejects.toThrow(/private scenarios/);

    const earlier = { from: await ResultsDirectory.open(out), only: 'latest' } as const;
    expect(await gradeClass({ ...changed, out: again, earlier })).toMatchObject({ graded: 1 });

    const shards = [first, changed].map((grading, at) => {
      return { ...grading, traces: 0, out: join(top, `${at}`), shard: { index: at + 1, of: 2 } };
    });
    for (const shard of shards) await gradeClass(shard);
    const merged = merge(
      shards.map((shard) => shard.out),
      join(top, 'merged'),
    );
    await expect(merged).rejects.toThrow(/same grading: private scenarios$/);
  });
});
