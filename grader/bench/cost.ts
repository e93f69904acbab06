/** The costs of another process: its time, its processor time and its memory. */
import { existsSync, readFileSync } from 'node:fs';
import { execa } from 'execa';
import { usageOf } from '../sandbox/process/usage.ts';

/** The costs of a whole process. */
export interface Cost {
  /** Elapsed seconds. */
  readonly seconds: number;
  /** Processor time of all its threads and child processes in seconds, in steps of 10 ms. */
  readonly processor: number;
  /** The peak memory in MB, without child processes. */
  readonly memory: number;
  /** The text that it printed. */
  readonly output: string;
  /** True unless its exit code is 0. */
  readonly failed: boolean;
}

/** The sampling interval. Costs after the last sample are not counted. */
const SAMPLE_MS = 10;
const KB_PER_MB = 1_024;

/** True if the system shows the costs of a running process. Only Linux does. */
export const canMeasure = existsSync('/proc/self/stat');

/**
 * Runs a program and measures its costs.
 *
 * @param until - Ends the program as soon as it prints this text.
 */
export async function costOf(
  command: string,
  args: readonly string[],
  cwd: string,
  until?: string,
): Promise<Cost> {
  const began = performance.now();
  const running = execa(command, args, { cwd, reject: false, all: true });
  const { pid = -1 } = running;
  if (until !== undefined) {
    running.stdout.on('data', (text) => {
      if (`${text}`.includes(until)) running.kill();
    });
  }
  // Worker threads of the program may start child processes, whose time counts too.
  const hasWorkers = true;
  const seen = { processor: 0, memory: 0 };
  const sampler = setInterval(() => {
    // The total can drop for a moment, when a child has ended and its time is not yet added to its parent. So we keep
    // the largest sample.
    const processorMs = usageOf(pid, hasWorkers)?.processorMs ?? 0;
    seen.processor = Math.max(seen.processor, processorMs / 1_000);
    seen.memory = Math.max(seen.memory, peakMemory(pid));
  }, SAMPLE_MS);
  const { all: output, failed } = await running;
  clearInterval(sampler);
  return { seconds: (performance.now() - began) / 1_000, ...seen, output, failed };
}

/** The peak memory so far in MB; 0 if the process has ended. */
export function peakMemory(pid: number): number {
  try {
    const status = readFileSync(`/proc/${pid}/status`, 'utf8');
    // Linux states the peak in a line such as `VmHWM:    51200 kB`.
    const kilobytes = /^VmHWM:\s+(\d+) kB$/m.exec(status)?.[1] ?? 0;
    return Number(kilobytes) / KB_PER_MB;
  } catch {
    return 0;
  }
}
