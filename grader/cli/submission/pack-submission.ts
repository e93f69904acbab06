/** Packs a student's work into a zip file, and grades that file as an instructor does. */

import { relative } from 'node:path';
import { allLabs } from '../../../labs/optional.ts';
import { plainly } from '../../base/text/visible.ts';
import { counted } from '../../base/text/words.ts';
import { filesInFolder } from '../../class/intake/handed-in.ts';
import { importedFiles } from '../../class/intake/imported-files.ts';
import { withOpen } from '../../class/intake/open-submission.ts';
import { buildPrograms } from '../../grade/build.ts';
import { codeIn } from '../../grade/code.ts';
import { kitLine, thisKit } from '../../grade/kit.ts';
import { Session, type SessionOptions } from '../../grade/session.ts';
import { OutputFile } from '../../output/file.ts';
import type { FileMap } from '../../output/folder.ts';
import { zipped } from '../../publish/handout/files.ts';
import { kitSkeleton } from '../../publish/handout/kit-files.ts';
import { readStarters } from '../../publish/handout/starters.ts';
import { fileOf, mainFilesOf, modulesOf, RAFT_FILE } from '../../run/lab.ts';
import { MAIN_CODE, type MainFile } from '../../run/lab-kinds.ts';
import type { Grade } from '../../run/points.ts';
import { shellWord } from '../../run/report/replay-hint.ts';
import { totals } from '../../run/report/terminal.ts';
import { SubmissionError } from '../../run/submission-error.ts';
import { contractNotes } from '../../sandbox/files/contract.ts';
import { DEFAULT_LEVEL } from '../../sandbox/launch/level.ts';
import { compile } from '../../worker/local/compile.ts';
import { refuseOn, UsageError } from '../command-line.ts';
import { prepareWork } from '../common/begin-labs.ts';
import { buildNotes, whileBuilding } from '../common/building.ts';
import { labsOnOffer, openCourse } from '../common/course.ts';
import { requireLanguage } from '../common/files.ts';
import { ProgressLine } from '../common/progress-line.ts';
import { selectLabs } from '../common/selection.ts';
import { paint, print } from '../common/terminal.ts';
import { checkLevel } from '../doctor.ts';
import { inKit, inProject } from '../places.ts';

/** The options of `raft-lab pack`. */
export interface PackOptions {
  readonly out: string;
  readonly lab?: readonly string[];
  readonly course?: string;
  readonly jobs?: number;
}

export async function packSubmission(folder: string, options: PackOptions): Promise<Grade> {
  const { out } = options;
  const from = labsOnOffer(await openCourse(options.course), options);
  const labs = selectLabs({ ...options, from });
  await prepareWork(folder, labs);
  if (!/\.zip$/i.test(out)) throw new UsageError(`--out ${out}: the name must end in .zip.`);
  const zip = new OutputFile(out, { inputs: [folder, options.course], makesFolder: true });
  const refuse = refuseOn(SubmissionError, `Nothing was packed. ${folder} cannot be loaded`);
  const mains = mainFilesOf(labs);
  if (mains.includes(RAFT_FILE)) requireLanguage(folder, 'pack');
  const code = await collectWork(folder, labs.map(fileOf)).catch(refuse);
  const archive = Buffer.from(zipped(code));
  const files = async () => [{ path: 'raft.zip', size: archive.length, read: async () => archive }];
  const programs = await buildPrograms();
  const opening = { programs, sandbox: DEFAULT_LEVEL, skeleton: new Set<string>(), labs };
  // Unpacks the archive as the grading of a class does. `path` is the folder with the unpacked work.
  return withOpen({ files }, opening, async ({ path, problem }) => {
    if (problem !== null) refuse(problem);
    // Code that cannot be loaded earns nothing, so it must not replace an earlier file.
    const packed = mains.filter((one) => one === RAFT_FILE || code.has(codeIn(folder, one).file));
    for (const main of packed) {
      await whileBuilding(folder, () => compile(path, { main }), [main]).catch(refuse);
    }
    zip.write(archive);
    print([`Wrote ${counted(code.size, 'file')} to ${out}. Grading it now.`]);
    print((await contractNotes(path)).map((note) => paint('yellow', plainly(`Note: ${note}`))));
    const grade = await gradeWithProgress({ folder: path, labs, programs }, options);
    const lost = grade.labs.find(({ earned, points }) => earned < points);
    const why = `To see the failures: npx raft-lab grade ${shellWord(folder)} --lab ${lost?.id}`;
    const warnings = await whileBuilding(folder, () => buildWarnings(folder, packed), packed);
    print([
      ...totals(grade, paint),
      ...(lost === undefined ? [] : [why]),
      ...warnings.map((text) => paint('yellow', plainly(`Warning: ${text}`))),
      `Hand in ${out}.${mains.length > 0 ? ' Your instructor may grade it with other seeds.' : ''}`,
      kitLine(await thisKit()),
    ]);
    return grade;
  });
}

