/**
 * Finds the kit's files and the user's files. The user's folder, with `skeleton/` and `out/`, is called the project.
 *
 * In a clone and in a students' folder, the kit and the project are the same folder. The installed npm package lies
 * somewhere else, and no command writes into it. A clone's command also takes a students' folder that it runs in.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { languageIn } from '../grade/code.ts';
import { IS_PACKAGE } from '../publish/handout/prebuilt.ts';
import { ROOT } from '../sandbox/root.ts';

/** The program of the command in a clone. */
export const RAFT_LAB: string = join(ROOT, 'grader/cli/raft-lab.mjs');

/** The program of the command in a clone or in the package. A students' folder does not have it. */
export const LAUNCHER: string = IS_PACKAGE ? join(ROOT, '../grader/cli/raft-lab.mjs') : RAFT_LAB;

/** Starts a program of a clone that is not the command. Its first argument is the program's main file. */
export const FROM_SOURCES: string = join(ROOT, 'grader/cli/from-sources.mjs');

/** The kinds of task that `entries/task-worker.ts` serves. */
export type TaskKind = 'models' | 'opinions' | 'mistakes' | 'conformance' | 'trials';

/** The arguments with which Node.js starts a process for such tasks. */
export function taskWorkerArgs(kind: TaskKind): readonly string[] {
  return [FROM_SOURCES, 'grader/cli/entries/task-worker.ts', kind];
}

/** Matches `scenarios.md`, and source files such as `scenarios.ts`. It does not match tests, such as `lab.test.ts`. */
const SCENARIO_FILE = /^(scenarios\.md|[\w-]+\.ts)$/;

/** Makes a path in the kit relative to the current folder, so that commands work from any folder. */
export function inKit(path: string): string {
  return fromHere(join(ROOT, path));
}

/** Returns a path among the user's files, such as `skeleton` or `out`, relative to the current folder. */
export function inProject(path: string): string {
  const around = projectAround(process.cwd());
  const isStudentsFolder = existsSync(join(around, 'grader/engine'));
  return fromHere(join(IS_PACKAGE || isStudentsFolder ? around : ROOT, path));
}

/** The folder of the user's Raft, for commands that name none. */
export function usualRaft(): string {
  const skeleton = inProject('skeleton');
  if (existsSync(skeleton)) return skeleton;
  const hasRaftHere = languageIn('.') !== undefined;
  return hasRaftHere ? '.' : skeleton;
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
  const headingInMarkdown = `^### ${id} `;
  // Matches `'2A.3'`, but not after `basis:` or `needsCode:`, where the id only refers to the scenario.
  const idInCode = `(?<!(?:[bB]asis|needsCode): .*)'${id}'`;
  const start = new RegExp(`${headingInMarkdown}|${idInCode}`);
  for (const folder of [inProject(`labs/${lab}`), inKit(`labs/${lab}`)].filter(existsSync)) {
    for (const name of readdirSync(folder).filter((file) => SCENARIO_FILE.test(file))) {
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
