/**
 * Finds the kit's files and the user's files. The user's folder, with `skeleton/` and `out/`, is called the project.
 *
 * In a clone and in a students' folder, the kit and the project are the same folder. The installed npm package lies
 * somewhere else, and no command writes into it.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { languageIn } from '../grade/code.ts';
import { IS_PACKAGE } from '../publish/handout/prebuilt.ts';
import { ROOT } from '../sandbox/root.ts';

/** The program of the command in a clone. */
export const RAFT_LAB: string = join(ROOT, 'grader/cli/raft-lab.mjs');

/** Makes a path in the kit relative to the current folder, so that commands work from any folder. */
export function inKit(path: string): string {
  return fromHere(join(ROOT, path));
}

/** Returns a path among the user's files, such as `skeleton` or `out`, relative to the current folder. */
export function inProject(path: string): string {
  return fromHere(join(IS_PACKAGE ? projectAround(process.cwd()) : ROOT, path));
}

/** The folder of the user's Raft, for commands that name none. */
export function usualRaft(): string {
  const skeleton = inProject('skeleton');
  return !existsSync(skeleton) && languageIn('.') !== undefined ? '.' : skeleton;
}

/** The handout of a lab: the user's copy, or else the kit's. */
export function handoutOf(lab: string): string {
  const path = `labs/${lab}/README.md`;
  return existsSync(inProject(path)) ? inProject(path) : inKit(path);
}

/**
 * Finds the place where a scenario is written, as `file:line`. The user's copy of the lab is searched before the kit's.
 * A clone has the scenarios in `.ts` files. A students' folder and the package list them in `scenarios.md`.
 */
export function scriptOf(lab: string, id: string): string | undefined {
  // Matches the scenario's heading in Markdown, or its quoted id in code. An id after `basis:` or `needsCode:` only
  // refers to the scenario.
  const start = new RegExp(`^### ${id} |(?<!(?:[bB]asis|needsCode): .*)'${id}'`);
  for (const folder of [inProject(`labs/${lab}`), inKit(`labs/${lab}`)].filter(existsSync)) {
    for (const name of readdirSync(folder).filter((one) =>
      /^(scenarios\.md|[\w-]+\.ts)$/.test(one),
    )) {
      const lines = readFileSync(join(folder, name), 'utf8').split('\n');
      const at = lines.findIndex((line) => start.test(line));
      if (at >= 0) return `${join(folder, name)}:${at + 1}`;
    }
  }
  return undefined;
}

/** Returns the students' folder that contains a folder. If there is none, it returns the folder itself. */
export function projectAround(start: string): string {
  for (let folder = start; folder !== dirname(folder); folder = dirname(folder)) {
    if (languageIn(join(folder, 'skeleton')) !== undefined) return folder;
  }
  return start;
}

function fromHere(path: string): string {
  return relative(process.cwd(), path) || '.';
}
