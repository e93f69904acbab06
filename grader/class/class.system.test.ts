import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { readTrace } from '../trace/file.ts';
import { flightIn } from '../viewer/pictures.test-helper.ts';
import {
  folder,
  graded,
  gradeOnce,
  grading,
  programs,
  refusal,
  whole,
} from './class.test-helper.ts';
import { compare } from './compare.ts';
import { ResultsDirectory } from './directory.ts';
import { type ClassGrading, gradeClass } from './grade-class.ts';
import { failureGroups } from './report/failure-groups.ts';
import {
  addUnreadable,
  filesOf,
  gradingOf,
  newFolder,
  writeBroken,
  writeClass,
} from './samples.test-helper.ts';

gradeOnce();

describe('a class', () => {
  it('has a group of submissions that broke the same rule in the same handler', async () => {
    const directory = await ResultsDirectory.open(whole);
    const [first] = failureGroups(await directory.readAll());
    const [reason] = first?.reasons ?? [];
    expect([reason?.name, ...(reason?.handlers ?? [])]).toEqual([
      'one-vote-per-term',
      'handleRequestVoteRequest',
    ]);
    expect([...(first?.members ?? [])]).toEqual(['bob', 'cleo']);
  });

  it('has a table with a row for each submission', () => {
    const rows = readFileSync(join(whole, 'grades.csv'), 'utf8').split('\r\n');
    expect(rows).toEqual([
      'submission,points,earned,lab 2A,remark',
      'ada,7,7,7,',
      'bob,7,4,4,',
      'cleo,7,4,4,',
      'dan,7,0,0,"no scenario was judged, because the function restart is not written yet"',
      expect.stringMatching(/^eve,7,0,0,raft\.ts:1: [^"]+$/),
      '',
    ]);
  });

  it('has traces of failures only, and texts that name the broken rule', () => {
    const names = Object.keys(filesOf(whole)).filter((name) => name.includes('/traces/'));
    expect(names).toEqual([
      'submissions/bob/traces/2A.11-seed-1.jsonl.gz',
      'submissions/cleo/traces/2A.11-seed-1.jsonl.gz',
    ]);
    const trace = gunzipSync(readFileSync(join(whole, names[0] ?? ''))).toString('utf8');
    expect(readTrace(trace).events.length).toBeGreaterThan(0);
    const feedback = readFileSync(join(whole, 'submissions/bob/student.txt'), 'utf8');
    expect(feedback).toContain('one-vote-per-term');
    // The feedback says once what has happened.
    const [verdict = 'none'] = /(?<=^2\w\.\d+ .*\n).{40}/m.exec(feedback) ?? [];
    expect(feedback.split(verdict)).toHaveLength(2);
    expect(feedback).toContain('--scenario 2A.11 --seed 1 --seeds 1');
    const staff = readFileSync(join(whole, 'submissions/bob/staff.txt'), 'utf8');
    expect(staff).toMatch(/^All failures with their seeds:\n {2}2A\.11 +one-vote-per-term +1$/m);
    expect(staff).toContain('raft-lab grade submissions/bob/code --scenario 2A.11 --seed 1');
    const page = readFileSync(join(whole, 'submissions/bob/failures.html'), 'utf8');
    expect(page).toContain('<section id="2A.11" tabindex="-1">');
    expect(page).toContain('href="traces/2A.11-seed-1.jsonl.gz"');
    expect(page).toContain('href="pictures/2A.11-seed-1.html?submission=bob&amp;scenario=2A.11"');
    const picture = readFileSync(join(whole, 'submissions/bob/pictures/2A.11-seed-1.html'), 'utf8');
    expect(flightIn(picture).about.specification).not.toEqual([]);
    const stub = readFileSync(join(whole, 'submissions/dan/student.txt'), 'utf8');
    expect(stub).toContain('Note: contract/data.ts was changed.');
    const broken = readFileSync(join(whole, 'submissions/eve/student.txt'), 'utf8');
    expect(broken).toMatch(/^This submission cannot be graded: raft\.ts:1: /);
    expect(broken).not.toContain('2A.1');
  });

  it('has no salt in its results', async () => {
    const out = await graded({ seedChoice: { firstSeed: 1, seeds: 1, salt: 'pepper' } });
    for (const content of Object.values(filesOf(out))) expect(content).not.toContain('pepper');
    const textFor = (audience: string): string =>
      readFileSync(join(out, `submissions/bob/${audience}.txt`), 'utf8');
    const seed = /--seed (\d+)/.exec(textFor('after'))?.[1] ?? 'no seed is named';
    for (const secret of [
      seed,
      '2A.1',
      'initial-election',
      'one-vote-per-term',
      'The events that matter',
    ]) {
      expect(textFor('after')).toContain(secret);
      expect(textFor('staff')).toContain(secret);
      expect(textFor('student')).not.toContain(secret);
    }
    expect(textFor('student')).toContain('Lab 2A Leader election: 4 of 7 points');
    expect(readFileSync(join(out, 'submissions/eve/student.txt'), 'utf8')).toContain('raft.ts:1: ');
  });
});

it('an unreadable submission gets its problem as verdict, and changes no other grade', async () => {
  const mixed = writeClass();
  addUnreadable(mixed);
  const out = join(newFolder(), 'results');
  const { remarks } = await gradeClass(gradingOf({ folder: mixed, out, programs }));
  const directory = await ResultsDirectory.open(out);
  const texts = Object.fromEntries(
    (await directory.readAll()).map(({ id, results }) => {
      const { verdict, text } = results.labs[0]?.scenarios[0]?.failure ?? {};
      return [id, verdict === undefined ? 'passed' : `${verdict}: ${text}`];
    }),
  );
  expect(texts).toMatchObject({
    ada: 'passed',
    nothing: 'crashed: no raft.ts found. There are no files, or only hidden ones.',
    'main-is-a-folder': 'crashed: no raft.ts found. There are no files, or only hidden ones.',
    'two-folders': 'crashed: found 2 Rafts: one/raft.ts and other/raft.ts. Hand in only one.',
    'no-text': 'crashed: raft.ts: this is not text in UTF-8. Save the file as UTF-8.',
    'no-text-beside': 'crashed: other.ts: this is not text in UTF-8. Save the file as UTF-8.',
    'too-large': 'crashed: the Raft has more than 4 MB of code. Hand in only your Raft.',
    'link-out':
      'forbidden: raft.ts is a link to a file outside its folder. Hand in the file itself.',
    'link-to-nothing': 'crashed: raft.ts is a broken link. Hand in the file itself.',
    'link-to-itself': 'crashed: raft.ts is a broken link. Hand in the file itself.',
    'link-to-another': 'forbidden: the submission is a link. Hand in the folder itself.',
    packed: 'passed',
    'packed-badly': expect.stringMatching(
      /^forbidden: the archive contains a file outside its folder/,
    ),
  });
  expect(Object.keys(texts)).toHaveLength(17);
  expect(remarks).toEqual([
    '11 of 17 submissions could not be read: 4 × a link or a device, 2 × no raft.ts, 2 × a file that is not UTF-8, 1 × a path out of the archive, 1 × too much code, 1 × more than one Raft.',
    '0 points in a lab, because the code does not compile or load: 1 (eve).',
    'Counted as one submission, but may hold several students; if so, move them up: two-folders.',
    'Ignored, because it is not a submission: .DS_Store, readme.txt.',
  ]);
  const before = filesOf(whole);
  const files = filesOf(out);
  for (const name of Object.keys(before).filter((one) => one.startsWith('submissions/'))) {
    expect(files[name]).toBe(before[name]);
  }
});

describe('a grading refuses', () => {
  const begin = (change: Partial<ClassGrading>): Promise<string> =>
    refusal(gradeClass(gradingOf({ folder, out: whole, programs, ...change })));

  it('a folder with results', async () => {
    expect(await begin({})).toMatch(/already contains results; add --resume/);
  });

  it('to resume with other settings, and names them', async () => {
    const text = await begin({
      resume: true,
      kit: { version: '1', hash: 'other', node: 'v1' },
      seedChoice: { firstSeed: 1, salt: 'x' },
    });
    expect(text).toContain('code of the kit');
    expect(text).toContain('first seed (1 → chosen by a salt)');
    expect(text).toContain('number of seeds (1 → chosen by each scenario)');
  });

  it('to resume after a submission changed', async () => {
    const changed = writeBroken();
    const out = await graded({ folder: changed });
    writeFileSync(join(changed, 'one/raft.ts'), 'export const fixed = {};');
    expect(await begin({ folder: changed, out, resume: true })).toMatch(
      /^changed since they were graded: one\. /,
    );
  });

  it('an output folder with other files or inside the submissions, and a class without submissions', async () => {
    const other = newFolder();
    writeFileSync(join(other, 'thesis.doc'), '');
    expect(await begin({ out: other })).toMatch(/contains other files/);
    await expect(graded({ out: join(folder, 'results') })).rejects.toThrow(
      'Name a folder outside it',
    );
    expect(await begin({ folder: newFolder(), out: other })).toMatch(/^no submissions found in /);
    const inFile = join(other, 'thesis.doc/results');
    await expect(graded({ out: inFile })).rejects.toMatchObject({ code: 'ENOTDIR' });
  });
});

describe('compare', () => {
  it('finds no difference between equal gradings', async () => {
    const one = await grading('before', whole);
    expect(compare(one, { ...one, name: 'after' })).toEqual({
      moved: 0,
      lines: ['Unchanged grades: 5. Changed: 0.'],
    });
  });

  it('explains in one line why a submission could not be graded', async () => {
    const before = await grading('before', whole);
    const repaired = before.all.map((one) => {
      const [ada = one] = before.all;
      return one.id === 'eve' ? { ...ada, id: 'eve' } : one;
    });
    const after = { ...before, name: 'after', all: repaired };
    expect(compare(before, after).lines).toEqual([
      'eve: 0 of 7 → 7 of 7 points; the code has changed',
      expect.stringMatching(/^ {2}could not be graded before: raft\.ts:1: /),
      'Unchanged grades: 4. Changed: 1.',
    ]);
    expect(compare(after, before).lines[1]).toMatch(/^ {2}cannot be graded now: raft\.ts:1: /);
  });
});
