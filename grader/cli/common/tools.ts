/** The tools that check the code without running it. They write nothing. */
import { type ProcessPromise, $ as shell } from 'zx';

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

const $ = shell({
  preferLocal: true,
  nothrow: true,
  quiet: true,
  env: { ...process.env, NO_COLOR: '1', FORCE_COLOR: '0' },
});

/** The most important check comes first: code that does not compile fails the others, too. */
export const tools: readonly Tool[] = [
  { name: 'types (tsc)', run: () => finding($`tsc --noEmit`) },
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
