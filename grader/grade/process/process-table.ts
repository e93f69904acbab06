/**
 * The memory and the processor time of all processes, on systems other than Linux.
 *
 * A command prints them every second. It ends when nobody reads its output any more.
 */
import { createInterface } from 'node:readline';
import { Readable } from 'node:stream';
import { start } from './cleanup.ts';

export interface Usage {
  /** The memory in use, including swap and memory outside V8's heap, in megabytes. */
  readonly memoryMb: number;
  /** The processor time so far, in milliseconds. */
  readonly processorMs: number;
}

interface Process extends Usage {
  readonly parent: number;
}

/**
 * Commands that print a line for each process: its id, its parent, its memory in kilobytes and its processor time. An
 * empty line ends a table.
 */
export const TABLE_COMMANDS = {
  unix: ['/bin/sh', '-c', 'while ps -axo pid=,ppid=,rss=,time= && echo; do sleep 1; done'],
  windows: [
    'powershell.exe',
    '-NoProfile',
    '-Command',
    `while ($true) {
      Get-CimInstance Win32_Process | ForEach-Object {
        $seconds = [long](($_.KernelModeTime + $_.UserModeTime) / 1e7)
        "$($_.ProcessId) $($_.ParentProcessId) $([long]($_.WorkingSetSize / 1024)) $seconds"
      }
      ''
      Start-Sleep 1
    }`,
  ],
} as const;

export class ProcessTable {
  #processes: ReadonlyMap<number, Process> = new Map();

  /** Starts a command that prints tables. Until the first one is complete, nothing is known about any process. */
  static ofSystem([command, ...args]: readonly [string, ...string[]]): ProcessTable {
    const printer = start(
      { command, args, env: process.env },
      { stdio: ['ignore', 'pipe', 'ignore'] },
    );
    printer.on('error', () => {}); // without the command, the table stays empty
    // The command must not keep this process alive.
    printer.unref();
    const { stdout } = printer;
    if (stdout !== null && 'unref' in stdout && typeof stdout.unref === 'function') stdout.unref();
    return new ProcessTable(stdout ?? Readable.from([]));
  }

  constructor(output: Readable) {
    let next = new Map<number, Process>();
    createInterface({ input: output }).on('line', (line) => {
      const [pid = '', parent, kilobytes, time = ''] = line.trim().split(/\s+/);
      if (pid === '') {
        this.#processes = next;
        next = new Map();
      } else {
        const usage = { memoryMb: Number(kilobytes) / 1_024, processorMs: millisecondsOf(time) };
        next.set(Number(pid), { parent: Number(parent), ...usage });
      }
    });
  }

  /** Returns the usage of a process and its descendants; `null` if it is not in the table. */
  usageOf(pid: number): Usage | null {
    if (!this.#processes.has(pid)) return null;
    let [memoryMb, processorMs] = [0, 0];
    // The set grows in the loop. Windows reuses ids, so a process can seem to be its own grandparent.
    const family = new Set([pid]);
    for (const member of family) {
      const own = this.#processes.get(member);
      memoryMb += own?.memoryMb ?? 0;
      processorMs += own?.processorMs ?? 0;
      for (const [child, { parent }] of this.#processes) if (parent === member) family.add(child);
    }
    return { memoryMb, processorMs };
  }
}

const SECONDS = [1, 60, 3_600, 86_400];

/** Parses times such as `0:07.25`, `1-02:03:04` and `7`. */
function millisecondsOf(time: string): number {
  const parts = time.split(/[-:]/).reverse();
  return 1_000 * parts.reduce((sum, part, at) => sum + Number(part) * (SECONDS[at] ?? 0), 0);
}
