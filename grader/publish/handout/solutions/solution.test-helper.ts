import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { labs } from '../../../../labs/index.ts';
import { below, writeFiles } from '../files.ts';
import { solutionFiles, solvedLabs, trackOf } from './solution.ts';

export const root = mkdtempSync(join(tmpdir(), 'raft-solutions-'));
export const raftIds = labs.map(({ id }) => id);
export const stages = await Promise.all(
  solvedLabs.map(async (lab) => {
    const ids = raftIds.includes(lab) ? raftIds : trackOf(lab);
    const at = ids.indexOf(lab);
    const files = await solutionFiles(lab);
    const folder = join(root, 'skeleton', lab);
    await writeFiles(root, below(`skeleton/${lab}`, files));
    return { lab, files, folder, ids, solved: ids.slice(0, at + 1), next: ids[at + 1] ?? '' };
  }),
);
