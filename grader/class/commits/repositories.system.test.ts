/** Grades real repositories. `policy.system.test.ts` has the rules that choose among their commits. */
import {
  appendFileSync,
  cpSync,
  existsSync,
  mkdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { labs } from '../../../labs/index.ts';
import { buildPrograms } from '../../grade/build.ts';
import { parseCourse } from '../../grade/course/read.ts';
import { ResultsDirectory } from '../directory.ts';
import { type ClassGrading, gradeClass, outcomeIfUnchanged } from '../grade-class.ts';
import { accountsFor } from '../gradebook/accounts.test-helper.ts';
import { isEmptyClone } from '../intake/repositories/clones.ts';
import { gradingOf, newFolder } from '../samples.test-helper.ts';
import { type CommitFiles, git, RAFTS, writeRepository } from './repository.test-helper.ts';

const START = '2026-11-01T09:00:00Z';
const IN_TIME = '2026-11-30T20:00:00Z';
const LAST_HOUR = '2026-11-30T23:00:00Z';
const DAY_2 = '2026-12-02T10:00:00Z';
const DAY_9 = '2026-12-09T10:00:00Z';
const COURSE =
  'version: 5\nlabs: { 2A: { due: 2026-11-30T23:59:00Z } }\nlate: { percentPerDay: 10, daysMax: 5 }';
const dates = parseCourse(COURSE, 'course.yaml', labs);

function repository(
  folder: string,
  id: string,
  ...commits: (readonly [string, CommitFiles])[]
): string[] {
  const all = [[START, RAFTS.skeleton], ...commits] as const;
  return writeRepository(
    join(folder, id),
    all.map(([time, files]) => ({ time, files })),
  );
}

function emptyRepository(folder: string, id: string): void {
  mkdirSync(join(folder, id));
  git(join(folder, id), 'init --quiet');
}

async function settings(folder: string, change: Partial<ClassGrading> = {}) {
  const [out, programs] = [join(newFolder(), 'results'), await buildPrograms()];
  return gradingOf({ folder, out, programs, dates, traces: 0, ...change });
}

async function grade(folder: string, change: Partial<ClassGrading> = {}) {
  const grading = await settings(folder, change);
  const outcome = await gradeClass(grading);
  const from = await ResultsDirectory.open(grading.out);
  /** The commit and the points of each attempt. The one in grades.csv comes first. */
  const attemptsOf = async (id: string) => {
    const { otherAttempts = [], ...best } = await from.withAttempts(await from.read(id));
    return [best, ...otherAttempts].map(({ commit, results }) => [commit, results.earned]);
  };
  return { ...outcome, from, attemptsOf, earlier: { from, only: 'latest' } as const };
}

describe('a class of repositories', () => {
  const folder = newFolder();
  const marker = join(folder, '.has-run');
  const ids = { ada: [''], bob: [''], cy: [''] };
  let first: Awaited<ReturnType<typeof grade>>;

  beforeAll(async () => {
    const notes = { ...RAFTS.correct, 'NOTES.md': 'Notes' };
    ids.ada = repository(
      folder,
      'ada',
      [IN_TIME, RAFTS.correct],
      [LAST_HOUR, RAFTS.broken],
      [DAY_9, notes],
    );
    ids.bob = repository(folder, 'bob', [IN_TIME, RAFTS.idle], [DAY_2, RAFTS.correct]);
    ids.cy = repository(folder, 'cy', [IN_TIME, RAFTS.broken], [DAY_9, RAFTS.correct]);
    // The instructor repairs the commit in time. Ada's clone has commands that Git would run.
    git(join(folder, 'cy'), `checkout --quiet ${ids.cy[1]}`);
    writeFileSync(
      join(folder, 'cy/skeleton/election.ts'),
      RAFTS.correct['skeleton/election.ts'] ?? '',
    );
    const command = `touch ${marker}`;
    appendFileSync(
      join(folder, 'ada/.git/config'),
      `[core]\nfsmonitor = ${command}\n[filter "x"]\nclean = ${command}\nsmudge = ${command}\n`,
    );
    writeFileSync(join(folder, 'ada/.gitattributes'), '* filter=x\n');
    first = await grade(folder, { sandbox: 'process' });
  });

  it('has the grades of the commits that can count, and runs nothing of a repository', async () => {
    expect(await first.attemptsOf('ada')).toEqual([
      [ids.ada[1], 7],
      [ids.ada[2], 0],
    ]);
    expect(await first.attemptsOf('bob')).toEqual([
      [ids.bob[2], 7],
      [ids.bob[1], 3],
    ]);
    expect(await first.attemptsOf('cy')).toEqual([[ids.cy[1], 7]]);
    expect(first.remarks).toContain('Uncommitted changes count as your repair: cy.');
    expect(existsSync(marker)).toBe(false);
  });

  it('names each commit and its time, in the report and to the student', async () => {
    const named = `commit ${ids.ada[1]?.slice(0, 10)} of ${IN_TIME}`;
    expect(readFileSync(join(first.from.path, 'report.html'), 'utf8')).toContain(named);
    const text = await first.from.readText('ada', 'student.txt');
    expect(text).toContain(`This is the grade of ${named}.`);
    expect(text).toContain(`The later commit ${ids.ada[2]?.slice(0, 10)} does not load.`);
  });

  it('is unchanged in a copy', async () => {
    const copy = newFolder();
    cpSync(folder, copy, { recursive: true });
    const again = await settings(copy, { earlier: first.earlier, sandbox: 'process' });
    expect(await outcomeIfUnchanged(again)).toMatchObject({ graded: 0, before: 3 });
  });

  it('keeps a repair, and a commit that a forced push has removed, in a new download', async () => {
    const second = newFolder();
    repository(second, 'ada', [DAY_2, RAFTS.idle]);
    repository(second, 'cy', [IN_TIME, RAFTS.broken], [DAY_9, RAFTS.correct], [DAY_9, RAFTS.idle]);
    const { attemptsOf, graded, from } = await grade(second, { earlier: first.earlier });
    expect(graded).toBe(0);
    expect((await attemptsOf('ada'))[0]).toEqual([ids.ada[1], 7]);
    expect(await from.readRecord('cy')).toMatchObject({
      commit: ids.cy[1],
      submitted: IN_TIME,
      isRepaired: true,
    });
    // A new version of the kit tests the stored code again, also that of Bob, whom this download lacks.
    const retest = await grade(second, { earlier: { from, only: 'latest', isRetested: true } });
    expect(retest.graded).toBe(3);
    for (const id of ['ada', 'bob', 'cy'])
      expect(await retest.attemptsOf(id)).toEqual(await attemptsOf(id));
  });

  it('drops a repair with --reverted', async () => {
    const second = newFolder();
    repository(second, 'cy', [IN_TIME, RAFTS.broken], [DAY_9, RAFTS.correct]);
    const { attemptsOf, from } = await grade(second, { earlier: first.earlier, reverted: ['cy'] });
    expect(await attemptsOf('cy')).toEqual([[ids.cy[1], 0]]);
    expect(await from.readRecord('cy')).not.toHaveProperty('isRepaired');
  });

  it('refuses a repair that names no commit', async () => {
    const repaired = newFolder();
    cpSync(join(folder, 'cy/skeleton'), join(repaired, 'cy'), { recursive: true });
    await expect(grade(repaired, { earlier: first.earlier, repaired: ['cy'] })).rejects.toThrow(
      'cy is a repository. In its clone, check out the commit to repair',
    );
  });
});

it("gives late code no earlier time, although its links make it look like the instructor's repair", async () => {
  const folder = newFolder();
  const real = Object.entries(RAFTS.correct).map(([path, text]) => [
    path.replace('skeleton/', 'skeleton/real/').replace('/raft.ts', '/main.ts'),
    text,
  ]);
  const entry = { 'skeleton/raft.ts': "export * from './lib/main.ts';\n" };
  const links = { 'skeleton/a': { linkTo: 'real' }, 'skeleton/lib': { linkTo: 'a' } };
  const late = { ...entry, ...Object.fromEntries(real), ...links };
  const [, inTime] = repository(folder, 'ada', [IN_TIME, entry], [DAY_9, late]);
  expect(await (await grade(folder)).attemptsOf('ada')).toEqual([[inTime, 0]]);
});

it('says so if a repair or a checkout has no effect', async () => {
  const folder = newFolder();
  for (const id of ['ada', 'bob'])
    repository(folder, id, [IN_TIME, RAFTS.broken], [DAY_9, RAFTS.idle]);
  appendFileSync(join(folder, 'ada/skeleton/raft.ts'), '// Repaired');
  git(join(folder, 'bob'), 'checkout --quiet --detach');
  git(join(folder, 'bob'), 'commit --allow-empty --message=Aside');
  const { remarks } = await grade(folder);
  expect(remarks).toContainEqual(
    expect.stringMatching(/^Your repair is of a commit that does not count.*: ada\.$/),
  );
  expect(remarks).toContainEqual(expect.stringMatching(/^Another branch is checked out.*: bob\.$/));
});

it('grades the files of a clone whose history cannot be read, and records that', async () => {
  const folder = newFolder();
  repository(folder, 'ada', [IN_TIME, RAFTS.broken]);
  rmSync(join(folder, 'ada/.git/objects'), { recursive: true });
  emptyRepository(folder, 'bob');
  writeFileSync(join(folder, 'bob/notes.txt'), 'Not committed');
  const { from } = await grade(folder);
  expect(await from.readRecord('ada')).toMatchObject({
    unreadable: null,
    history: { branch: [], gap: 'damaged' },
  });
  expect(await from.readRecord('bob')).toMatchObject({ unreadable: 'no raft.ts' });
});

describe('repositories without work', () => {
  const folder = newFolder();
  let first: Awaited<ReturnType<typeof grade>>;

  beforeAll(async () => {
    emptyRepository(folder, 'ada');
    repository(folder, 'bob');
    repository(folder, 'cy', [DAY_9, RAFTS.idle]);
    // Dee has pushed only to another branch than the default one, so her clone has no files either.
    repository(folder, 'dee', [IN_TIME, RAFTS.idle]);
    git(join(folder, 'dee'), 'switch --quiet --orphan default');
    first = await grade(folder);
  });

  it('count as nothing handed in, if they are empty or have only the skeleton', () => {
    expect(first.remarks).toEqual([
      '1 of 2 submissions could not be read: 1 × no raft.ts.',
      'Handed in nothing: 2 (ada, bob).',
      'Only the skeleton was committed in time, and the later commits do not count: cy.',
    ]);
  });

  it('are unchanged in a second grading', async () => {
    const again = await settings(folder, { earlier: first.earlier });
    expect(await outcomeIfUnchanged(again)).toMatchObject({ graded: 0, remarks: first.remarks });
  });

  it('prove that a commit of a later download did not exist yet', async () => {
    const second = newFolder();
    repository(second, 'ada', [IN_TIME, RAFTS.idle]);
    const downloadedBefore = Date.parse(DAY_2);
    const { remarks } = await grade(second, { earlier: first.earlier, downloadedBefore });
    expect(remarks).toContain('A commit claims to be older than a download that lacked it: ada.');
  });

  it('do not replace the work of an earlier download by nothing', async () => {
    const [before, second] = [newFolder(), newFolder()];
    repository(before, 'ada', [IN_TIME, RAFTS.idle]);
    rmSync(join(before, 'ada/.git'), { recursive: true });
    emptyRepository(second, 'ada');
    const { earlier } = await grade(before);
    expect(await grade(second, { earlier })).toMatchObject({ unreadable: 1 });
  });

  it('are in doubt if a partner has work, and otherwise get 0', async () => {
    const groups = { ada: 'red', bob: 'red', cy: 'red', dee: 'blue', eli: 'blue' };
    const list = Object.entries(groups).map(([login, group]) => ({ login, group }));
    const all = newFolder();
    repository(all, 'ada', [IN_TIME, RAFTS.idle]);
    for (const id of ['bob', 'dee']) emptyRepository(all, id);
    for (const id of ['cy', 'eli']) repository(all, id);
    const { from } = await grade(all, { list });
    const accounts = accountsFor([await from.readAll()], {});
    const doubt = { cause: expect.stringContaining("a partner's"), detail: 'ada' };
    expect(Object.fromEntries(accounts.map(({ id, labs }) => [id, labs[0]?.points]))).toMatchObject(
      { ada: expect.any(Number), bob: doubt, cy: doubt, dee: 0, eli: 0 },
    );
  });

  it('prove nothing if the clone can lack the work', () => {
    const folder = newFolder();
    git(folder, 'init --quiet --bare --initial-branch=main origin');
    const cloned = (name: string, options = ''): string => {
      git(folder, [...`clone --quiet ${options}`.trim().split(' '), 'origin', name]);
      return join(folder, name);
    };
    const path = cloned('whole');
    expect(isEmptyClone({ path, tags: [] })).toBe(true);
    expect(isEmptyClone({ path, tags: ['submit/1'] })).toBe(false);
    expect(isEmptyClone({ path: cloned('part', '--no-local --depth=1'), tags: [] })).toBe(false);
  });
});
