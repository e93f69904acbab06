/** Makes the students' folder: the skeleton, the handouts of the labs, and the built grader. */
import { existsSync } from 'node:fs';
import { cp, mkdir, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { makePanel } from '../mutants/panel.ts';
import { panelText } from '../student-tests/panel.ts';
import { buildHandoutEngine } from './engine.ts';
import { filesOf } from './leaks.ts';
import { ENGINE, KIT, kitText, packageFiles } from './packages.ts';
import { declarations } from './types.ts';

/** Files that are copied as they are. */
const COPIED = [
  'LICENSE',
  'docs/changes.md',
  'docs/glossary.md',
  'docs/images/2A.png',
  'docs/images/2B.png',
  'docs/images/2C.png',
  'docs/images/2D.png',
  'docs/images/2E.png',
  'docs/real-cluster.md',
  'docs/trace-format.md',
  'grader/report/results.schema.json',
  'grader/trace/trace.schema.json',
  'labs/2A/README.md',
  'labs/2B/README.md',
  'labs/2C/README.md',
  'labs/2D/README.md',
  'labs/2E/README.md',
];
/** Files for the scenarios of lab 2T. */
const COPIED_FOR_2T = ['labs/2T/README.md', 'labs/clusters.ts', 'labs/puppets.ts', 'labs/stage.ts'];

/** The scenarios that students write for lab 2T. */
const OWN_SCENARIOS = 'labs/2T/scenarios.ts';
const PANEL = 'labs/2T/panel.json';

export interface HandoutOptions {
  /** Includes lab 2T with its thirty Rafts as minified code. */
  readonly lab2T: boolean;
}

/** True if a students' folder already has lab 2T. */
export function hasLab2T(out: string): boolean {
  return existsSync(join(out, PANEL));
}

/** Writes the students' folder. If it already exists, replaces everything except the files that students edit. */
export async function makeHandout(out: string, { lab2T }: HandoutOptions): Promise<void> {
  const isUpdate = existsSync(join(out, 'skeleton/raft.ts'));
  for (const file of await filesOf(join(KIT, 'skeleton'))) {
    if (file.includes('.test')) continue;
    if (!isUpdate || file.startsWith('contract/')) await copy(out, `skeleton/${file}`);
  }
  for (const file of COPIED) await copy(out, file);
  await rm(join(out, ENGINE), { recursive: true, force: true });
  await mkdir(join(out, ENGINE), { recursive: true });
  await buildHandoutEngine(join(out, ENGINE));
  await write(out, 'README.md', await studentGuide({ lab2T }));
  await write(out, '.gitignore', 'node_modules/\nout/\n*.jsonl\n');
  await write(out, 'tsconfig.json', await tsconfig());
  // TypeScript is for the student: `npx tsc --noEmit`, and the same version in every editor.
  const files = await packageFiles('raft-labs', ['esbuild', '@typescript/native']);
  for (const [path, text] of files) await write(out, path, text);
  if (!lab2T) return;
  for (const file of COPIED_FOR_2T) await copy(out, file);
  if (!existsSync(join(out, OWN_SCENARIOS))) await copy(out, OWN_SCENARIOS);
  for (const [path, text] of await declarations(KIT)) await write(out, path, text);
  await write(out, PANEL, panelText(await makePanel()));
}

/** The kit's compiler options, without the types of Node.js. */
async function tsconfig(): Promise<string> {
  const { compilerOptions }: { readonly compilerOptions: object } = JSON.parse(
    await kitText('tsconfig.json'),
  );
  const include = ['skeleton', 'labs'];
  return `${JSON.stringify({ compilerOptions: { ...compilerOptions, types: [] }, include }, null, 2)}\n`;
}

/**
 * The student guide with links relative to the root of the students' folder, and without lab 2T if that is left out.
 */
export async function studentGuide({ lab2T }: HandoutOptions): Promise<string> {
  const text = await kitText('docs/student-guide.md');
  const guide = lab2T ? text : text.replace(/^Lab 2T .*?\n\n/ms, '');
  return guide.replaceAll(/\]\((?!https?:|#)([^)]+)\)/g, (_, to: string) =>
    to.startsWith('../') ? `](${to.slice(3)})` : `](docs/${to})`,
  );
}

async function copy(out: string, path: string): Promise<void> {
  await mkdir(dirname(join(out, path)), { recursive: true });
  await cp(join(KIT, path), join(out, path));
}

async function write(out: string, path: string, text: string): Promise<void> {
  await mkdir(dirname(join(out, path)), { recursive: true });
  await writeFile(join(out, path), text);
}
