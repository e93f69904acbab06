/** The correct Rafts on which `raft-lab course check` plays private scenarios. */
import { existsSync } from 'node:fs';
import { type CorrectRaft, readSubjects } from '../../practice/own-scenarios/test-subjects.ts';
import { IS_PACKAGE } from '../../publish/handout/prebuilt.ts';
import { SubmissionError } from '../../run/submission-error.ts';
import { compile } from '../../worker/local/compile.ts';
import { refuseOn, UsageError } from '../command-line.ts';
import { whileBuilding } from '../common/building.ts';
import { checkSubmission, read } from '../common/files.ts';
import { counted } from '../common/terminal.ts';
import { inProject } from '../places.ts';

export interface RaftChoice {
  /** A file from `raft-lab kit subjects`. */
  readonly subjects?: string;
  /** Folders with the instructor's own solutions. */
  readonly raft?: readonly string[];
}

export interface CorrectRafts {
  readonly rafts: readonly CorrectRaft[];
  /** Says which Rafts these are, such as `the reference and its 60 variants`. */
  readonly origin: string;
}

/**
 * Returns the Rafts that the options name. By default, a clone has the reference and all variants. The package has no
 * Raft, because students may have it, but the students' folder around it may have those of lab 2T.
 */
export async function correctRafts({ subjects, raft = [] }: RaftChoice): Promise<CorrectRafts> {
  const named = [
    ...(subjects === undefined ? [] : [await inFile(subjects)]),
    ...raft.map(inFolder),
  ];
  if (named.length > 0) {
    const origin = named.map((one) => one.origin).join(', and ');
    return { rafts: named.flatMap(({ rafts }) => rafts), origin };
  }
  if (IS_PACKAGE) {
    const given = inProject('labs/2T/panel.json');
    return existsSync(given) ? inFile(given) : { rafts: [], origin: '' };
  }
  const { allCorrectRafts } = await import('../../mutants/test-subjects.ts');
  const rafts = allCorrectRafts();
  return { rafts, origin: `the reference and its ${rafts.length - 1} variants` };
}

async function inFile(file: string): Promise<CorrectRafts> {
  const rafts = (readSubjects(await read(file))?.rafts ?? [])
    .filter(({ kind }) => kind === 'right')
    .map(
      ({ id, lacks, bundle: code }): CorrectRaft => ({
        id,
        lacks,
        isExtended: false,
        code: async () => code,
      }),
    );
  if (rafts.length === 0) {
    throw new UsageError(
      `${file} contains no correct Rafts. To make the file, run this in a clone: npx raft-lab kit subjects`,
    );
  }
  return { rafts, origin: `the ${counted(rafts.length, 'correct Raft')} in ${file}` };
}

function inFolder(folder: string): CorrectRafts {
  checkSubmission(folder);
  const code = () =>
    whileBuilding(folder, () => compile(folder)).catch(refuseOn(SubmissionError, folder));
  return { rafts: [{ id: folder, code }], origin: `the Raft in ${folder}` };
}
