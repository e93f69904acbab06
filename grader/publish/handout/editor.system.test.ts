/** The students' folder under the calls that the Vitest extension of VS Code makes. */
import { appendFile, cp, mkdir, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { beforeAll, expect, it } from 'vitest';
import { inspectedNode } from '../../cli/debug/inspector.test-helper.ts';
import { solutionAfter } from '../../mutants/steps.test-helper.ts';
import { copyFolder, install, out } from './tools.test-helper.ts';

/** Each action starts a new vitest without arguments. */
const EDITOR = `
import { Writable } from 'node:stream';
import { createVitest } from 'vitest/node';
const stdout = new Writable({ write: (_chunk, _encoding, next) => next() });
const options = { watch: true, maxWorkers: 1 };
const vitest = await createVitest('test', options, { server: { watch: null } }, { stdout, stderr: stdout });
await vitest.standalone();
await vitest.globTestSpecifications();
const fileOf = (lab, pattern = '.+') =>
  vitest.getRootProject().createSpecification(vitest.config.root + '/labs/' + lab + '/lab.test.ts', {
    testNamePattern: new RegExp(pattern),
  });
const testsIn = (modules) => modules.flatMap((one) => [...one.children.allTests()]);
const run = async (...files) =>
  testsIn((await vitest.rerunTestSpecifications(files)).testModules)
    .filter((test) => test.result().state === 'failed')
    .map((test) => test.result().errors[0])
    .map(({ message, stacks }) => ({ message, place: stacks?.[0] }));
const result = await (async () => { ACTION })();
await vitest.close();
console.log(JSON.stringify(result));
process.exit(0);`;

async function inEditor(action: string) {
  await writeFile(join(out, 'editor.mjs'), EDITOR.replace('ACTION', action));
  return JSON.parse((await execa({ cwd: out })`node editor.mjs`).stdout);
}

const own = (file = '') => join(out, 'skeleton', file);
const FORGETS_VOTE = { file: 'election.ts', find: 's = { ...s, votedFor: m.from };', replace: '' };

async function useRaft(step: string, ...edits: (typeof FORGETS_VOTE)[]) {
  await rm(own('schedules'), { recursive: true, force: true });
  await cp(await solutionAfter(step, edits), own(), { recursive: true });
}

copyFolder();
beforeAll(() => install('vitest'));

it('the explorer finds only scenarios, and a save reruns the labs', async () => {
  const { names, rerun } = await inEditor(`
    const parsed = await vitest.experimental_parseSpecifications([fileOf('2A')]);
    const rerun = await new Promise((done) => {
      vitest.onFilterWatchedSpecification(({ moduleId }) => void (moduleId.includes('3A') && done(moduleId)));
      vitest.watcher.onFileChange(vitest.config.root + '/skeleton/service/server.ts');
    });
    return { names: testsIn(parsed).map(({ name }) => name), rerun };`);
  expect(new Set(names.map((name: string) => name.slice(0, 3)))).toEqual(new Set(['2A.']));
  expect(rerun).toMatch(/labs\/3A\/lab.test.ts$/);
});

it('a word starts no lab, but a click does', async () => {
  const before = await readdir(own());
  expect(
    await inEditor(`vitest.setGlobalTestNamePattern('search');
      return run(vitest.getRootProject().createSpecification(fileOf('3A').moduleId));`),
  ).toEqual([]);
  expect(await readdir(own())).toEqual(before);
  const [failure] = await inEditor(`return run(fileOf('3A', '3A.1 '));`);
  expect(failure.message).toContain('not written yet');
  expect(await readdir(own())).toContain('kv.ts');
});

it('a half-typed line fails one test, at that line', async () => {
  await useRaft('2A');
  await appendFile(own('log.ts'), 'const half = ;\n');
  const line = (await readFile(own('log.ts'), 'utf8')).split('\n').length - 1;
  expect(await inEditor(`return run(fileOf('2A'), fileOf('2D'));`)).toMatchObject([
    {
      message: expect.stringMatching(`^skeleton/log.ts:${line}: Unexpected`),
      place: { file: expect.stringMatching(/log\.ts$/), line },
    },
  ]);
});

it('a saved schedule is a test, and its first line is the mistake', async () => {
  await useRaft('2A', {
    file: 'election.ts',
    find: 'state.currentTerm + 1',
    replace: '1 - state.currentTerm',
  });
  const steps = [1, 2].map((id) => ({ id, does: 'electionTimeout', server: 's1' }));
  const run = { scenario: 'play', seed: 1, attempt: 1, servers: ['s1', 's2'], puppets: [] };
  await mkdir(own('schedules'));
  await writeFile(own('schedules/mine.json'), JSON.stringify({ ...run, steps }));
  const [{ message }] = await inEditor(`return run(fileOf('2A', 'mine.json'));`);
  expect(message.split('\n')[0]).toMatch(/^s1 .*term.*\.$/);
});

it('a debugger stops at the faulty event', async () => {
  await useRaft('2A', FORGETS_VOTE);
  const args = ['run', '2A', '-t', '2A.11 ', '--inspect-brk=127.0.0.1:0', '--no-file-parallelism'];
  const debug = await inspectedNode(['node_modules/vitest/vitest.mjs', ...args], out);
  await debug.pauseAfter('Runtime.runIfWaitingForDebugger');
  const { script } = await debug.pauseAfter('Debugger.resume');
  expect(script.url).toMatch(/skeleton\/election\.ts$/);
  expect(await debug.finish()).toMatchObject({ code: 1 });
});

it('a test has a time limit, except under a debugger', async () => {
  const script = `import { labSuite } from './grader/engine/commands.mjs';
    process.stdout.write(String(labSuite('2A', { inject() {} }).timeout));`;
  const limit = async (...flags: string[]) =>
    (await execa({ cwd: out })`node ${flags} --input-type=module -e ${script}`).stdout;
  expect([await limit(), await limit('--inspect=127.0.0.1:0')]).toEqual(['300000', '0']);
});
