/**
 * The bugs with which a TLC can pass a false model, and the versions that have them. `docs/look-up/tlc.md` says what
 * the kit does about each. The numbers are those of the issues of github.com/tlaplus/tlaplus.
 */
import { resolve } from 'node:path';
import { execa } from 'execa';
import { STATISTICS, versionOf } from './messages.ts';

/** For each bug, the first day on which every build has its fix. */
const FIXED_ON = {
  /** 971: with several workers, the graph for liveness can lack steps. Release 1.7.4 has this fix, and none below. */
  livenessWithWorkers: '2024.08.08',
  /** 1497: random walks evaluate a liveness property in the wrong state. */
  livenessInWalks: '2026.11.01',
  /** 1523: the check of liveness skips a part of a component that just fills a hash table. */
  fullComponent: '2026.12.01',
  /** Many fixes of single expressions, of values that workers share, and of values outside a VIEW. */
  evaluation: '2026.12.27',
} as const;

/** True if a TLC has a bug. An unknown version counts as an old one. */
export function hasBug(version: string, bug: keyof typeof FIXED_ON): boolean {
  return dayOf(version) < FIXED_ON[bug];
}

/** Returns the day up to which a version has all fixes. Since 2026, a version is the day of its build. */
function dayOf(version: string): string {
  const [, day] = /Version (\d{4}\.\d\d\.\d\d)/.exec(version) ?? [];
  const [, minor = 0] = /Version 2\.(\d+)/.exec(version) ?? [];
  return day ?? (Number(minor) >= 19 ? FIXED_ON.livenessWithWorkers : '');
}

/** Asks a jar for the name and version of its TLC. */
export async function askVersion(jar: string): Promise<string> {
  // Without a module, TLC prints its version and an error.
  const args = ['-cp', resolve(jar), 'tlc2.TLC', '-tool'];
  const { all } = await execa('java', args, { reject: false, all: true });
  return versionOf(all);
}

/** The option of Java that makes TLC print the sizes of the components in which it has checked liveness. */
export const PRINTS_COMPONENTS = '-Dtlc2.tool.liveness.statistics=true';

/** Returns the number of states of a component that has just filled TLC's hash table; `null` if there is none. */
export function fullComponentIn(output: string): number | null {
  const [, histogram = ''] = STATISTICS.exec(output)?.[0].split('Histogram SCC sizes') ?? [];
  // A row is the size, a colon and the number of such components.
  const sizes = [...histogram.matchAll(/(?:%n|\n)(\d+):\d/g)].map(([, size]) => Number(size));
  return sizes.find(fillsTable) ?? null;
}

/** The table begins with 128 slots. It is full at three quarters, and then grows to twice its slots plus one. */
function fillsTable(states: number): boolean {
  let slots = 128;
  while (Math.floor(slots * 0.75) < states) slots = 2 * slots + 1;
  return Math.floor(slots * 0.75) === states;
}
