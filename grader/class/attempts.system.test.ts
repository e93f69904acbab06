import { cpSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { buildPrograms } from '../grade/build.ts';
import { ResultsDirectory } from './directory.ts';
import { type ClassGrading, gradeClass } from './grade-class.ts';
import { withOpen } from './intake/open-submission.ts';
import { submissionsOf } from './regrade.ts';
import { gradingOf, newFolder, writeClass } from './samples.test-helper.ts';

it('a regrade keeps the attempts that its export lacks', async () => {
  const [programs, folder] = [await buildPrograms(), newFolder()];
  const upload = (day: string): string => join(folder, `Raft_ada_attempt_${day}-09-00-00_raft`);
  const grade = async (earlier: ClassGrading['earlier']): Promise<ResultsDirectory> => {
    const out = join(newFolder(), 'results');
    await gradeClass(gradingOf({ folder, out, programs, attempt: 'best', earlier }));
    return ResultsDirectory.open(out);
  };
  cpSync(join(writeClass(), 'ada'), upload('2026-11-30'), { recursive: true });
  const from = await grade(null);
  renameSync(upload('2026-11-30'), upload('2026-12-07'));
  const second = await grade({ from, only: 'latest' });
  const { otherAttempts = [], ...last } = await second.withAttempts(await second.read('ada'));
  expect([last, ...otherAttempts].map((one) => [one.submitted, one.results.earned])).toEqual([
    ['2026-12-07T09:00:00', 7],
    ['2026-11-30T09:00:00', 7],
  ]);
  expect(second.hasCode('ada/attempts/1')).toBe(true);
});

it('a regrade remembers that a later upload had no Raft', async () => {
  const [programs, folder] = [await buildPrograms(), newFolder()];
  const upload = (day: string): string => join(folder, `Raft_ada_attempt_${day}-09-00-00_raft`);
  cpSync(join(writeClass(), 'ada'), upload('2026-11-30'), { recursive: true });
  writeFileSync(`${upload('2026-12-07')}.pdf`, 'A report.');
  const out = join(newFolder(), 'results');
  await gradeClass(gradingOf({ folder, out, programs }));
  const [stored] = await submissionsOf(await ResultsDirectory.open(out));
  const options = { programs, sandbox: 'none', skeleton: new Set<string>() } as const;
  const open = await withOpen(stored?.attempts[0] ?? null, options, async (one) => one);
  expect(open).toMatchObject({ submitted: '2026-11-30T09:00:00', hasSkippedUpload: true });
});
