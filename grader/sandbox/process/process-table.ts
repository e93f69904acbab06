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
  /** The time of its creation, in any unit; 0 if the table has none. */
  readonly created: number;
}

/**
 * Commands that print a line for each process: its id, its parent, its memory in kilobytes and its processor time.
 * Windows adds the time of its creation, which some processes of the system lack. An empty line ends a table.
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
        $created = if ($_.CreationDate) { $_.CreationDate.ToFileTimeUtc() } else { 0 }
        $_.ProcessId, $_.ParentProcessId, [long]($_.WorkingSetSize / 1024), $seconds, $created -join ' '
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
      const [pid = '', parent, kilobytes, time = '', created = 0] = line.trim().split(/\s+/);
      if (pid === '') {
        // An empty line ends a table, which now replaces the previous one.
        this.#processes = next;
        next = new Map();
      } else {
        const usage = { memoryMb: Number(kilobytes) / 1_024, processorMs: millisecondsOf(time) };
        next.set(Number(pid), { parent: Number(parent), created: Number(created), ...usage });
      }
    });
  }

  /** Returns the usage of a process and its descendants; `null` if it is not in the table. */
  usageOf(pid: number): Usage | null {
    const first = this.#processes.get(pid);
    if (first === undefined) return null;
    let [memoryMb, processorMs] = [0, 0];
    // The map grows in the loop.
    const family = new Map([[pid, first]]);
    for (const [id, member] of family) {
      memoryMb += member.memoryMb;
      processorMs += member.processorMs;
      // Windows keeps the id of a parent that has ended, and gives that id to a new process. No child is older than its
      // real parent: see ParentProcessId in Microsoft's documentation of Win32_Process.
      for (const [childId, child] of this.#processes) {
        if (child.parent === id && child.created >= member.created) family.set(childId, child);
      }
    }
    return { memoryMb, processorMs };
  }
}

/** The seconds in a second, a minute, an hour and a day. */
const SECONDS = [1, 60, 3_600, 86_400];

/** Parses times such as `0:07.25`, `1-02:03:04` and `7`. */
function millisecondsOf(time: string): number {
  const parts = time.split(/[-:]/).reverse();
  return 1_000 * parts.reduce((sum, part, at) => sum + Number(part) * (SECONDS[at] ?? 0), 0);
}
