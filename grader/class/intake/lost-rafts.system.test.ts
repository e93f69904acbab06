import { describe, expect, it } from 'vitest';
import { buildPrograms } from '../../grade/build.ts';
import { checkClass } from '../check-class.ts';
import { findCohort } from './cohort.ts';
import { fileOf, read, zipped } from './exports.test-helper.ts';
import { folderTime } from './folder-times.ts';
import { openFiles } from './open-files.ts';
import { withOpen } from './open-submission.ts';
import { type Files, onDisk, raft, under, zip } from './shapes.test-helper.ts';
import type { ClassSubmission } from './submissions.ts';

/** A zip file with a Raft at each path. The Raft's text is its position. */
function zipsAt(...paths: readonly string[]): Files {
  return Object.fromEntries(paths.map((path, at) => [path, zip(raft(`${at}`))]));
}

const TWO_RAFTS = [{ rafts: ['0'] }, { rafts: ['1'] }];

describe('two people stay two', () => {
  it.each([
    [
      'Brightspace',
      '1-9 - Al Li - Nov 30, 2026 800 PM/a.zip',
      '2-9 - Al Li - Nov 30, 2026 805 PM/a.zip',
    ],
    ['Brightspace without times', '1-9 - Al Li - a.zip', '2-9 - Al Li - a.zip'],
    [
      'Blackboard without receipts',
      ...['a', 'b'].map((one) => `Lab_${one}_li_attempt_2026-11-30-20-00-00_a.zip`),
    ],
    ['a remark in place of a login', 'Li, Al (late)/a.zip', 'Wu, Bo (late)/a.zip'],
    ['one of them is named like a version', 'al/a.zip', 'reference/a.zip'],
    ['case', 'Ada.zip', 'ada.zip'],
    ['Unicode in files', 'Zoe\u0308.zip', 'Zo\u00eb.zip'],
    ['Unicode in folders', 'Zoe\u0308/a.zip', 'Zo\u00eb/a.zip'],
    ['characters that a disk refuses', 'a*b.zip', 'a-b.zip'],
  ])('%s', async (_, ...paths) => {
    const { all } = await read(zipped('class.zip', zipsAt(...paths)));
    expect(all).toMatchObject(TWO_RAFTS);
    expect(new Set(all.map((one) => Object(one).id)).size).toBe(2);
  });

  it('if both have the same date where Canvas has its ids', async () => {
    const folder = onDisk(zipsAt('al_20261130_2215_raft.zip', 'bo_20261130_0915_raft.zip'));
    const list = [{ login: 'al' }, { login: 'bo' }];
    const { all } = await read(folder, { list });
    expect(all).toMatchObject(list.map((person) => ({ people: [person] })));
  });

  it('and a remark says how to tell namesakes apart', async () => {
    const folder = onDisk(zipsAt('1-9 - Al Li - a.zip', '2-9 - Cy Wu - a.zip'));
    const list = ['ali1', 'ali2'].map((login) => ({ name: 'Al Li', login }));
    const { remarks } = await read(folder, { list });
    expect(remarks[1]).toMatch(/^Several students have the name .* login .*: Al Li_1-9\.$/);
  });
});

it.each([
  ['Oct 25, 2026 1130 PM', '2026-10-25T23:30:00'],
  ['Dec 1, 2026 1205 AM', '2026-12-01T00:05:00'],
  ['30 okt, 2026 2215', '2026-10-30T22:15:00'],
  ['30 novembre 2026 22 h 15', '2026-11-30T22:15:00'],
  ['1 de diciembre de 2026 915', '2026-12-01T09:15:00'],
  ['3. März 2026 2026', '2026-03-03T20:26:00'],
  ['2026年11月30日 2215', '2026-11-30T22:15:00'],
  ['30 xyz, 2026 2215', '30 xyz, 2026 2215'],
])('the time in a folder name: %s', async (text, submitted) => {
  expect(folderTime(text)).toBe(submitted);
  const { all } = await read(onDisk(zipsAt(`1-9 - Al Li - ${text}/a.zip`)));
  expect(all).toMatchObject([{ id: 'Al Li_1-9', submitted }]);
});

