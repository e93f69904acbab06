/** Follows "Add a lab" in the guide for contributors, with the example that it prints. */
import { copyFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { shard } from '../testing/exam.test-helper.ts';
import { copyOfKit } from '../testing/kit-copy.test-helper.ts';

const guide = readFileSync('docs/contributors/contributing.md', 'utf8');

it.each(shard(['9Z']))('the example lab %s is played, and its steps are valid', async (id) => {
  const { kit, raftLab } = copyOfKit();
  const [, example = ''] = /## Add a lab\n.*?```ts\n(.*?)```/s.exec(guide) ?? [];
  mkdirSync(join(kit, 'labs', id));
  writeFileSync(join(kit, 'labs', id, 'lab.ts'), example);
  const list = readFileSync(join(kit, 'labs/index.ts'), 'utf8').replace(/\];/, ', added];');
  writeFileSync(
    join(kit, 'labs/index.ts'),
    `import { lab as added } from './${id}/lab.ts';\n${list}`,
  );

  expect(await raftLab(`grade reference --lab ${id}`)).toMatch(/100 of 100 points.*exit code 0/s);
  expect(await raftLab(`lab ${id}`)).toMatch(/step, 1 of 2.*exit code 1/s);
  // The other tests of this file are about the handout, which the guide leaves to the reader.
  writeFileSync(join(kit, 'labs', id, 'README.md'), '');
  copyFileSync('vitest.config.ts', join(kit, 'vitest.config.ts'));
  const tests = `run lab-pages -t ${id}.*(exactly.one.step|one.to.ten)`;
  expect(await raftLab(tests, 'node_modules/vitest/vitest.mjs')).toMatch(/2 passed.*exit code 0/s);
});
