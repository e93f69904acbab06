/**
 * The commands and exports of each release, and files that it wrote.
 *
 * `<version>.json` lists the scripts, the commands with their arguments and flags, and the exports of the public modules.
 *
 * `<version>.zip` has files that this version wrote for lab 2A with one seed. In `submissions/`, ada is right, bob breaks
 * a safety rule, and cy has no Raft. `results/` and its shards `part-1/` and `part-2/` have the salt `pepper`.
 * `gradebook.csv` comes from `results/`, `policy.json` and `times.csv`. `grade.json` and `trace.jsonl` are bob's.
 * `panel.json` is cut down to two Rafts, and `scenarios.ts` is the example of lab 2T.
 */
import { mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { unzipSync } from 'fflate';

export const RELEASES = ['0.1.0', '0.3.2'] as const;

export interface Inventory {
  readonly scripts: readonly string[];
  /** Arguments such as `<folder>`, and flags with a valid value, such as `--to canvas`. */
  readonly commands: Readonly<Record<string, readonly string[]>>;
  /** Names such as `follow` and `type World`, by the path of their module. */
  readonly modules: Readonly<Record<string, readonly string[]>>;
}

export function inventoryOf(version: string): Inventory {
  return JSON.parse(readFileSync(new URL(`${version}.json`, import.meta.url), 'utf8'));
}

/** Unpacks the files of a release into a new folder. Returns a function that makes paths in it. */
export function filesOfRelease(version: string): (path: string) => string {
  const folder = mkdtempSync(join(tmpdir(), 'raft-release-'));
  const files = unzipSync(readFileSync(new URL(`${version}.zip`, import.meta.url)));
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), content);
  }
  return (path) => join(folder, path);
}
