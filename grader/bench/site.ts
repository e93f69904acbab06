/** Measures `site --serve`, and compares the cost of a whole site with that in another clone of the kit. */
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { UsageError } from '../cli/command-line.ts';
import { filesOf } from '../publish/handout/files.ts';
import { temporaryFolder } from '../sandbox/process/cleanup.ts';
import { costOf } from './cost.ts';
import { COMMAND, line } from './grading.ts';

/** Yields the costs of the site in this clone and in another. Each is measured once, because a build takes minutes. */
export async function* compareSites(own: string, other: string): AsyncGenerator<string> {
  yield line(await secondsToHomePage(own), 'seconds from site --serve to the home page');
  const ours = await build(own);
  yield line(ours.processor, `processor seconds of a whole site with ${ours.runs.length} runs`);
  yield line(ours.processor / ours.seconds, 'cores in use, on average');
  const theirs = await build(other);
  yield line(theirs.processor, `processor seconds in ${other}, with ${theirs.runs.length} runs`);
  yield line(ours.processor / theirs.processor, `processor time, this clone / ${other}`);
  const missing = theirs.runs.filter((run) => !ours.runs.includes(run));
  if (missing.length > 0) yield `Only ${other} has these runs: ${missing.join(' ')}`;
}

/** Resets a clone to its state after `npm ci`, so that nothing from an earlier build makes the next one faster. */
async function removeCaches(clone: string): Promise<void> {
  for (const name of ['raft-lab-kit', 'raft-lab-site']) {
    await rm(join(clone, 'node_modules/.cache', name), { recursive: true, force: true });
  }
}

async function secondsToHomePage(clone: string): Promise<number> {
  await removeCaches(clone);
  const began = performance.now();
  const options = { cwd: clone, reject: false };
  const server = execa(process.execPath, [COMMAND, 'site', '--serve'], options);
  try {
    for await (const text of server) {
      const [address] = /http:\S+/.exec(text) ?? [];
      if (address === undefined) continue;
      const home = await fetch(address);
      await home.text();
      server.kill();
      if (home.status === 200) return (performance.now() - began) / 1_000;
    }
  } finally {
    server.kill();
  }
  throw new UsageError(`site --serve shows no home page:\n${(await server).stderr}`);
}

/**
 * Builds the whole site of a clone. Returns the costs, and as `runs` the files of the recorded runs in the site. Throws
 * if the build fails, because its time would then mean nothing.
 */
async function build(clone: string) {
  await removeCaches(clone);
  const out = join(temporaryFolder(), 'site');
  const cost = await costOf(
    process.execPath,
    [COMMAND, 'site', '--for', 'everybody', '--out', out],
    clone,
  );
  if (!cost.failed) return { ...cost, runs: await filesOf(join(out, 'runs')) };
  const end = cost.output.trimEnd().split('\n').slice(-10).join('\n');
  throw new UsageError(`The site of ${clone} cannot be built:\n${end}`);
}
