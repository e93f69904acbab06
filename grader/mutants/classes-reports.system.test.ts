/** The lines that reports name in code that unpacks and packs its state in every event. */
import { expect, it } from 'vitest';
import { labs } from '../../labs/index.ts';
import { labWith, scenarioIn } from '../run/lab.ts';
import { bundle, type Edit } from '../sandbox/compile/bundle.ts';
import { load } from '../sandbox/load/load.ts';
import { CLASSES_MISTAKES, classesRaft } from './classes.test-helper.ts';
import { editsOf } from './mutant.ts';
import { firstReportIn } from './reports/census.test-helper.ts';

const folder = await classesRaft();

async function reportIn(id: string, edits: readonly Edit[] = []): Promise<string> {
  const subject = load(await bundle(folder, { edits, isQuoted: true }));
  const report = firstReportIn(labWith(labs, id), [scenarioIn(labs, id)], subject);
  return report?.rows.join('\n') ?? expect.fail(`${id} passes`);
}

it.each([
  ['flag-not-set', '2C.23'],
  ['cut-off-by-one', '2B.11'],
])('does not blame the packing for %s', async (mistake, id) => {
  const report = await reportIn(id, CLASSES_MISTAKES[id.slice(0, 2)]?.[mistake]);
  expect(report).not.toMatch(/toStep|toArray|fromState/);
});

it.each([
  ['throws', '[...this.votes]', 'this.isLeader ? this.nobody.votes : [...this.votes]', 69],
  ['sets each timer of a short run', 'MIN_MS + jitter', 'MIN_MS * (1 - 2 * this.currentTerm)', 112],
  ['packs an invalid value', '[...this.votes]', 'this.isLeader ? this.votes : [...this.votes]', 69],
])('names a line that %s', async (_, right, wrong, line) => {
  expect(await reportIn('2A.1', [editsOf('node.ts')(right, wrong)])).toContain(`node.ts:${line}`);
});
