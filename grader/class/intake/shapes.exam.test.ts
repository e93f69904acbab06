import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { buildPrograms } from '../../grade/build.ts';
import { unplayable } from '../../grade/formats/test-result.ts';
import { shard } from '../../testing/exam.test-helper.ts';
import { ResultsDirectory, type StoredSubmission } from '../directory.ts';
import { gradeClass } from '../grade-class.ts';
import { gradingOf, newFolder } from '../samples.test-helper.ts';
import { type Files, shapes, sourcesIn, under } from './shapes.test-helper.ts';

const raft = sourcesIn('reference');

function write(folder: string, files: Files): void {
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), content);
  }
}

const tried = shard(shapes);
const stored = new Map<string, StoredSubmission>();
beforeAll(async () => {
  const folder = newFolder();
  for (const { name, handIn } of tried) write(folder, under(name, await handIn(raft)));
  const out = join(newFolder(), 'results');
  const programs = await buildPrograms();
  await gradeClass(gradingOf({ folder, out, programs }));
  for (const one of await (await ResultsDirectory.open(out)).readAll()) stored.set(one.id, one);
});

it.each(tried)('$name: $deserves', ({ name, deserves }) => {
  const { results } = stored.get(name) ?? {};
  const problem = results === undefined ? 'not graded' : unplayable(results);
  if (deserves === 'all points') expect([problem, results?.earned]).toEqual([null, 7]);
  else expect(problem).toMatch(deserves);
});
