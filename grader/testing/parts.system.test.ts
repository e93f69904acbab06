/** The parts of `.ci/run --all` together have every step, and every case of the exam. */
import { cpSync, mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { execa } from 'execa';
import ts from 'typescript';
import { expect, it } from 'vitest';
import { filesOf } from '../publish/handout/files.ts';
import { casesIn } from './exam.test-helper.ts';

const workflow = readFileSync('.github/workflows/test.yml', 'utf8');
const [, count] = /run: \.ci\/run --all \$\{\{ matrix\.part \}\}\/(\d+)/.exec(workflow) ?? [];
const [, numbers = ''] = /'schedule' && '\[(.*?)\]'/.exec(workflow) ?? [];
const PARTS = numbers.split(',').map((number) => `${number}/${count}`);
const SHARDS = PARTS.slice(1);

const STUBS = [
  ...['npm', 'node', 'java', 'bwrap', 'chromium-headless-shell', 'parallel', 'cvc5'].map(
    (name) => `bin/${name}`,
  ),
  ...['go', 'nodes', 'slurm', 'workflows'].map((name) => `.ci/${name}`),
  ...['raft-lab', 'tsc'].map((name) => `node_modules/.bin/${name}`),
];

/** Runs a copy of the script, whose commands do nothing. */
async function run(...args: string[]) {
  const folder = mkdtempSync(join(tmpdir(), 'raft-parts-'));
  for (const path of STUBS.map((stub) => join(folder, stub))) {
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, '#!/bin/sh\n', { mode: 0o755 });
  }
  cpSync('.ci/run', join(folder, '.ci/run'));
  const env = { PATH: `${folder}/bin:${process.env['PATH']}`, TLA2TOOLS_JAR: 'tla2tools.jar' };
  const options = { cwd: folder, env, reject: false };
  const { stdout, exitCode } = await execa('bash', ['.ci/run', ...args], options);
  return {
    exitCode,
    steps: [...(stdout.match(/(?<=^=== )(?!npm ci|node \.ci\/tools).*/gm) ?? [])],
  };
}

it('the weekly jobs have each step of --all once, and the exam in shards', async () => {
  const { steps: whole } = await run('--all');
  const parts = await Promise.all(PARTS.map((part) => run('--all', part)));
  expect(whole).toEqual(expect.arrayContaining(['npm run exam', 'npm test', '.ci/nodes']));
  expect(parts.map(({ steps }) => steps)).toEqual([
    whole.filter((step) => step !== 'npm run exam'),
    ...SHARDS.map((shard) => [`npm run exam -- --shard ${shard}`]),
  ]);
});

it.each(['--all 9/8', '--all 0/0', '--all 3', '--all 1/8 2/8', '3/8'])(
  'refuses %s',
  async (args) => {
    expect(await run(...args.split(' '))).toEqual({ exitCode: 2, steps: [] });
  },
);

it('each case of a catalogue is in exactly one of these shards', () => {
  for (let length = 0; length < 50; length++) {
    const cases = Array.from({ length }, (_, at) => at);
    expect(SHARDS.flatMap((shard) => casesIn(shard, cases)).sort((a, b) => a - b)).toEqual(cases);
  }
});

/** Counts the choices of cases inside a suite or a loop that runs in only one shard. */
function countNested(text: string): number {
  const imported = /import \{(.*)\} from .*exam\.test-helper/.exec(text)?.[1]?.match(/\w+/g);
  const count = (node: ts.Node): number =>
    Number(ts.isIdentifier(node) && ts.isCallExpression(node.parent) && isChoice(node.text)) +
    sumOver(node, count);
  const isChoice = (name: string) =>
    ['shard', 'describeSlow'].includes(name) && imported?.includes(name) === true;
  const visit = (node: ts.Node): number => {
    const hasHead = ts.isCallExpression(node) || ts.isForOfStatement(node);
    return hasHead && count(node.expression) > 0 ? count(node) - 1 : sumOver(node, visit);
  };
  return visit(ts.createSourceFile('exam.ts', text, ts.ScriptTarget.Latest, true));
}

function sumOver(node: ts.Node, measure: (child: ts.Node) => number): number {
  return node.getChildren().reduce((sum, child) => sum + measure(child), 0);
}

it.each([
  "describeSlow('a', () => it.each(shard(b))('c', play))",
  "describe.each(shard(a))('b', () => describeSlow('c', suite))",
  'for (const a of shard(b)) shard(c)',
])('finds the cases that would be in no shard: %s', (code) => {
  expect(countNested(`import { describeSlow, shard } from './exam.test-helper.ts';\n${code}`)).toBe(
    1,
  );
});

it.each(['grader', 'labs'])('no catalogue of %s is divided twice', async (folder) => {
  const paths = (await filesOf(folder)).filter((path) => path.endsWith('.exam.test.ts'));
  expect(paths).not.toEqual([]);
  expect(paths.filter((path) => countNested(readFileSync(join(folder, path), 'utf8')))).toEqual([]);
});