it('attempts whose times cannot be read are refused, unless the best one counts', async () => {
  const folder = onDisk(
    zipsAt('1-9 - Al - 30 xyz, 2026 2215/a.zip', '1-9 - Al - 1 xyz, 2026 2215/a.zip'),
  );
  await expect(read(folder)).rejects.toThrow('the last attempt of Al_1-9 is unknown');
  expect((await read(folder, { attempt: 'best' })).all).toHaveLength(1);
});

it('one unambiguous date in a folder name settles the order for the export', async () => {
  const files = zipsAt('1-9 - Al - 01-12-2026 0815/a.zip', '2-9 - Bo - 30-11-2026 2215/a.zip');
  const { all } = await read(onDisk(files));
  expect(all[0]).toMatchObject({ submitted: '2026-12-01T08:15:00' });
});

describe('a class is found', () => {
  const students = zipsAt('Li_Al_ali1_7001/raft.zip', 'Li_Al_ali2_7002/raft.zip');
  const ilias = under('Lab 2A', { ...fileOf('Lab 2A.xlsx', ''), ...under('Abgaben', students) });

  it.each([
    ['in a folder', () => onDisk(ilias)],
    ['in an archive', () => zipped('export.zip', ilias)],
    [
      'in an inner archive',
      () => zipped('a.zip', { ...fileOf('a.txt', ''), 'b/c.zip': zip(ilias) }),
    ],
    ['beside its archive', () => onDisk({ ...ilias, 'Lab 2A.zip': zip(ilias) })],
  ])('%s', async (_, write) => {
    const { all, remarks } = await read(write());
    expect(all).toMatchObject(TWO_RAFTS);
    expect(remarks[0]).toMatch(/^Found the submissions in .*Lab 2A\/Abgaben\.$/);
    expect(remarks[1]).toContain('Lab 2A/Lab 2A.xlsx');
  });

  it('in ILIAS, even if only one student has a Raft', async () => {
    const files = { ...zipsAt('Li_Al_al_7001/raft.zip'), ...fileOf('Wu_Bo_bo_7002/a.pdf', '') };
    const { all } = await read(zipped('export.zip', under('Lab 2A/Abgaben', files)));
    expect(all).toMatchObject([{ id: 'Li_Al_al_7001', rafts: ['0'] }, { id: 'Wu_Bo_bo_7002' }]);
  });

  it('in the exports of two sections', async () => {
    const files = zipsAt('A/al_1_10_raft.zip', 'B/bo_2_11_raft.zip');
    expect((await read(onDisk(files))).all).toMatchObject(TWO_RAFTS);
  });

  it('or a remark names the folders that may hold one', async () => {
    const { remarks } = await read(onDisk(zipsAt('A/al.zip', 'A/bo.zip', 'B/cy.zip')));
    expect(remarks).toEqual([expect.stringMatching(/may hold several students.*: A\.$/)]);
  });

  it.each([
    ['old', 'new'],
    ['lab2A', 'lab 2B'],
    ['ada-v1', 'ada-v2'],
    ['Version 1', 'Version 2'],
    ['raft', 'raft backup'],
  ])('but not in a project with %s and %s', async (one, other) => {
    const files = under('ada/work', { ...under(one, raft('a')), ...under(other, raft('b')) });
    expect((await read(onDisk(files))).all).toMatchObject([{ id: 'ada' }]);
    expect((await read(zipped('ada.zip', files))).all).toMatchObject([{ id: 'ada' }]);
  });
});

