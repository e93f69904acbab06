/** Decides what loading does to the work: which files it replaces, and what the page says about it. */
import { counted } from '../../base/text/words.ts';
import type { SourceFiles } from '../lab-site.ts';
import { filesWhere, listOf } from './file-names.ts';
import {
  changedParts,
  filesOfPart,
  isUntouched,
  WORK_PARTS,
  type WorkPart,
  withParts,
} from './parts.ts';
import { looseFiles } from './picked-files.ts';
import { codeInZip, type PickedCode } from './picked-zip.ts';

export interface LoadSetting {
  /** The parts of the open lab, and its files. */
  readonly parts: readonly WorkPart[];
  readonly shown: SourceFiles;
  /** All files that students are given, as far as the page knows them. */
  readonly skeleton: SourceFiles;
  readonly contract: SourceFiles;
}

/** The work after a load, and the sentences for the student. */
export interface LoadOutcome {
  readonly files: SourceFiles;
  /** The files that were picked one by one; absent for a zip, which replaces whole parts. */
  readonly paths?: readonly string[];
  readonly sentences: readonly string[];
}

/** The name of each part, and a lab to which it belongs. */
const PART_WORDS: Readonly<Record<WorkPart, { readonly name: string; readonly lab: string }>> = {
  raft: { name: 'Raft', lab: '2A' },
  service: { name: 'service', lab: '3A' },
  module: { name: 'TLA+ module', lab: '2S' },
  practice: { name: 'TLA+ practice', lab: '2S' },
};

/**
 * Reads the picked files, and returns a function that applies them to the work. Reading takes time, in which the work
 * can change. Single files replace those of the same name, and a zip file replaces whole parts.
 *
 * @throws WorkError
 */
export async function readPicked(
  picked: readonly File[],
  work: SourceFiles,
  setting: LoadSetting,
): Promise<(work: SourceFiles) => LoadOutcome> {
  const [zip] = picked.length === 1 ? picked.filter(({ name }) => /\.zip$/i.test(name)) : [];
  if (zip !== undefined) {
    const code = await codeInZip(zip, setting);
    return (latest) => withZip(latest, { ...code, name: zip.name }, setting);
  }
  const files = await looseFiles(picked, work, setting);
  const sentences = [`Loaded ${listOf(Object.keys(files))}.`];
  return (latest) => ({ files: { ...latest, ...files }, paths: Object.keys(files), sentences });
}

/**
 * A zip can have more than the student wants: the solution of lab 3A, for example, has the stubs of a Raft. So it
 * replaces the student's own work on a part only if that is the open lab's part, or the only one in the zip.
 */
function withZip(
  work: SourceFiles,
  zip: PickedCode & { readonly name: string },
  { parts: openParts, skeleton }: LoadSetting,
): LoadOutcome {
  const pathsOf = (part: WorkPart): readonly string[] =>
    Object.keys(filesOfPart(zip.files, part, skeleton));
  const inZip = WORK_PARTS.filter((part) => pathsOf(part).length > 0);
  const whole: SourceFiles = Object.assign(
    {},
    ...inZip.map((part) => (zip.isWhole ? {} : missingFiles(zip.files, part, skeleton))),
    zip.files,
  );
  const different = changedParts(work, whole, skeleton);
  const hasOnlyStubs = (part: WorkPart): boolean => isUntouched(zip.files, part, skeleton);
  const parts = inZip.filter((part) => {
    const losesNothing = !different.includes(part) || isUntouched(work, part, skeleton);
    const isChosen = inZip.length === 1 || (openParts.includes(part) && !hasOnlyStubs(part));
    return losesNothing || isChosen;
  });
  const skipped = inZip.filter((part) => !parts.includes(part));
  const explain = (part: WorkPart): string => {
    const { name, lab } = PART_WORDS[part];
    return hasOnlyStubs(part)
      ? `Your ${name} stays as it is, because the zip has only its stubs.`
      : `Your ${name} stays as it is. To replace it, open lab ${lab} and load the zip again.`;
  };
  return {
    files: withParts(work, { files: whole, parts }, skeleton),
    sentences: [
      `Loaded ${counted(parts.flatMap(pathsOf).length, 'file')} from ${zip.name}.`,
      ...skipped.map(explain),
      ...(zip.leftOut.length === 0 ? [] : [`Left out: ${listOf(zip.leftOut)}.`]),
    ],
  };
}

/**
 * `raft-lab pack` leaves out the files of the skeleton that nothing imports yet, so they are added again. A part with a
 * file that the skeleton lacks has a layout of its own, and gets none of them.
 */
function missingFiles(loaded: SourceFiles, part: WorkPart, skeleton: SourceFiles): SourceFiles {
  const hasOwnLayout = Object.keys(filesOfPart(loaded, part, skeleton)).some(
    (path) => !(path in skeleton),
  );
  if (hasOwnLayout || part === 'practice') return {};
  return filesWhere(filesOfPart(skeleton, part, skeleton), (path) => !(path in loaded));
}
