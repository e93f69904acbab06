/** Lab 2T: runs a student's scenarios on right and wrong Rafts. */
import { existsSync } from 'node:fs';
import { dirname, join, relative, resolve, sep } from 'node:path';
import { buildEngine, buildFile } from '../../grade/build.ts';
import { InstallationError } from '../../run/installation-error.ts';
import { type Panel, readPanel } from '../../student-tests/panel.ts';
import { runStudentTests } from '../../student-tests/run-tests.ts';
import { UnusableFile } from '../../student-tests/scenarios.ts';
import { scoreLines, scoreOf, testRunLines } from '../../student-tests/score.ts';
import { refuseOn, UsageError } from '../command-line.ts';
import { read } from '../common/files.ts';
import { paint, print } from '../common/terminal.ts';
import { inProject, ROOT } from '../places.ts';

export interface OwnScenariosOptions {
  /** A file with other Rafts. */
  readonly panel?: string;
  /** Plays only the scenarios with this text in their names. */
  readonly test?: string;
  /** Plays only on these Rafts, and describes the runs in which scenarios fail. */
  readonly raft?: readonly string[];
  readonly jobs?: number;
}

/** Runs a file of scenarios, and returns the exit code: 0 for all points, otherwise 1. */
export async function runOwnScenarios(file: string, options: OwnScenariosOptions): Promise<0 | 1> {
  if (!existsSync(file)) {
    throw new UsageError(`There is no ${file}. Name the file with your scenarios: --file <file>`);
  }
  const { panel: named, raft, ...others } = options;
  const panel = withRafts(await panelOf(named), raft);
  const { path: tests, inputs } = await buildFile(resolve(file)).catch((error: unknown) => {
    if (error instanceof InstallationError) throw error;
    throw new UsageError(`${file} has the errors above.`); // esbuild has printed them.
  });
  const copied = fileOfAnotherLab(file, inputs);
  if (copied !== undefined) {
    throw new UsageError(`${file} imports ${copied}. Import only files directly in labs/.`);
  }
  const engine = await buildEngine('grader/student-tests/worker.ts');
  const isDetailed = raft !== undefined;
  const selected = { panel, engine, tests, source: file, isDetailed, ...others };
  const run = await runStudentTests(selected).catch(refuseOn(UnusableFile, file));
  print([paint('bold', `Lab 2T Students test, too — ${file}`), ...testRunLines(run, paint)]);
  if (!isDetailed && others.test === undefined) print(scoreLines(run, paint));
  return scoreOf(run).points === 100 && run.setAside.length === 0 ? 0 : 1;
}

/** @param inputs - The files that the scenarios import, relative to the kit's root. */
function fileOfAnotherLab(file: string, inputs: readonly string[]): string | undefined {
  const named = (path: string): string => relative(inProject('.'), path).replaceAll(sep, '/');
  const own = named(dirname(file));
  return inputs
    .map((input) => named(resolve(ROOT, input)))
    .find((path) => /^labs\/[^/]+\//.test(path) && !path.startsWith(`${own}/`));
}

/** The panel with only some of its Rafts. */
function withRafts(panel: Panel, ids: readonly string[] | undefined): Panel {
  if (ids === undefined) return panel;
  const unknown = ids.find((id) => panel.rafts.every((raft) => raft.id !== id));
  if (unknown !== undefined) {
    throw new UsageError(`There is no Raft ${unknown}. To see all, leave out --raft.`);
  }
  return { ...panel, rafts: panel.rafts.filter(({ id }) => ids.includes(id)) };
}

/** Returns the panel from `--panel`, or else the one in the students' folder, or else one built from the reference. */
async function panelOf(named: string | undefined): Promise<Panel> {
  const given = inProject('labs/2T/panel.json');
  const file = named ?? (existsSync(given) ? given : null);
  if (file !== null) {
    const panel = readPanel(await read(file));
    if (panel !== null) return panel;
    throw new UsageError(`${file} contains no Rafts. To make the file: npx raft-lab kit panel`);
  }
  if (!existsSync(join(ROOT, 'reference'))) {
    throw new UsageError('labs/2T/panel.json is missing. Ask your instructor for it.');
  }
  const { makePanel } = await import('../../mutants/panel.ts');
  return makePanel();
}
