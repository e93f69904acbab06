/**
 * The optional labs 2F and 2G each have a file in Go, a "layer" on top of the student's Raft. The skeleton's files
 * begin with `//go:build ignore`, and a student deletes that line to start the lab. This file reminds a student who has
 * not.
 */
import { lstatSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { hasFeature, type Lab } from '../../run/lab.ts';
import { OUTPUT_MAX } from '../../sandbox/files/source-limits.ts';

/** All of lab 2F in Go. */
export const GO_STEADY_FILE = 'steady_leader.go';
/**
 * The stubs of lab 2G in Go. Go calls the `init` functions in the order of the files' names, and the last one counts.
 * So this name must sort after that of lab 2F.
 */
export const GO_JOINT_FILE = 'with_joint.go';

/** Returns the files that a lab needs in the build. */
export function goLayersOf(lab: Lab): readonly string[] {
  // Lab 2H, with its slow disks, does not work in Go.
  if (!hasFeature(lab, 'steady') || hasFeature(lab, 'disks')) return [];
  return hasFeature(lab, 'joint') ? [GO_STEADY_FILE, GO_JOINT_FILE] : [GO_STEADY_FILE];
}

/** Returns a note for each file that these labs need, and that Go still ignores. */
export function ignoredLayerNotes(folder: string, labs: readonly Lab[]): readonly string[] {
  return [...new Set(labs.flatMap(goLayersOf))]
    .filter((file) => isIgnored(join(folder, file)))
    .map((file) => `Go ignores ${file} until you delete its line \`//go:build ignore\`.`);
}

/** Matches the line `//go:build ignore`, also after a byte order mark. */
const IGNORE_LINE = /^\uFEFF?\/\/go:build ignore\b/m;

function isIgnored(path: string): boolean {
  try {
    const found = lstatSync(path);
    const isSource = found.isFile() && found.size <= OUTPUT_MAX;
    return isSource && IGNORE_LINE.test(readFileSync(path, 'utf8'));
  } catch {
    return false; // The build reports a file that cannot be read.
  }
}
