import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { buildPrograms } from '../../grade/build.ts';
import { fileOf, read, zipped } from './exports.test-helper.ts';
import { both } from './hostile-exports.test-helper.ts';
import { withOpen } from './open-submission.ts';
import { onDisk, raft, under, zip } from './shapes.test-helper.ts';

/** The start of the file names of two students on each platform. The students choose the rest. */
const PLATFORMS = {
  Moodle: ['Ada_101_assignsubmission_file_', 'Mal_102_assignsubmission_file_'],
  Canvas: ['ada_101_7_', 'mal_102_8_'],
  'Canvas without names': ['anon_Ab3dE_7_', 'anon_Xy9zQ_8_'],
  Blackboard: ['Lab_ada_attempt_2026-11-30-22-15-00_', 'Lab_mal_attempt_2026-11-30-22-15-00_'],
  Brightspace: ['9-101 - Ada - Nov 30, 2026 1015 PM - ', '9-102 - Mal - Nov 30, 2026 1015 PM - '],
} as const;

const LATER = 'attempt_2030-01-01-00-00-00';

describe.each(Object.entries(PLATFORMS))('in an export of %s', (_, [ada, mal]) => {
  const honest = { [`${ada}raft.zip`]: zip(raft('ada')), [`${mal}raft.zip`]: zip(raft('mal')) };
  const forged = zip(raft('forged'));

  it('a file name cannot add a file to another student, or add a student', async () => {
    const [before] = (await read(onDisk(honest))).all;
    const endings = Object.values(PLATFORMS).flatMap(([start]) => [
      `${start}raft.zip`,
      `x_${start}raft.zip`,
      `\n${start}raft.zip`,
    ]);
    for (const ending of [...endings, `x_ada_${LATER}_raft.zip`]) {
      const { all } = await read(zipped('class.zip', { ...honest, [`${mal}${ending}`]: forged }));
      expect(all, ending).toEqual([before, expect.anything()]);
    }
  });

  it.each([
    ['names another student', '(ada)'],
    ['names another submission', '(ada_101)'],
    ['is slow to search', '('.repeat(900_000)],
  ])('a text file that %s is no receipt of Blackboard', async (_what, text) => {
    const [before] = (await read(onDisk(honest))).all;
    const files = {
      ...honest,
      ...fileOf(`${mal}x_${LATER}.txt`, text),
      [`${mal}x_${LATER}_raft.zip`]: forged,
    };
    expect((await read(onDisk(files))).all).toEqual([before, expect.anything()]);
  });
});

it('a path that is too deep does not spoil a class in an archive in an archive', async () => {
  const deep = under('mal', fileOf(`${'a/'.repeat(30)}x.ts`, ''));
  const inner = zip({ ...under('ada', raft('ada')), ...under('bo', raft('bo')), ...deep });
  const { all } = await read(zipped('outer.zip', { 'class.zip': inner }));
  expect(all).toMatchObject([
    { rafts: ['ada'] },
    { rafts: ['bo'] },
    { rafts: ['a path that is too long'] },
  ]);
});

it('a student cannot add a time to a Brightspace export that has none', async () => {
  const names = ['9-101 - Ada - raft.zip', '9-102 - Mal - _ - Nov 1, 2026 1015 PM - raft.zip'];
  const { all } = await read(
    onDisk(Object.fromEntries(names.map((name) => [name, zip(raft('a'))]))),
  );
  expect(all[1]).toEqual({ id: 'Mal_9-102', people: [{ name: 'Mal' }], rafts: ['a'] });
});

it('only the last 100 attempts of a student are graded', async () => {
  const attempts = Array.from({ length: 120 }, (_, at) => [
    `mal_102_8_raft-${at + 1}.zip`,
    zip(raft(`${at + 1}`)),
  ]);
  const { all } = await read(onDisk(Object.fromEntries(attempts)), { attempt: 'best' });
  const rafts = Array.from({ length: 100 }, (_, at) => `${at + 21}`);
  expect(all).toMatchObject([{ rafts }]);
});

describe('a folder', () => {
  it('cannot make the grader list hidden files again and again', async () => {
    const hidden = Array.from({ length: 300 }, (_, at) => fileOf(`dots/.${at}`, ''));
    const folder = both(Object.assign(raft('mal'), ...hidden));
    for (let at = 0; at < 100; at += 1) symlinkSync('dots', join(folder, `mal/${at}`));
    const { all } = await read(folder);
    expect(all).toMatchObject([{ rafts: ['ada'] }, { rafts: ['too many files'] }]);
  });

  it("cannot link to the files of the instructor's clone", async () => {
    const folder = both(fileOf('.git/config', "export const raft = 'password';"));
    symlinkSync('.git/config', join(folder, 'mal/raft.ts'));
    const { all } = await read(folder);
    expect(all).toMatchObject([{ rafts: ['ada'] }, { rafts: ['a link or a device'] }]);
  });
});

it('a reader gets a limited amount of files, so that it cannot fill the disk', async () => {
  // The sizes are only claimed. Each file is an empty zip.
  const files = ['a.zip', 'b.zip'].map((path) => ({
    path,
    size: 250_000_000,
    read: async () => Buffer.from(zip({})),
  }));
  const options = {
    programs: await buildPrograms(),
    sandbox: 'process',
    skeleton: new Set<string>(),
  } as const;
  const reason = await withOpen(
    { files: async () => files },
    options,
    async ({ problem }) => problem?.reason,
  );
  expect(reason).toBe('files that are too large');
});
