import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import type { Page } from '../../.ci/tools/playwright.ts';
import type { RunJob } from '../grade/jobs.ts';
import type { Grade } from '../run/points.ts';
import { temporaryFolder } from '../sandbox/process/cleanup.ts';
import { ROOT } from '../sandbox/root.ts';
import type { BrowserTab } from '../testing/other-browsers.test-helper.ts';
import type { WebAnswer, WebRequest } from './engine/protocol.ts';
import { downloadWork } from './lab-page.test-helper.ts';
import { LAB_FILES, type SourceFiles } from './lab-site.ts';
import { SITE } from './site.test-helper.ts';

/** The grade that `class grade` gives to the page's download. */
export async function gradeOfDownload(page: Page, options: readonly string[]): Promise<Grade> {
  const cwd = temporaryFolder();
  await downloadWork(page, join(cwd, 'class/ada.zip'));
  const command = [join(ROOT, 'grader/cli/raft-lab.mjs'), 'class', 'grade', 'class'];
  await execa(process.execPath, [...command, ...options], {
    cwd,
    env: { RAFT_LAB_SALT: undefined },
  });
  return JSON.parse(await readFile(join(cwd, 'results/submissions/ada/result.json'), 'utf8'));
}

/** Gives jobs to the worker that the page has, and returns their outputs. */
export function outputsOfWorker(
  page: Pick<BrowserTab, 'evaluate'>,
  files: SourceFiles,
  jobs: readonly RunJob[],
  program: string = LAB_FILES.reportWorker,
): Promise<unknown[]> {
  const input = {
    files: { ...files, ...SITE.contract },
    jobs: jobs as object[],
    addresses: { ...LAB_FILES, program },
  };
  return page.evaluate(async ({ files, jobs, addresses }) => {
    // A classic worker, as in `frame-script.ts`.
    const start = `import('${new URL(addresses.program, location.href)}').then(() => postMessage(null), reportError)`;
    const worker = new Worker(URL.createObjectURL(new Blob([start], { type: 'text/javascript' })));
    await new Promise((onmessage, onerror) => Object.assign(worker, { onmessage, onerror }));
    const ask = (request: WebRequest): Promise<never> =>
      new Promise((resolve, reject) => {
        worker.onmessage = ({ data }: MessageEvent<WebAnswer>) => {
          if (data.kind === 'done') resolve(data.output as never);
          else if (data.kind !== 'alive') reject(new Error(data.text));
        };
        worker.postMessage(request);
      });
    await ask({
      kind: 'start',
      inspector: await (await fetch(addresses.inspector)).text(),
      specification: await (await fetch(addresses.specification)).json(),
    });
    const bundle = await ask({ kind: 'compile', files });
    const outputs: unknown[] = [];
    for (const job of jobs as RunJob[])
      outputs.push(await ask({ kind: 'job', job, ...(outputs.length === 0 ? { bundle } : {}) }));
    worker.terminate();
    return outputs;
  }, input);
}

/** A description of the first run, which has its hash. */
export function hashJob(scenario: string, traceUpTo = 0): RunJob {
  return { kind: 'describe', scenario, seed: 1, traceUpTo };
}
