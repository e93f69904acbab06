/** Grades whole labs in this process, with the points that `grade` gives. */
import { compiledOnce } from '../formal/conformance/spec-query.ts';
import { readableSpec } from '../formal/conformance/spec-source.ts';
import { gradeOf, playJobs } from '../grade/scenario-jobs.ts';
import { applyBasis } from '../run/basis.ts';
import { type Lab, mainFilesOf, RAFT_FILE } from '../run/lab.ts';
import { gradeLab, type LabGrade } from '../run/points.ts';
import type { Bundle } from '../sandbox/compile/bundle.ts';
import { LOADERS } from '../worker/loaders.ts';
import { UNWATCHED } from './gradings.ts';

const specification = compiledOnce(await readableSpec());

export function gradeWholeLab(code: Bundle, lab: Lab, firstSeed = 1): LabGrade {
  const [main = RAFT_FILE] = mainFilesOf([lab]);
  const doJob = LOADERS[main](code, {})({ labs: [lab], specification });
  const grades = lab.scenarios.map((scenario) =>
    gradeOf(
      scenario,
      playJobs(scenario).map((job) => doJob({ ...job, seed: job.seed + firstSeed - 1 }, UNWATCHED)),
    ),
  );
  return gradeLab(lab, applyBasis(lab, grades));
}