/**
 * Returns the files to pack: the Raft and the service with the files that they import, and the TLA+ modules.
 *
 * @param graded - The files that the selected labs judge. Only a mistake in one of these stops the packing. Any other
 *   part except the Raft is left out if it is still as it was handed out.
 */
async function collectWork(folder: string, graded: readonly string[]): Promise<FileMap> {
  const files = await filesInFolder(folder);
  const work = new Map<string, Buffer>();
  const unlessGraded = (main: MainFile) => (error: unknown) => {
    if (graded.includes(main) || !(error instanceof SubmissionError)) throw error;
    return [];
  };
  const starters = await startersFor(folder);
  const isUnchanged = ([path, content]: readonly [string, Buffer]): boolean =>
    content.toString().replaceAll('\r\n', '\n') === starters.get(`skeleton/${path}`);
  const add = (name: string, part: readonly (readonly [string, Buffer])[]): void => {
    if (name !== RAFT_FILE && !graded.includes(name) && part.every(isUnchanged)) return;
    for (const [path, content] of part) work.set(path, content);
  };
  for (const name of MAIN_CODE) {
    const { exists, compiler } = codeIn(folder, name);
    const main = files.find(({ path }) => path.toLowerCase() === name);
    if (exists && compiler !== undefined) {
      const sources = await compiler.sources().catch(unlessGraded(name));
      add(
        name,
        [...sources].map(([path, text]) => [path, Buffer.from(text)]),
      );
    } else if (main !== undefined) {
      add(name, [...(await importedFiles(main, name, files).catch(unlessGraded(name)))]);
    }
  }
  const { file } = codeIn(folder);
  if (graded.includes(RAFT_FILE) && !work.has(file)) {
    throw new SubmissionError(`${file} is not a file.`);
  }
  for (const name of modulesOf(allLabs)) {
    const module = files.find(({ path }) => path.toLowerCase() === name.toLowerCase());
    if (module !== undefined) add(name, [[name, await module.read()]]);
  }
  return work;
}

/**
 * Returns the files as they were handed out. The result is empty if the student edits the skeleton in a clone of the
 * kit, because the originals are then overwritten.
 */
async function startersFor(folder: string): Promise<FileMap> {
  const starters = await readStarters(inProject('.'));
  return starters.size > 0 || relative(folder, inKit('skeleton')) === '' ? starters : kitSkeleton();
}

async function buildWarnings(folder: string, parts: readonly string[]): Promise<readonly string[]> {
  const compilers = parts.flatMap((part) => codeIn(folder, part).compiler ?? []);
  const warnings = new Set(compilers.length === 0 ? [] : await buildNotes(folder));
  for (const compiler of compilers)
    for (const text of await compiler.warnings()) warnings.add(text);
  return [...warnings];
}

async function gradeWithProgress(
  grading: Pick<SessionOptions, 'folder' | 'labs' | 'programs'>,
  { jobs }: PackOptions,
): Promise<Grade> {
  checkLevel(DEFAULT_LEVEL);
  const progress = new ProgressLine();
  const session = await Session.open({
    ...grading,
    ...(jobs === undefined ? {} : { jobs }),
    seedChoice: { firstSeed: 1 },
    sandbox: DEFAULT_LEVEL,
    onScenario: (_lab, { id }) => progress.show(`Graded ${id}.`),
  });
  try {
    return await session.grade();
  } finally {
    progress.clear();
    await session.close();
  }
}
