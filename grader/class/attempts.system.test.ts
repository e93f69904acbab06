import { cpSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { buildPrograms } from '../grade/build.ts';
import { ResultsDirectory } from './directory.ts';
import { type ClassGrading, gradeClass } from './grade-class.ts';
import { gradingOf, newFolder, writeBroken, writeClass } from './samples.test-helper.ts';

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
  // Both attempts have the same code, and so its first time.
  expect(
    [last, ...otherAttempts].map((one) => [one.attempt, one.submitted, one.results.earned]),
  ).toEqual([
    [2, '2026-11-30T09:00:00', 7],
    [1, '2026-11-30T09:00:00', 7],
  ]);
  expect(last.later).toEqual(['2026-12-07T09:00:00']);
  expect(second.hasCode('ada/attempts/1')).toBe(true);
});

it('a regrade remembers that a later upload had no Raft', async () => {
  const [programs, folder] = [await buildPrograms(), newFolder()];
  const upload = (day: string): string => join(folder, `Raft_ada_attempt_${day}-09-00-00_raft`);
  cpSync(join(writeClass(), 'ada'), upload('2026-11-30'), { recursive: true });
  writeFileSync(`${upload('2026-12-07')}.pdf`, 'A report.');
  const out = join(newFolder(), 'results');
  await gradeClass(gradingOf({ folder, out, programs }));
  const again = join(newFolder(), 'results');
  const earlier = { from: await ResultsDirectory.open(out), only: 'latest' } as const;
  await gradeClass(gradingOf({ folder: writeBroken(), out: again, programs, earlier }));
  expect(await (await ResultsDirectory.open(again)).readRecord('ada')).toMatchObject({
    submitted: '2026-11-30T09:00:00',
    hasSkippedUpload: true,
    later: ['2026-12-07T09:00:00'],
  });
});

it('code that an export has twice keeps its first time, and changed code gets its own', async () => {
  const [programs, folder, out] = [
    await buildPrograms(),
    newFolder(),
    join(newFolder(), 'results'),
  ];
  const uploads = { ada: ['}', '}'], bob: ['}', '}}'] };
  for (const [login, codes] of Object.entries(uploads)) {
    for (const [at, code] of codes.entries()) {
      writeFileSync(
        join(folder, `Raft_${login}_attempt_2026-12-0${at + 1}-09-00-00_raft.ts`),
        code,
      );
    }
  }
  await gradeClass(gradingOf({ folder, out, programs }));
  expect(await (await ResultsDirectory.open(out)).readAll()).toMatchObject([
    { submitted: '2026-12-01T09:00:00', earlier: [], later: ['2026-12-02T09:00:00'] },
    {
      submitted: '2026-12-02T09:00:00',
      earlier: [{ submitted: '2026-12-01T09:00:00' }],
      later: [],
    },
  ]);
});
