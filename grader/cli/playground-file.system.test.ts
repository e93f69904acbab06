import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { scheduleText } from '../run/search/file.ts';
import { temporaryFolder } from '../sandbox/process/cleanup.ts';
import { raftLab } from '../testing/run.test-helper.ts';
import { scheduleFor } from '../viewer/playground/clusters.ts';

it.each(['replay', 'explain'])(
  '`%s` names a download of the playground as a schedule',
  async (command) => {
    const file = join(temporaryFolder(), 'raft-run.json');
    const steps = [{ id: 1, does: 'crash', server: 's1', at: 1 }] as const;
    writeFileSync(file, scheduleText({ ...scheduleFor(3), steps, shown: { now: 1 } }));
    const { code, text } = await raftLab(command, file);
    expect(text).toContain('is a schedule, and not a trace');
    expect(text).toContain('npx raft-lab play ');
    expect(code).toBe(2);
  },
);
