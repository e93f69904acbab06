/** The files of labs 2F and 2G in Go. Each begins with a line that takes it out of the build. */
import { lstatSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { hasFeature, type Lab } from '../../run/lab.ts';
import { OUTPUT_MAX } from '../../sandbox/files/source-limits.ts';

/** All of lab 2F in Go. */
export const GO_STEADY_FILE = 'steady_leader.go';
/** The stubs of lab 2G in Go. Its name must sort after that of lab 2F, because the last `init` counts. */
export const GO_JOINT_FILE = 'with_joint.go';

export function goLayersOf(lab: Lab): readonly string[] {
  if (!hasFeature(lab, 'steady') || hasFeature(lab, 'disks')) return [];
  return hasFeature(lab, 'joint') ? [GO_STEADY_FILE, GO_JOINT_FILE] : [GO_STEADY_FILE];
}

/** A note for each file of these labs that still has that line. */
export function ignoredLayerNotes(folder: string, labs: readonly Lab[]): readonly string[] {
  return [...new Set(labs.flatMap(goLayersOf))]
    .filter((file) => isIgnored(join(folder, file)))
    .map((file) => `Go ignores ${file} until you delete its line \`//go:build ignore\`.`);
}

function isIgnored(path: string): boolean {
  try {
    const found = lstatSync(path);
    const isSource = found.isFile() && found.size <= OUTPUT_MAX;
    return isSource && /^\uFEFF?\/\/go:build ignore\b/m.test(readFileSync(path, 'utf8'));
  } catch {
    return false; // The build reports a file that cannot be read.
  }
}