describe('a later upload without a Raft', () => {
  const report = fileOf('report.pdf', '');
  const [early, late] = ['Nov 30, 2026 805 PM', 'Dec 1, 2026 815 PM'];

  it('does not make a Raft late on Canvas', async () => {
    const files = {
      ...zipsAt('al_late_1_10_a.zip', 'bo_late_2_12_a.zip'),
      ...fileOf('al_1_9_a.pdf', ''),
    };
    const onTime = { ...zipsAt('cy_late_3_14_report.zip'), 'cy_3_13_b.zip': zip(raft('0')) };
    const { all } = await read(onDisk({ ...files, ...onTime }));
    expect(all).toMatchObject([{ isLate: true }, { isLate: true }, { isLate: false }]);
  });

  it('does not replace a version in Teams', async () => {
    const files = { ...under('Version 1', raft('a')), ...under('Version 2', report) };
    const listed = Object.entries(files).map(([path, content]) => ({
      path,
      size: content.length,
      read: async () => Buffer.from(content),
    }));
    const opened = await openFiles(async () => listed, new Set());
    expect(opened).toMatchObject({ folder: 'Version 1', hasSkippedUpload: true, problem: null });
  });

  it('is named by --check', async () => {
    const folder = onDisk({
      ...under(`1-9 - Al - ${early}`, raft('a')),
      ...under(`1-9 - Al - ${late}`, report),
      ...under(`2-9 - Bo - ${early}`, raft('b')),
      ...under(`2-9 - Bo - ${late}`, raft('stub')),
      ...under(`3-9 - Cy - ${late}`, report),
    });
    const lines: string[] = [];
    const source = { folder, list: null, attempt: 'last', skeleton: onDisk(raft('stub')) } as const;
    const programs = await buildPrograms();
    await checkClass({ ...source, programs, jobs: 1, print: (line) => lines.push(line) });
    expect(lines[0]).toMatch(/^Al_1-9: found raft\.ts\. An earlier upload counts.*report\.pdf/);
    expect(lines).toContain(
      'An earlier upload counts, because the last one has no Raft: Al_1-9, Bo_2-9.',
    );
    expect(lines.at(-1)).toBe('Ready to grade: 2 of 3.');
  });

  it('does not replace the Raft of an earlier grading, or its time', async () => {
    const source = { list: null, attempt: 'last' } as const;
    const folderAt = (time: string, files: Files) => onDisk(under(`1-9 - Al - ${time}`, files));
    const first = await findCohort({ ...source, folder: folderAt(early, raft('a')) });
    const second = await findCohort({ ...source, folder: folderAt(late, report) }, first);
    const programs = await buildPrograms();
    const options = { programs, sandbox: 'process', skeleton: new Set<string>() } as const;
    const attempt = second.submissions[0]?.attempts[0] ?? null;
    expect(await withOpen(attempt, options, async (open) => open)).toMatchObject({
      problem: null,
      fallback: { submitted: '2026-11-30T20:05:00' },
    });
  });
});

it('a regrade replaces the Brightspace submission that version 0.3.2 named by one number', async () => {
  const earlier = (id: string, submitted: string): ClassSubmission => ({
    id,
    people: [],
    attempts: [{ submitted, isLate: null, files: async () => [] }],
    isEarlier: true,
  });
  const folder = onDisk(
    zipsAt('1-9 - Al - 30 okt, 2026 2215/a.zip', '2-9 - Bo - 30 okt, 2026 2215/a.zip'),
  );
  const { submissions } = await findCohort(
    { folder, list: null, attempt: 'last' },
    {
      submissions: [earlier('Al_9', '2026-00-30T22:15:00'), earlier('Bo_9', '2026-10-29T10:00:00')],
    },
  );
  expect(submissions.map(({ id }) => id)).toEqual(['Al_1-9', 'Bo_2-9', 'Bo_9']);
});

it('logins that begin alike are found in the names of repositories', async () => {
  const files = { ...raft('a'), ...fileOf('.git/HEAD', '') };
  const folder = onDisk({ ...under('lab-student-a', files), ...under('lab-student-b', files) });
  const list = [{ login: 'student-a' }, { login: 'student-b' }];
  const { all } = await read(folder, { list });
  expect(all).toMatchObject(list.map((person) => ({ people: [person], rafts: ['a'] })));
});

it('the namesakes of an ILIAS export are found by their logins', async () => {
  const folder = onDisk(zipsAt('Lab/Li_Al_ali1_7001/raft.zip', 'Lab/Li_Al_ali2_7002/raft.zip'));
  const list = ['ali1', 'ali2'].map((login) => ({ name: 'Al Li', login }));
  const { all } = await read(folder, { list });
  expect(all).toMatchObject(list.map((person, at) => ({ people: [person], rafts: [`${at}`] })));
});
