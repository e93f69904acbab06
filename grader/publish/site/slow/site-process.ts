/** Builds `worker.ts`, the program of the processes that make a site. */
import { readFile, symlink } from 'node:fs/promises';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { build, type Plugin } from 'esbuild';
import { OPTIONS } from '../../../grade/build.ts';
import { temporaryFolder } from '../../../sandbox/process/cleanup.ts';
import type { TaskProcess } from '../../../sandbox/process/task-process.ts';
import { ROOT } from '../../../sandbox/root.ts';
import type { SitePlan } from '../plan.ts';
import type { Findings } from './awaited.tsx';
import type { SiteWork } from './tasks.ts';

export interface SiteOrder {
  /** The folder of the site. */
  readonly out: string;
  readonly plan: SitePlan;
  readonly work: SiteWork;
}

export type SiteProcess = TaskProcess<SiteOrder, Findings>;

let program: Promise<string> | null = null;

/** Returns the path of the program for a {@link SiteProcess}. Builds it once. */
export function siteProgram(): Promise<string> {
  program ??= buildWorker();
  return program;
}

/** Unlike the programs of `grade/build.ts`, this one reads files of the kit and uses its packages. */
async function buildWorker(): Promise<string> {
  const outdir = temporaryFolder();
  await symlink(join(ROOT, 'node_modules'), join(outdir, 'node_modules'), 'junction');
  await build({
    ...OPTIONS,
    entryPoints: ['grader/publish/site/slow/worker.ts'],
    outdir,
    outExtension: { '.js': '.mjs' },
    splitting: true,
    // These packages look for other files beside themselves.
    external: ['@typescript/native', 'esbuild', 'typedoc', 'typescript', 'web-tree-sitter'],
    define: { 'import.meta.url': '$url' },
    plugins: [sourceUrls],
  });
  return join(outdir, 'worker.mjs');
}

/** Gives each source file its URL in the kit as the constant `$url`, which replaces `import.meta.url`. */
const sourceUrls: Plugin = {
  name: 'source URLs',
  setup({ onLoad }) {
    onLoad({ filter: /\.tsx?$/ }, async ({ path }) => ({
      contents: `const $url = ${JSON.stringify(pathToFileURL(path).href)}; ${await readFile(path, 'utf8')}`,
      loader: path.endsWith('x') ? 'tsx' : 'ts',
    }));
  },
};
