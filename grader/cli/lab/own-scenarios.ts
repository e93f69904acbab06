/** Lab 2T: runs a student's scenarios on correct and wrong Rafts. */
import { existsSync } from 'node:fs';
import { dirname, join, relative, sep } from 'node:path';
import { buildProgram } from '../../grade/build.ts';
import { compileScenarios, sourcesOfScript } from '../../practice/own-scenarios/compile.ts';
import { runStudentTests } from '../../practice/own-scenarios/run-tests.ts';
import { UnusableFile } from '../../practice/own-scenarios/scenarios.ts';
import { isComplete, scoreLines, testRunLines } from '../../practice/own-scenarios/score.ts';
import { readSubjects, type TestSubjects } from '../../practice/own-scenarios/test-subjects.ts';
import { whyNot } from '../../sandbox/launch/launch.ts';
import { CLASS_LEVEL } from '../../sandbox/launch/level.ts';
import { ROOT } from '../../sandbox/root.ts';
import { refuseOn, UsageError } from '../command-line.ts';
import { read } from '../common/files.ts';
import { paint, print } from '../common/terminal.ts';
import { inProject } from '../places.ts';

export interface OwnScenariosOptions {
  /** A file with other Rafts. */
  readonly subjects?: string;
  /** Plays only the scenarios with this text in their names. */
  readonly test?: string;
  /** Plays only on these Rafts, and describes the runs in which scenarios fail. */
  readonly raft?: readonly string[];
  readonly jobs?: number;
}

/** Runs a file of scenarios, and returns the exit code: 0 if they leave nothing to do, otherwise 1. */
export async function runOwnScenarios(file: string, options: OwnScenariosOptions): Promise<0 | 1> {
  if (!existsSync(file)) {
    throw new UsageError(`There is no ${file}. Name the file with your scenarios: --file <file>`);
  }
  const { subjects: subjectsFile, raft, ...others } = options;
  const subjects = withRafts(await subjectsOf(subjectsFile), raft);
  const script = await compileScenarios(file);
  const copied = fileOfAnotherLab(file, sourcesOfScript(script));
  if (copied !== undefined) {
    throw new UsageError(`${file} imports ${copied}. Import no file of another lab.`);
  }
  const program = await buildProgram('grader/practice/own-scenarios/worker.ts');
  const isDetailed = raft !== undefined;
  // The file may be somebody else's, so it gets the strongest level that works, as a class does.
  const sandbox = whyNot('os') === null ? 'os' : CLASS_LEVEL;
  const selected = { subjects, program, script, sandbox, isDetailed, ...others };
  const run = await runStudentTests(selected).catch(refuseOn(UnusableFile, file));
  print([paint('bold', `Lab 2T Students test, too — ${file}`), ...testRunLines(run, paint)]);
  if (!isDetailed && others.test === undefined) print(scoreLines(run, paint));
  return isComplete(run) ? 0 : 1;
}

/** Matches a path in a lab's folder, such as `labs/2A/`. `labs/shared/` is no lab. */
const IN_A_LAB = /^labs\/(?!shared\/)[^/]+\//;

/**
 * Returns a file that the scenarios import from the folder of another lab, if there is one.
 *
 * @param inputs - The files that the scenarios import.
 */
function fileOfAnotherLab(file: string, inputs: readonly string[]): string | undefined {
  const fromProject = (path: string): string => relative(inProject('.'), path).replaceAll(sep, '/');
  const ownFolder = fromProject(dirname(file));
  return inputs
    .map(fromProject)
    .find((path) => IN_A_LAB.test(path) && !path.startsWith(`${ownFolder}/`));
}

/** The test subjects with only some of the Rafts. */
function withRafts(subjects: TestSubjects, ids: readonly string[] | undefined): TestSubjects {
  if (ids === undefined) return subjects;
  const unknown = ids.find((id) => subjects.rafts.every((raft) => raft.id !== id));
  if (unknown !== undefined) {
    throw new UsageError(`There is no Raft ${unknown}. To see all, leave out --raft.`);
  }
  return { ...subjects, rafts: subjects.rafts.filter(({ id }) => ids.includes(id)) };
}

/** Returns the test subjects from `--subjects`, or else those in the students' folder, or else those built from the model solution. */
async function subjectsOf(named: string | undefined): Promise<TestSubjects> {
  const given = inProject('labs/2T/panel.json');
  const file = named ?? (existsSync(given) ? given : null);
  if (file !== null) {
    const subjects = readSubjects(await read(file));
    if (subjects !== null) return subjects;
    throw new UsageError(`${file} contains no Rafts. To make the file: npx raft-lab kit subjects`);
  }
  if (!existsSync(join(ROOT, 'labs/solutions'))) {
    throw new UsageError('labs/2T/panel.json is missing. Ask your instructor for it.');
  }
  const { makeSubjects } = await import('../../publish/handout/lab-2t/subjects.ts');
  return makeSubjects();
}
