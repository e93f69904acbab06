/** Runs another program to its end, such as a compiler, under limits for it and its children. */
import type { Launch } from '../../sandbox/launch/launch.ts';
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

export function runLimited(
  launch: Launch,
  limits: RunLimits | null,
  outputMax: number = OUTPUT_MAX,
): Promise<LimitedEnd> {
  const child = start(launch, { stdio: ['ignore', 'pipe', 'pipe'] });
  let output = '';
  let isKilled = false;
  let waitedMs = 0;
  const looks = setInterval(() => {
    if (limits === null || child.pid === undefined) return;
    const { memoryMb = 0, processorMs = 0 } = usageOf(child.pid, true) ?? {};
    waitedMs += LOOK_MS * IDLE_SHARE;
    isKilled ||= memoryMb > limits.memoryMb || Math.max(processorMs, waitedMs) > limits.processorMs;
    if (isKilled) kill(child);
  }, LOOK_MS);
  const hear = (text: string): void => {
    output = (output + text).slice(0, outputMax);
  };
  for (const stream of [child.stdout, child.stderr]) stream?.setEncoding('utf8').on('data', hear);
  child.on('error', ({ message }) => hear(message));
  return new Promise((resolve) => {
    child.on('close', (status) => {
      clearInterval(looks);
      const why = status === 0 ? 'done' : 'failed';
      resolve({ why: isKilled ? 'killed at a limit' : why, output });
    });
  });
}
