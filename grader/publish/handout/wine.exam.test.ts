import { cpSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { execa } from 'execa';
import { expect, it } from 'vitest';
import { ROOT } from '../../sandbox/root.ts';
import { LONG_MS, shard } from '../../testing/exam.test-helper.ts';
import { readFiles } from './files.ts';
import { kitText } from './kit-files.ts';

const WINE = join(ROOT, 'grader/testing/wine.sh');
const KIT = 'node_modules/raft-lab-kit/grader/cli/raft-lab.mjs';

/** Commands that write into the folder `made`, with their exit codes. */
const COMMANDS = [
  [
    'grade class/right --scenario 2A.1 2A.3 2S.13 3A.14 --seeds 2 --jobs 1 --json made/right.json',
    0,
  ],
  ['grade class/wrong --scenario 2A.11 --seeds 1 --trace made/raft.jsonl', 1],
  ['grade class/right --scenario 3A.14 --seeds 1 --trace made/service.jsonl', 0],
  [
    'class grade class --scenario 2A.11 2S.1 3A.1 --seeds 1 --salt pepper --sandbox process --jobs 1 --out made/results',
    0,
  ],
] as const;

/** Downloads Wine and starts it. If that fails, returns a warning, so that nobody assumes a pass. */
async function installWine(env: Readonly<Record<string, string>> = {}): Promise<string> {
  const { failed, stderr } = await execa('bash', [WINE, 'install'], { reject: false, env });
  return failed ? `\nNOT CHECKED: THE KIT ON WINDOWS: Wine cannot start.\n${stderr}\n\n` : '';
}

/** Installs the tarball for a system, and runs the commands. Returns the files that they have made. */
async function madeOn(os: 'linux' | 'win32', tarball: string): Promise<Record<string, string>> {
  const { install, right, run, top, wrong } = await import('./package.test-helper.ts');
  const command = ['npm', 'install', '--ignore-scripts', `--os=${os}`, tarball];
  const { folder } = await install(`${os}/drive_c/users/Ada Müller`, command);
  const module = await kitText('labs/solutions/2S/Specify.tla');
  const halfIsAQuorum = module.replace('> Cardinality(servers)', '>= Cardinality(servers)');
  for (const [name, raft, text] of [
    ['right', right, module],
    ['wrong', wrong, halfIsAQuorum],
  ] as const) {
    cpSync(raft, join(folder, 'class', name), { recursive: true });
    writeFileSync(join(folder, 'class', name, 'Specify.tla'), text);
  }
  mkdirSync(join(folder, 'made'));
  const node = os === 'win32' ? ['bash', WINE, 'node'] : [process.execPath];
  const variables = { WINEPREFIX: join(top, os) };
  expect((await run(folder, [...node, '-p', 'process.platform'], variables)).text).toBe(os);
  for (const [line, code] of COMMANDS) {
    const ending = await run(folder, [...node, KIT, ...line.split(' ')], variables);
    expect(ending.code, `${os}: ${line}\n${ending.text}`).toBe(code);
  }
  const files = [...(await readFiles(join(folder, 'made')))];
  const untimed = files.filter(([path]) => path !== 'results/timings.csv');
  return Object.fromEntries(
    untimed.map(([path, bytes]) => [path, comparable(path, Buffer.from(bytes))]),
  );
}

/**
 * Leaves out the version of Node.js, and the hash in `term.json`, which covers a file with that version. Unpacks
 * traces, also those in pages: the header of gzip names the system.
 */
function comparable(path: string, bytes: Buffer): string {
  return String(path.endsWith('.gz') ? gunzipSync(bytes) : bytes)
    .replaceAll(/H4sI[\w+/=]+/g, (text) => String(gunzipSync(Buffer.from(text, 'base64'))))
    .replaceAll(/\bv\d+\.\d+\.\d+/g, '<version>')
    .replace(/(?<="results":")\w{12}(?=")/, '<hash>');
}

async function compareWithLinux(): Promise<void> {
  const { packed } = await import('./package.test-helper.ts');
  const { tarball } = await packed('clone for Wine');
  const linux = await madeOn('linux', tarball);
  expect(JSON.parse(linux['right.json'] ?? '')).toMatchObject({
    labs: [{ id: '2A' }, { id: '2S' }, { id: '3A' }],
  });
  expect(Object.keys(linux)).toEqual(
    expect.arrayContaining(['raft.jsonl', 'service.jsonl', 'results/grades.csv']),
  );
  expect(await madeOn('win32', tarball)).toEqual(linux);
}

/** The clone is on drive Z: and the temporary files are on C:, so the kit and the submissions are on different drives. */
async function runQuickTests(): Promise<void> {
  const { must, repository, top } = await import('./package.test-helper.ts');
  const clone = join(top, 'Ada Müller');
  await must(top, ['git', 'clone', '-q', repository, clone]);
  await must(clone, ['npm', 'ci', '--ignore-scripts', '--os=win32', '--cpu=x64']);
  const vitest = ['bash', WINE, 'node', 'node_modules/vitest/vitest.mjs', 'run'];
  const printed = await must(clone, vitest, { WINEPREFIX: join(top, 'windows') });
  // Any skipped test would appear on this line. `awaited.test.ts` has the test that must fail.
  expect(printed).toMatch(/Tests +\d+ passed \| 1 expected fail \(\d+\)/);
}

it('warns with the reason if Wine cannot be installed', async () => {
  const cacheIsAFile = { XDG_CACHE_HOME: WINE };
  expect(await installWine(cacheIsAFile)).toMatch(/^NOT CHECKED: .*\n.+/m);
});

const tests = shard(
  [
    ['the package on Windows writes the results and traces of Linux', compareWithLinux],
    ['the tests of npm test pass in a clone on Windows', runQuickTests],
  ] as const,
  [],
);
const warning = tests.length > 0 ? await installWine() : '';
process.stderr.write(warning);

it.each(warning === '' ? tests : [])('%s', (_, test) => test(), LONG_MS);
