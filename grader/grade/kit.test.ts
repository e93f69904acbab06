import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { buildFile } from '../grade/build.ts';
import { kitLine, SOURCES, thisKit } from './kit.ts';
import { sourceFiles } from './source-hash.ts';

const ROOT = fileURLToPath(new URL('../../', import.meta.url));

it('the hash of the kit covers all code of a worker, except reports and packages', async () => {
  const { inputs } = await buildFile('grader/cli/worker.ts');
  const hashed = await sourceFiles(SOURCES);
  const outside = inputs
    .map((file) => file.replace(/ with \{.*/, ''))
    .filter(
      (file) => !hashed.includes(file) && !/^(grader\/(report|explore)|node_modules)\//.test(file),
    );
  expect(outside).toEqual(['grader/index.ts', 'grader/cli/worker.ts']);
});

it('docs/changes.md begins with this version, and the last line of a grading names it', async () => {
  const kit = await thisKit();
  const [, newest] = /^## (\S+)$/m.exec(readFileSync(join(ROOT, 'docs/changes.md'), 'utf8')) ?? [];
  expect(newest).toBe(kit.version);
  expect(kitLine(kit)).toBe(`Version of the kit: ${newest} (${kit.hash.slice(0, 8)})`);
});
