import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { labs } from '../../../../labs/index.ts';
import type { SkeletonLanguage } from '../../../grade/course/course.ts';
import { writeFiles } from '../../../output/folder.ts';
import { LATE_LABS } from './from-reference.ts';
import { RAFT_TRACK, solutionFiles, solvedLabs, trackOf } from './solution.ts';

export const root = mkdtempSync(join(tmpdir(), 'raft-solutions-'));
export const raftIds = labs.map(({ id }) => id);
const isEarly = (lab: string): boolean => !LATE_LABS.includes(lab);
export const stages = await Promise.all(
  solvedLabs.filter(isEarly).map((lab) => stageOf(lab, 'typescript')),
);
export const goStages = await Promise.all(
  RAFT_TRACK.filter(isEarly).map((lab) => stageOf(lab, 'go')),
);
export const lateStages = await Promise.all(LATE_LABS.map((lab) => stageOf(lab, 'typescript')));
export const lateGoStages = await Promise.all(['2F', '2G'].map((lab) => stageOf(lab, 'go')));
export const goServiceStages = await Promise.all(trackOf('3A').map((lab) => stageOf(lab, 'go')));

async function stageOf(lab: string, language: SkeletonLanguage) {
  const ids = raftIds.includes(lab) ? raftIds : trackOf(lab);
  const at = ids.indexOf(lab);
  const files = await solutionFiles(lab, language);
  const folder = join(root, language === 'go' ? 'go' : 'skeleton', lab);
  await writeFiles(folder, files);
  return {
    lab,
    language,
    files,
    folder,
    ids,
    solved: ids.slice(0, at + 1),
    next: ids[at + 1] ?? '',
  };
}
