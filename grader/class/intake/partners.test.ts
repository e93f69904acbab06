import { strToU8 } from 'fflate';
import { describe, expect, it } from 'vitest';
import { readListOfClass } from '../lists/read-list.ts';
import { type ClassSource, findCohort, refuseUnmatched } from './cohort.ts';
import { onDisk } from './shapes.test-helper.ts';

/** Matches uploads with these names to a list. A name with an ending is a file, and any other a folder. */
async function cohortOf(names: readonly string[], csv: string, change: Partial<ClassSource> = {}) {
  const paths = names.map((name) => (/\.\w+$/.test(name) ? name : `${name}/raft.ts`));
  const folder = onDisk(Object.fromEntries(paths.map((path) => [path, strToU8('export {};')])));
  const roster = await readListOfClass(Buffer.from(csv), 'lists/class.csv', {
    submissions: async () => [],
  });
  const cohort = await findCohort({
    folder,
    attempt: 'last',
    ...roster,
    ...change,
  });
  cohort.close();
  refuseUnmatched(cohort, folder);
  return cohort.submissions;
}

/** Returns, for each login, the upload that counts, or the doubt, or `nothing`. */
async function outcomes(...input: Parameters<typeof cohortOf>) {
  const entries = (await cohortOf(...input)).flatMap(({ id, people, attempts, contest }) =>
    people.map(({ login }) => [login, attempts.length > 0 ? id : (contest?.kind ?? 'nothing')]),
  );
  return Object.fromEntries(entries);
}

const TEAMS =
  'name,login,canvas,group\nAda Quill,ada,1,Red\nBob Marsh,bob,2,Red\nCyd Fern,cyd,3,Blue\n';

describe('a partner who handed in nothing', () => {
  const individual = [
    'Ada Quill_101_assignsubmission_file',
    'quillada_1_9_raft.ts',
    '20-9 - Ada Quill - Nov 30, 2026 1035 PM',
    'gradebook_Raft_ada_attempt_2026-11-30-22-15-00_raft.ts',
  ];

  it.each(individual)('gets neither the points of %s nor a 0', async (name) => {
    expect(await outcomes([name], TEAMS)).toMatchObject({ bob: 'partner', cyd: 'nothing' });
  });

  it.each(individual)('shares %s if the instructor names the groups', async (name) => {
    const { ada, bob } = await outcomes([name], TEAMS, { hasTeams: true });
    expect(bob).toBe(ada);
  });

  it.each(['ada', 'red_1_9_raft.ts', 'Red_7_assignsubmission_file'])('shares %s', async (name) => {
    const { ada, bob, cyd } = await outcomes([name], TEAMS);
    expect([bob, cyd]).toEqual([ada, 'nothing']);
  });

  it('shares nothing if most teams have an upload from each member', async () => {
    const csv = 'login,group\nada,A\nbob,A\ncy,B\ndi,B\ned,C\nfay,C\n';
    expect(await outcomes(['ada', 'cy', 'di', 'ed', 'fay'], csv)).toMatchObject({ bob: 'partner' });
  });

  it('gets no 0 if the group has two uploads', async () => {
    expect(await outcomes(['ada', 'bob'], TEAMS.replace('Blue', 'Red'))).toMatchObject({
      cyd: 'partner',
    });
  });

  it('shares the upload that Canvas has named after a large group', async () => {
    const rows = ['a', 'b', 'c', 'd', 'e', 'f'].map(
      (one, at) => `Al ${one},${one}x,${at + 1},Red\n`,
    );
    const all = await outcomes(['red_1_9_raft.ts'], `name,login,canvas,group\n${rows.join('')}`);
    expect(new Set(Object.values(all))).toEqual(new Set(['red_1']));
  });

  it('must not be in two teams', async () => {
    await expect(cohortOf(['ada'], `${TEAMS}Bob Marsh,bob,2,Blue\n`)).rejects.toThrow(
      'lines 3 and 5',
    );
  });
});

const CLASS = 'name,login,canvas\nAda Quill,ada,1\nBob Marsh,bob,2\n';

it.each(['teamred_1_9_raft.ts', 'ada+bbo'])('%s has unknown members', async (name) => {
  expect(await cohortOf([name], CLASS)).toContainEqual(
    expect.objectContaining({ hasUnknownMembers: true }),
  );
});

it('a student whose file is ignored gets no 0', async () => {
  expect(await outcomes(['ada', 'Bob Marsh.docx'], CLASS)).toEqual({ ada: 'ada', bob: 'ignored' });
});

it('an export in which nobody matches is refused', async () => {
  await expect(cohortOf(['eve', 'zed'], CLASS)).rejects.toThrow(
    /no submission in .* matches.*\nNot on the class list: eve, zed\./s,
  );
});

it.each(['quil01', 'ada'])("Brightspace's login %s before a name matches", async (login) => {
  const names = [
    `20-9 - ${login} Ada Quill - Nov 30, 2026 1035 PM`,
    '21-9 - bob Eve Jones - Nov 30, 2026 1035 PM',
  ];
  const all = await outcomes(names, CLASS.replace('ada', login));
  expect(all).toMatchObject({ [login]: `${login} Ada Quill_20-9`, bob: 'nothing' });
});

it.each([
  ['Submitted', ['2026-09-01 10:00']],
  ['Timestamp', undefined],
  ['Date', undefined],
])('a class list with the heading %s gives the times %j', async (heading, times) => {
  const [ada] = await cohortOf(['ada'], `login,${heading}\nada,2026-09-01 10:00\n`);
  expect(ada?.rows?.map(({ submitted }) => submitted)).toEqual(times);
});

describe('the rows of a worksheet', () => {
  const sheet = (head: string, ada: string): string =>
    `Identifier,Full name,${head},Grade,Maximum grade,Last modified (submission)\nParticipant 101,Ada Quill,${ada},,20.00,"1 December 2026, 9:30 AM"\n`;
  const date = (day: number): string => `${day} December 2026, 11:59 PM`;
  const rowsOf = async (csv: string, number = 101) =>
    (await cohortOf([`Ada Quill_${number}_assignsubmission_file`], csv))[0]?.rows;

  it('have the time, the extension and the draft', async () => {
    const status = `"Draft (not submitted) - Extension granted until: ${date(3)}"`;
    expect(await rowsOf(sheet('Status', status))).toMatchObject([
      {
        source: 'class.csv, line 2',
        submitted: '2026-12-01 9:30 am',
        dues: [date(3)],
        isDraft: true,
      },
    ]);
  });

  it.each([
    `"${date(1)}","${date(2)}","${date(3)}"`,
    `,"${date(2)}","${date(3)}"`,
    `"${date(1)}","${date(2)}",`,
  ])('have only the due date of %s, in any language', async (dates) => {
    const rows = await rowsOf(sheet('Stato,Apertura,Termine,Chiusura', `Consegnato,${dates}`));
    expect(rows).toMatchObject([{ dues: [date(2)], isDraft: false }]);
  });

  it('have the extension of a status that was moved behind the time', async () => {
    const csv = `${sheet('Email', 'ada@example.edu').replace('\n', ',Status\n').trim()},"Submitted - Extension granted until: ${date(3)}"`;
    expect(await rowsOf(csv)).toMatchObject([{ dues: [date(3)] }]);
  });

  it('do not count for another assignment', async () => {
    expect(await rowsOf(sheet('Status', 'Submitted'), 201)).toBeUndefined();
  });
});
