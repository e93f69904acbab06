/** The installer of the contributors' tools, with the real npm and a package that is a local archive. */
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { execa, execaNode } from 'execa';
import { expect, it } from 'vitest';

it('installs once, again for a new lock file, and keeps the old tools if npm fails', async () => {
  const root = mkdtempSync(join(tmpdir(), 'raft-tools-'));
  const [tools, tool] = [join(root, '.ci/tools'), join(root, 'tool')];
  for (const folder of [tools, tool]) mkdirSync(folder, { recursive: true });
  for (const name of ['node_modules', 'grader'])
    symlinkSync(resolve(name), join(root, name), 'junction');
  cpSync('.ci/tools/install.ts', join(tools, 'install.ts'));
  const lockTool = async (version: string) => {
    writeFileSync(join(tool, 'package.json'), JSON.stringify({ name: 'tool', version }));
    await execa({ cwd: tool })`npm pack`;
    const devDependencies = { tool: `file:${tool}/tool-${version}.tgz` };
    writeFileSync(join(tools, 'package.json'), JSON.stringify({ type: 'module', devDependencies }));
    await execa({ cwd: tools })`npm install --package-lock-only --offline`;
    // The draft lies one level deeper, so the lock file needs the absolute path too.
    const lock = readFileSync(join(tools, 'package-lock.json'), 'utf8');
    writeFileSync(
      join(tools, 'package-lock.json'),
      lock.replaceAll('file:../../tool', `file:${tool}`),
    );
  };
  const install = () => execaNode(join(tools, 'install.ts'), { reject: false });
  const installed = () => readFileSync(join(tools, 'node_modules/tool/package.json'), 'utf8');

  await lockTool('1.0.0');
  for (const run of await Promise.all([install(), install()])) expect(run.exitCode).toBe(0);
  expect(installed()).toContain('1.0.0');
  expect(await install()).toMatchObject({ exitCode: 0, stderr: '' });

  await lockTool('2.0.0');
  expect((await install()).stderr).toContain("Installing the contributors' tools");
  expect(installed()).toContain('2.0.0');

  writeFileSync(join(tools, 'package-lock.json'), '');
  const failed = await install();
  expect(failed.exitCode).toBe(2);
  expect(failed.stderr).toMatch(/npm error.*installation error/s);
  expect(installed()).toContain('2.0.0');
  expect(readdirSync(tools).filter((name) => name.startsWith('.'))).toEqual([]);
});
