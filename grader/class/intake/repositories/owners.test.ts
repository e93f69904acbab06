/** The owners of repositories, with and without the `scores.csv` of Classroom 50. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { readListOfClass } from '../../lists/read-list.ts';
import { newFolder } from '../../samples.test-helper.ts';
import { type ClassSource, findCohort } from '../cohort.ts';
import { fileOf, zipped } from '../exports.test-helper.ts';
import { studentsInDownload } from './classroom50.ts';

const HEAD =
  'username,first_name,last_name,email,section,score,max_score,datetime,submission_tag,submitted_by,review_url,late,override,provenance_warning,group';

/** A line of scores.csv. Without a tag, it is that of a student without a collected submission. */
function score(login: string, tag = '', group = ''): string {
  const submission = tag ? `1000,1000,2026-11-30T20:00:00Z,${tag},${login},,false` : ',,,,,,';
  return `${login},${login.toUpperCase()},Lee,${login}@example.edu,,${submission},,,${group}`;
}

function folderWith(
  repositories: readonly string[],
  files: Readonly<Record<string, string>> = {},
): string {
  const folder = newFolder();
  const inRepositories = repositories.flatMap((name) => [
    `${name}/.git/HEAD`,
    `${name}/skeleton/raft.ts`,
  ]);
  for (const path of [...inRepositories, ...Object.keys(files)]) {
    mkdirSync(join(folder, path, '..'), { recursive: true });
    writeFileSync(join(folder, path), files[path] ?? 'code');
  }
  return folder;
}

function download(owners: readonly string[], scores: readonly string[], files = {}): string {
  const names = owners.map((owner) => `cs520-raft-2a-${owner}`);
  return folderWith(names, { 'scores.csv': [HEAD, ...scores, ''].join('\n'), ...files });
}

async function cohortIn(folder: string, change: Partial<ClassSource> = {}) {
  const list = await studentsInDownload(folder);
  const cohort = await findCohort({ folder, list, attempt: 'last', ...change });
  cohort.close();
  const owners = cohort.submissions.map(({ id, people, hasUnknownMembers }) => [
    id.replace('cs520-raft-2a-', ''),
    `${people.map(({ login }) => login).join('+')}${hasUnknownMembers ? '?' : ''}`,
  ]);
  return { ...cohort, owners: Object.fromEntries(owners) };
}

describe('a download of Classroom 50', () => {
  it('names its students, also those without a repository, and the tags of their submissions', async () => {
    const scores = [score('ada-gh', 'submit/2'), score('ada-gh', 'submit/1'), score('gh')];
    const { owners, submissions, remarks } = await cohortIn(download(['ada-gh'], scores));
    expect(owners).toEqual({ 'ada-gh': 'ada-gh', gh: 'gh' });
    expect(submissions[0]).toMatchObject({
      people: [{ name: 'ADA-GH Lee', email: 'ada-gh@example.edu' }],
      clone: { tags: ['submit/2', 'submit/1'] },
    });
    expect(remarks).toEqual([]);
  });

  it("gives a group's repository to all members", async () => {
    const scores = [score('Ada', 't', 'ada'), score('bob', 't', 'ada'), score('cy', 'u', 'cy')];
    expect((await cohortIn(download(['ada', 'cy'], scores))).owners).toEqual({
      ada: 'Ada+bob',
      cy: 'cy',
    });
  });

  const teams = [
    score('ada', 't', 'group-1'),
    score('bob', 't', 'group-1'),
    score('cy', 'u', 'group-2'),
  ];

  it.each([
    ['no list', null],
    [
      'its roster',
      'username,first_name,last_name,email,section,github_id,role\nada,A,B,,,1,student\nbob,C,D,,,2,student\ncy,E,F,,,3,student',
    ],
    ['its list of groups', 'group,username\ngroup-1,ada\ngroup-1,bob\ngroup-2,cy'],
    ['scores.csv', [HEAD, ...teams].join('\n')],
  ])("gives a team's repository to its members, with %s", async (_, text) => {
    const folder = download(['group-1', 'group-2'], teams);
    const submissions = async () => (await cohortIn(folder)).submissions;
    const roster = text && (await readListOfClass(Buffer.from(text), 'list.csv', { submissions }));
    expect((await cohortIn(folder, { ...roster })).owners).toEqual({
      'group-1': 'ada+bob',
      'group-2': 'cy',
    });
  });

  it('is the same after a spreadsheet has saved scores.csv', async () => {
    const saved = `\uFEFF${[HEAD, ...teams, ',,,'].join('\r\n').replaceAll(',', ';')}`;
    const folder = download(['group-1', 'group-2'], [], { 'scores.csv': saved });
    expect((await cohortIn(folder)).owners).toEqual({ 'group-1': 'ada+bob', 'group-2': 'cy' });
  });

  it('marks the groups whose members were not collected', async () => {
    expect(
      (await cohortIn(download(['group-1', 'group-3'], teams.slice(0, 2)))).owners,
    ).toMatchObject({ 'group-3': '?' });
    const result = { 'cs520-raft-2a-ada/result.json': '{ "assignment_type": "group" }' };
    const uncollected = download(
      ['ada', 'cy'],
      ['ada', 'bob', 'cy'].map((login) => score(login)),
      result,
    );
    expect((await cohortIn(uncollected)).owners).toEqual({ ada: 'ada?', bob: 'bob', cy: 'cy' });
  });

  it('has no row for the staff, even if they have a repository', async () => {
    const text = 'username,role\nada,student\nhal,hta\ntia,ta\ntom,teacher';
    const folder = download(['ada', 'hal'], [score('ada', 't'), score('hal', 'u')]);
    const roster = await readListOfClass(Buffer.from(text), 'roster.csv', {
      submissions: async () => [],
    });
    const { owners, remarks } = await cohortIn(folder, roster);
    expect(owners).toEqual({ ada: 'ada' });
    expect(remarks).toEqual([
      'Not graded, because the class list calls them staff: cs520-raft-2a-hal.',
    ]);
  });
});

describe('a .git is no history', () => {
  const clonesIn = async (folder: string) =>
    (await cohortIn(folder)).submissions.map(({ clone }) => clone !== undefined);

  it('in an archive', async () => {
    const files = ['ada', 'bob'].flatMap((id) => [
      fileOf(`${id}/.git/HEAD`, 'x'),
      fileOf(`${id}/raft.ts`, 'x'),
    ]);
    expect(await clonesIn(zipped('class.zip', Object.assign({}, ...files)))).toEqual([
      false,
      false,
    ]);
    expect(await clonesIn(folderWith(['ada', 'bob']))).toEqual([true, true]);
  });

  it("in a platform's upload", async () => {
    expect(await clonesIn(folderWith(['Ada Lee_101_assignsubmission_file']))).toEqual([false]);
    const metadata = 'submission_1:\n  :submitters:\n  - :name: Ada\n';
    const folder = folderWith(['submission_1', 'submission_2'], {
      'submission_metadata.yml': metadata,
    });
    expect(await clonesIn(folder)).toEqual([false, false]);
  });
});
