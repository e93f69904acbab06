/** The tools that check the code without running it. They write nothing. */
import { join } from 'node:path';
import { execaNode } from 'execa';
import { type ProcessPromise, $ as shell } from 'zx';
import { ROOT } from '../../sandbox/root.ts';

export interface Tool {
  /** The check and its program, such as `types (tsc)`. */
  readonly name: string;
  run(): Promise<Finding>;
}

/** The result of a tool. */
export interface Finding {
  readonly passed: boolean;
  /** Its whole output. */
  readonly output: string;
}

/** The manifest and the packages of the contributors' tools. */
const TOOLS_FOLDER = join(ROOT, '.ci', 'tools');

/** Installs the contributors' tools, unless they are up to date. A failure ends the command, after npm's reasons. */
export async function installTools(): Promise<void> {
  const script = join(TOOLS_FOLDER, 'install.ts');
  const { failed } = await execaNode(script, { stdio: 'inherit', reject: false });
  if (failed) process.exit(2);
}

const $ = shell({
  preferLocal: [ROOT, TOOLS_FOLDER],
  nothrow: true,
  quiet: true,
  env: { ...process.env, NO_COLOR: '1', FORCE_COLOR: '0' },
});

/** The most important check comes first: code that does not compile fails the others, too. */
export const tools: readonly Tool[] = [
  { name: 'types (tsc)', run: () => finding($`tsc --noEmit`) },
  { name: 'types of the slow tests (tsc)', run: () => finding($`tsc --noEmit -p grader`) },
  { name: 'types of the viewer (tsc)', run: () => finding($`tsc --noEmit -p grader/viewer`) },
  {
    name: 'types of the lab page (tsc)',
    run: () => finding($`tsc --noEmit -p grader/lab-page`),
  },
  {
    name: 'format and lint (biome)',
    run: () => finding($`biome ci --colors=off --error-on-warnings --max-diagnostics=100 .`),
  },
  {
    name: 'imports (dependency-cruiser)',
    run: () => finding($`depcruise --output-type err-long grader labs reference skeleton`),
  },
  { name: 'unused code (knip)', run: () => finding($`knip --no-progress`) },
  {
    name: 'API documentation (typedoc)',
    run: () => finding($`typedoc --emit none`),
  },
];

async function finding(running: ProcessPromise): Promise<Finding> {
  const { exitCode, stdall } = await running;
  return { passed: exitCode === 0, output: stdall.trim() };
}
