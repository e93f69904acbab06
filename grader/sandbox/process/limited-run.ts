/** Runs another program to its end, such as a compiler, under limits for it and its children. */
import type { Launch } from '../launch/launch.ts';
import { kill, start } from './cleanup.ts';
import { usageOf } from './usage.ts';
import { IDLE_SHARE, LOOK_MS } from './watched-process.ts';

export interface RunLimits {
  readonly processorMs: number;
  readonly memoryMb: number;
}

export interface LimitedEnd {
  readonly why: 'done' | 'failed' | 'killed at a limit';
  /** The beginning of its standard output and standard error. */
  readonly output: string;
}

const OUTPUT_MAX = 20_000;

/** Runs a program, and kills it if it exceeds a limit. With `null`, it has no limits. */
export function runLimited(
  launch: Launch,
  limits: RunLimits | null,
  outputMax: number = OUTPUT_MAX,
): Promise<LimitedEnd> {
  const child = start(launch, { stdio: ['ignore', 'pipe', 'pipe'] });
  let output = '';
  let isKilled = false;
  let waitedMs = 0;
  const timer = setInterval(() => {
    if (limits === null || child.pid === undefined) return;
    // Any thread of the program may start children.
    const hasWorkers = true;
    const { memoryMb = 0, processorMs = 0 } = usageOf(child.pid, hasWorkers) ?? {};
    // A share of the elapsed time counts as processor time, so that a program that only waits is killed too.
    waitedMs += LOOK_MS * IDLE_SHARE;
    const spentMs = Math.max(processorMs, waitedMs);
    isKilled ||= memoryMb > limits.memoryMb || spentMs > limits.processorMs;
    if (isKilled) kill(child);
  }, LOOK_MS);
  const addOutput = (text: string): void => {
    output = (output + text).slice(0, outputMax);
  };
  for (const stream of [child.stdout, child.stderr])
    stream?.setEncoding('utf8').on('data', addOutput);
  child.on('error', ({ message }) => addOutput(message));
  return new Promise((resolve) => {
    child.on('close', (status) => {
      clearInterval(timer);
      const why = status === 0 ? 'done' : 'failed';
      resolve({ why: isKilled ? 'killed at a limit' : why, output });
    });
  });
}
