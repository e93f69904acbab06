/** The points and the first reports of wrong Rafts in Go, beside those of their twins in TypeScript. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { ROOT } from '../../grade/root.ts';
import type { Edit } from '../../grade/sandbox/bundle.ts';
import type { Grade } from '../../run/points.ts';
import { shard } from '../../testing/exam.test-helper.ts';
import { GO_SOLUTION, goCopy } from '../../testing/go.test-helper.ts';
import { raftLab } from '../../testing/run.test-helper.ts';
import { editsOf } from '../mutant.ts';
import { mutants } from '../mutants.ts';
import { goSlips, goTwins } from './twins.test-helper.ts';

const REFERENCE = join(ROOT, 'reference');
const twins = mutants.filter(({ id }) => id in goTwins);

interface Graded {
  readonly points: number | undefined;
  /** The first report, in one line. */
  readonly report: string;
  /** The lines of all changed declarations, such as `log.go:17`. */
  readonly changed: readonly string[];
}

async function graded(original: string, edits: readonly Edit[], choice: string): Promise<Graded> {
  const folder = goCopy(edits, original);
  const json = join(folder, 'grade.json');
  const { text } = await raftLab('grade', folder, choice, '--seeds=1', '--jobs=1', '--json', json);
  const grade: Grade = JSON.parse(readFileSync(json, 'utf8'));
  const changed = edits.flatMap(({ file }) => {
    const [before = '', after = ''] = [original, folder].map((one) =>
      readFileSync(join(one, file), 'utf8'),
    );
    return [...after.matchAll(/^(?:export )?(?:func|function|type) .*?^}$/gms)].flatMap(
      ({ 0: code, index }) => {
        const first = after.slice(0, index).split('\n').length;
        return before.includes(code)
          ? []
          : code.split('\n').map((_, at) => `${file}:${first + at}`);
      },
    );
  });
  const [report = ''] = /Verdict: .*?(?=Play it again|$)/.exec(text.replace(/\s+/g, ' ')) ?? [];
  return { points: grade.labs[0]?.earned, report, changed };
}

function namesChange({ report, changed }: Graded): boolean {
  return [...report.matchAll(/([\w-]+\.(?:go|ts)):([\d,-]+)/g)].some(([, file, lines = '']) =>
    lines.split(/\D/).some((line) => changed.includes(`${file}:${line}`)),
  );
}

it.each(shard(twins))('$id has the points of its twin, and a line', async ({ id, lab, edits }) => {
  const go = await graded(GO_SOLUTION, goTwins[id] ?? [], `--lab=${lab}`);
  const typescript = await graded(REFERENCE, edits, `--lab=${lab}`);
  expect.soft(go.points).toBeLessThan(100);
  expect.soft(go.points).toBe(typescript.points);
  expect.soft(namesChange(go), 'Go').toBe(true);
  expect.soft(namesChange(typescript), 'TypeScript').toBe(true);
});

it.each(shard(['a loop that never ends without peers']))('%s costs the same points', async () => {
  const [term, candidate] = ['s.CurrentTerm++', 'if (!mayStart)'];
  const inGo = editsOf('election.go')(term, `for n := len(s.peers()); n < 2; n *= 2 {}\n${term}`);
  const inTypeScript = editsOf('election.ts')(
    candidate,
    `for (let n = env.servers.length - 1; n < 2; n *= 2);\n${candidate}`,
  );
  const go = await graded(GO_SOLUTION, [inGo], '--lab=2A');
  expect(go.report).toMatch(/^Verdict: endless loop/);
  expect(go.points).toBe((await graded(REFERENCE, [inTypeScript], '--lab=2A')).points);
});

it.each(shard(Object.entries(goSlips)))('the report of %s names its line', async (_, slip) => {
  const { report, changed } = await graded(GO_SOLUTION, slip.edits, `--scenario=${slip.scenario}`);
  expect(changed).not.toEqual([]);
  expect(report).toMatch(new RegExp(slip.report.replace('@', `(${changed.join('|')})\\b`)));
});
