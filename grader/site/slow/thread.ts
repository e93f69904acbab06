/** Builds and starts the program `worker.ts`. */
import { once } from 'node:events';
import { readFile, symlink } from 'node:fs/promises';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { Worker } from 'node:worker_threads';
import { build, type Plugin } from 'esbuild';
import { OPTIONS } from '../../grade/build.ts';
import { ROOT } from '../../grade/root.ts';
import { temporaryFolder } from '../../process/cleanup.ts';
import type { SitePlan } from '../plan.ts';
import type { Findings } from './awaited.tsx';
import type { SiteWork } from './tasks.ts';

export interface SiteThreadData {
  /** The folder of the site. */
  readonly out: string;
  readonly plan: SitePlan;
}

/** A worker thread. It starts when it gets work, also after an error has ended it. */
export class SiteThread {
  readonly #data: SiteThreadData;
  #worker: Worker | null = null;

  constructor(data: SiteThreadData) {
    this.#data = data;
  }

  async perform(work: SiteWork): Promise<Findings> {
    // The counterexamples depend on everything that the checker has seen in its thread, see `record.ts`.
    if (work.makes === 'weakenings') await this.close();
    program ??= buildWorker();
    const file = await program;
    this.#worker ??= new Worker(file, { workerData: this.#data });
    this.#worker.postMessage(work);
    try {
      const [findings] = await once(this.#worker, 'message');
      return findings;
    } catch (error) {
      await this.close();
      throw error;
    }
  }

  async close(): Promise<void> {
    await this.#worker?.terminate();
    this.#worker = null;
  }
}

let program: Promise<string> | null = null;

/** Unlike the programs of `grade/build.ts`, this one reads files of the kit and uses its packages. */
async function buildWorker(): Promise<string> {
  const outdir = temporaryFolder();
  await symlink(join(ROOT, 'node_modules'), join(outdir, 'node_modules'), 'junction');
  await build({
    ...OPTIONS,
    entryPoints: ['grader/site/slow/worker.ts'],
    outdir,
    outExtension: { '.js': '.mjs' },
    splitting: true,
    // These packages look for other files beside themselves.
    external: ['esbuild', 'typedoc', 'typescript', 'web-tree-sitter'],
    define: { 'import.meta.url': '$url' },
    plugins: [sourceUrls],
  });
  return join(outdir, 'worker.mjs');
}

/** Gives each source file the URL that it has in the kit. */
const sourceUrls: Plugin = {
  name: 'source URLs',
  setup({ onLoad }) {
    onLoad({ filter: /\.tsx?$/ }, async ({ path }) => ({
      contents: `const $url = ${JSON.stringify(pathToFileURL(path).href)}; ${await readFile(path, 'utf8')}`,
      loader: path.endsWith('x') ? 'tsx' : 'ts',
    }));
  },
};
