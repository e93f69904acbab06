/** The work of `raft-lab class questions`. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { labs } from '../../../labs/index.ts';
import { plainly } from '../../base/text/visible.ts';
import { ResultsDirectory } from '../../class/directory.ts';
import { ALL_SHEETS, examineesOf, findExaminees } from '../../class/questions/examinees.ts';
import { readGivenLines } from '../../class/questions/given-lines.ts';
import { makeSheets, type SheetSettings } from '../../class/questions/make-sheets.ts';
import { renderSheets } from '../../class/questions/sheet-pages.tsx';
import { rememberedBase } from '../../class/remembered-folders.ts';
import { saltOfTerm } from '../../class/salt.ts';
import { buildPrograms } from '../../grade/build.ts';
import { hasQuestions } from '../../grade/questions/sheet.ts';
import { OutputFolder } from '../../output/folder.ts';
import type { SandboxLevel } from '../../sandbox/launch/level.ts';
import { defaultJobs } from '../../sandbox/process/capacity.ts';
import { printGaps } from '../class/gaps.ts';
import { storedSeeds, workingLevel } from '../class/settings.ts';
import { UsageError } from '../command-line.ts';
import { ProgressLine } from '../common/progress-line.ts';
import { counted, print } from '../common/terminal.ts';
import { inKit } from '../places.ts';

interface QuestionFlags {
  readonly lab?: string;
  readonly student?: string;
  readonly out?: string;
  readonly base?: readonly string[];
  readonly salt?: string;
  readonly attempt?: number;
  readonly sandbox?: SandboxLevel;
  readonly jobs?: number;
}

export async function writeQuestions(path: string, flags: QuestionFlags): Promise<void> {
  const results = await ResultsDirectory.open(path);
  const lab = chooseLab(results, flags.lab);
  const all = await examineesOf(results);
  if (all.length === 0) throw new UsageError(`${path} has no graded submission.`);
  const examinees = flags.student === undefined ? all : findExaminees(all, flags.student);
  const [only] = examinees.length === 1 ? examinees : [];
  const suffix = flags.student === undefined ? '' : `-${examinees[0]?.fileName}`;
  const folder = flags.out ?? unusedPath(join(path, '..', `questions-${lab.id}${suffix}`));
  const base = flags.base ?? (await rememberedBase([path]));
  const out = new OutputFolder(folder, { inputs: [path, ...base] });

  const progress = new ProgressLine();
  const showProgress = (done: number): void =>
    progress.show(`Made ${done} of ${counted(examinees.length, 'sheet')}.`);
  const settings: SheetSettings = {
    results,
    lab,
    salt: saltOf(results, flags),
    attempt: flags.attempt ?? 1,
    givenLines: await readGivenLines([inKit('skeleton'), inKit('skeleton/go'), ...base]),
    sandbox: await workingLevel(flags.sandbox ?? results.manifest.sandbox),
    programs: await buildPrograms(),
    jobs: flags.jobs ?? defaultJobs(),
    onProgress: showProgress,
  };
  showProgress(0);
  const sheets = await makeSheets(examinees, settings).finally(() => progress.clear());
  // The pages have names, code and keys, so they stay out of git, like the results.
  await out.write(new Map([['.gitignore', '*\n'], ...renderSheets(sheets, lab.id)]));

  for (const { examinee, sheet } of sheets)
    if (sheet.shortfall !== null) print([`${examinee.name}: ${sheet.shortfall}`]);
  if (flags.student === undefined) await printGaps([path]);
  const asked = sheets.filter(({ sheet }) => sheet.questions.length > 0);
  const page = plainly(join(folder, `${only?.fileName ?? ALL_SHEETS}.html`));
  print([
    `Wrote questions on lab ${lab.id} for ${asked.length} of ${counted(sheets.length, 'student')}. See ${page}.`,
  ]);
  if (sheets.some(({ isFault }) => isFault)) process.exitCode = 1;
}

function chooseLab({ path, manifest }: ResultsDirectory, named?: string): SheetSettings['lab'] {
  const graded = manifest.labs.map(({ id }) => id);
  const id = named?.toUpperCase() ?? graded.filter(hasQuestions).sort().at(-1) ?? '';
  const lab = labs.find((one) => one.id === id);
  if (lab !== undefined && hasQuestions(id)) return { ...lab, id };
  throw new UsageError(
    named === undefined
      ? `${path} has none of the labs 2A to 2D, which have questions. If its submissions have a Raft, name one of these labs with --lab.`
      : `Lab ${plainly(named)} has no questions. Name one of 2A to 2D.`,
  );
}

/** The salt of the grading. After a grading with public seeds, the questions still need a secret. */
function saltOf(results: ResultsDirectory, flags: Pick<QuestionFlags, 'salt'>): string {
  return storedSeeds(flags, undefined, results).salt ?? saltOfTerm(join(results.path, '..'));
}

/** `questions-2B`, or else `questions-2B-2`. */
function unusedPath(path: string): string {
  let unused = path;
  for (let count = 2; existsSync(unused); count++) unused = `${path}-${count}`;
  return unused;
}
