/** Loads the parts of a lab. The optional labs and the skeleton of lab 3 load only when they are opened. */
import { labs as usualLabs } from '../../../labs/index.ts';
import { applyCourse } from '../../grade/course/apply.ts';
import { isServiceLab, type Lab } from '../../run/lab.ts';
import { textAt } from '../engine/isolated-worker.ts';
import {
  LAB_FILES,
  type LabSiteData,
  labDataOf,
  type SourceFiles,
  type WebLabData,
} from '../lab-site.ts';

export interface LoadedLab {
  readonly lab: Lab;
  /** The labs of the course that are loaded. They include all before this one. */
  readonly course: readonly Lab[];
  readonly data: WebLabData;
  /** The skeleton of lab 3; `null` in other labs. */
  readonly service: SourceFiles | null;
}

export async function loadLab(site: LabSiteData, id: string): Promise<LoadedLab> {
  const isUsual = usualLabs.some((lab) => lab.id === id);
  const [known, data] = await Promise.all([
    isUsual ? usualLabs : import('../../../labs/optional.ts').then(({ allLabs }) => allLabs),
    textAt(labDataOf(id)),
  ]);
  const course = site.course === undefined ? known : applyCourse(site.course, known);
  const lab = course.find((one) => one.id === id);
  if (lab === undefined) throw new Error(`the site has no lab ${id}`);
  const service = isServiceLab(lab) ? JSON.parse(await textAt(LAB_FILES.kvSkeleton)) : null;
  return { lab, course, data: JSON.parse(data), service };
}
