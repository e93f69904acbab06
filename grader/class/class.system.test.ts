import { cpSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { beforeAll, describe, expect, it } from 'vitest';
import { buildPrograms, type Programs } from '../grade/build.ts';
import { PLAIN } from '../mutants/mutant.ts';
import { readTrace } from '../trace/file.ts';
import { flightIn } from '../viewer/pictures.test-helper.ts';
import { ClassError } from './class-error.ts';
import { compare, type Grading } from './compare.ts';
import { ResultsDirectory } from './directory.ts';
import { type ClassGrading, gradeClass } from './grade-class.ts';
import { saltHash } from './manifest.ts';
import { merge } from './merge.ts';
import { seedChoiceOf } from './regrade.ts';
import { failureGroups } from './report/failure-groups.ts';
import {
  addUnreadable,
  filesOf,
  gradingOf,
  newFolder,
  writeBroken,
  writeClass,
  writeMutant,
} from './samples.test-helper.ts';

let programs: Programs;
let folder = '';
/** The results of the class. */
let whole = '';
beforeAll(async () => {
  programs = await buildPrograms();
  folder = writeClass();
  whole = await graded({});
});

/** Grades the class, and returns the new results folder. */
async function graded(change: Partial<ClassGrading>): Promise<string> {
  const out = join(newFolder(), 'results');
  await gradeClass(gradingOf({ folder, out, programs, ...change }));
  return out;
}

async function refusal(run: Promise<unknown>): Promise<string> {
  const error: unknown = await run.catch((thrown) => thrown);
  expect(error).toBeInstanceOf(ClassError);
  return String(error).replace('ClassError: ', '');
}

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
      'dan,7,0,0,',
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
    // The feedback has the verdict twice: after "Verdict:", and at the end of the steps.
    const [verdict = 'none'] = /(?<=Verdict: )wrong: .{40}/.exec(feedback) ?? [];
    expect(feedback.split(verdict)).toHaveLength(3);
    expect(feedback).toContain('--scenario 2A.11 --seed 1 --seeds 1');
    const staff = readFileSync(join(whole, 'submissions/bob/staff.txt'), 'utf8');
    expect(staff).toMatch(/^All failures with their seeds:\n {2}2A\.11 +one-vote-per-term +1$/m);
    expect(staff).toContain('raft-lab grade submissions/bob/code --scenario 2A.11 --seed 1');
    const page = readFileSync(join(whole, 'submissions/bob/failures.html'), 'utf8');
    expect(page).toContain('<section id="2A.11">');
    expect(page).toContain('href="traces/2A.11-seed-1.jsonl.gz"');
    expect(page).toContain('href="pictures/2A.11-seed-1.html"');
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
      'The shortest run',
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
    'Counted as one submission, but may hold several students; if so, move them up: two-folders.',
    'Ignored, because it is not a submission: .DS_Store, readme.txt.',
  ]);
  const before = filesOf(whole);
  const files = filesOf(out);
  for (const name of Object.keys(before).filter((one) => one.startsWith('submissions/'))) {
    expect(files[name]).toBe(before[name]);
  }
});

it('the last or the best of several attempts counts', async () => {
  const attempts = newFolder();
  // Loose files have no folder `extensions`.
  const whole = readFileSync(join(folder, 'ada/raft.ts'), 'utf8');
  const plain = PLAIN.reduce((text, { find, replace }) => text.replace(find, replace), whole);
  writeFileSync(join(attempts, 'ada_1_10_raft.ts'), plain);
  for (const name of readdirSync(join(folder, 'ada')).filter((one) => one.endsWith('.ts'))) {
    if (name !== 'raft.ts') cpSync(join(folder, 'ada', name), join(attempts, `ada_1_11_${name}`));
  }
  writeFileSync(join(attempts, 'ada_1_12_raft-1.ts'), 'export const raft = {');
  const earned = async (attempt: 'last' | 'best'): Promise<readonly number[]> => {
    const directory = await ResultsDirectory.open(await graded({ folder: attempts, attempt }));
    return (await directory.readAll()).map(({ results }) => results.earned);
  };
  expect(await earned('last')).toEqual([0]);
  expect(await earned('best')).toEqual([7]);
});

it('a grading that was interrupted at its start can be resumed', async () => {
  const broken = writeBroken();
  const first = await graded({ folder: broken });
  for (const names of [[], ['.unfinished-file'], ['manifest.json']]) {
    const out = newFolder();
    for (const name of names) cpSync(join(first, 'manifest.json'), join(out, name));
    await gradeClass(gradingOf({ folder: broken, out, programs, resume: true }));
    expect(filesOf(out)).toEqual(filesOf(first));
  }
  // The manifest is written first. Without it, the folder could not be resumed.
  const out = newFolder();
  mkdirSync(join(out, '.unfinished-file'));
  const begun = gradeClass(gradingOf({ folder: broken, out, programs }));
  await expect(begun).rejects.toThrow('EISDIR');
  expect(readdirSync(out)).toEqual(['.unfinished-file']);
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
    expect(await begin({ out: join(folder, 'results') })).toMatch(
      /name a folder outside the submissions/,
    );
    expect(await begin({ folder: newFolder(), out: other })).toMatch(/^no submissions found in /);
    const inFile = join(other, 'thesis.doc/results');
    expect(await begin({ out: inFile })).toBe(
      `cannot write results to ${inFile} (ENOTDIR); name another folder`,
    );
  });
});

describe('shards', () => {
  const shards = (of: number): Promise<readonly string[]> =>
    Promise.all(
      Array.from({ length: of }, (_, at) => graded({ shard: { index: at + 1, of }, jobs: 1 })),
    );

  it.each([3, 1])('of %s merge into the results of the whole class', async (of) => {
    const out = join(newFolder(), 'merged');
    expect(await merge([...(await shards(of))].reverse(), out)).toBe(5);
    expect(filesOf(out)).toEqual(filesOf(whole));
  });

  it('are refused if one is missing, unfinished, duplicated, the whole class, or from another grading', async () => {
    const broken = writeBroken();
    const shard = (index: number, firstSeed: number): Promise<string> =>
      graded({ folder: broken, shard: { index, of: 2 }, seedChoice: { firstSeed, seeds: 1 } });
    const [first, second, other] = [await shard(1, 1), await shard(2, 1), await shard(2, 2)];
    const out = join(newFolder(), 'merged');
    const refused = (...paths: string[]): Promise<string> => refusal(merge(paths, out));
    expect(await refused(first)).toBe(
      'no results for shard 2/2; grade each shard with --shard, then name all 2 results folders',
    );
    expect(await refused(first, first)).toMatch(/are both shard 1\/2$/);
    expect(await refused(whole)).toMatch(/is not a shard; it has the whole class$/);
    expect(await refused(first, other)).toMatch(
      /are not shards of the same grading: first seed \(1 → 2\)$/,
    );
    mkdirSync(out);
    writeFileSync(join(out, 'x'), '');
    expect(await refused(first, second)).toMatch(/is not empty; name another folder$/);
    rmSync(join(second, 'grades.csv'));
    expect(await refused(first, second)).toMatch(/is not finished; continue it with --resume$/);
  });
});

it('copies are found in the results of an earlier class', async () => {
  const earlierClasses = [await ResultsDirectory.open(whole)];
  const copied = newFolder();
  writeMutant(copied, { id: 'fay', mutant: 'none' });
  const out = await graded({ folder: copied, earlierClasses });
  const report = readFileSync(join(out, 'report.html'), 'utf8').replace(/<[^>]*>/g, '');
  expect(report).toContain(`Similar to an earlier class fay and ada in ${whole} 100 %`);
  const sides = readFileSync(join(out, 'similar/1.html'), 'utf8');
  expect(sides).toContain(`<h1>fay and ada in ${whole}</h1>`);
  expect(sides.match(/<mark/g)?.length).toBeGreaterThan(10);
});

describe('a regrade', () => {
  const kit = { version: '1', hash: 'fixed', node: 'v1' };

  it('of failed submissions reuses the grades with all points', async () => {
    const from = await ResultsDirectory.open(whole);
    const out = join(newFolder(), 'results');
    const again = gradingOf({ folder, out, programs, kit, earlier: { from, only: 'failed' } });
    expect(await gradeClass(again)).toMatchObject({ graded: 4, before: 1, faults: [] });
    const { manifest } = await ResultsDirectory.open(out);
    expect(manifest).toMatchObject({
      kitHash: 'fixed',
      regrade: { only: 'failed', kitHash: 'k' },
    });
    expect(filesOf(out)['submissions/ada/result.json']).toBe(
      filesOf(whole)['submissions/ada/result.json'],
    );
  });

  it('of the latest submissions grades changed and new ones', async () => {
    const from = await ResultsDirectory.open(whole);
    const changed = writeClass();
    writeMutant(changed, { id: 'ada', mutant: 'votes-for-everybody' });
    writeMutant(changed, { id: 'fay', mutant: 'none' });
    const printed: string[] = [];
    const out = join(newFolder(), 'results');
    const again = gradingOf({
      folder: changed,
      out,
      programs,
      kit,
      earlier: { from, only: 'latest' },
      print: (line) => void printed.push(line),
    });
    expect(await gradeClass(again)).toMatchObject({ graded: 2, before: 4, faults: [] });
    expect(printed[0]).toBe(`Reused the unchanged grades of ${whole}: 4 of 6.`);
    expect(
      printed
        .slice(1)
        .map((line) => line.split(' ')[1])
        .sort(),
    ).toEqual(['ada', 'fay']);
  });

  it('uses the earlier seeds', async () => {
    const from = await ResultsDirectory.open(whole);
    expect(seedChoiceOf(from, undefined)).toEqual({ firstSeed: 1, seeds: 1 });
    const salted = { ...from.manifest, firstSeed: null, saltHash: saltHash('pepper') };
    const directory = { path: 'there', manifest: salted };
    expect(seedChoiceOf(directory, 'pepper')).toEqual({ firstSeed: 1, seeds: 1, salt: 'pepper' });
    expect(() => seedChoiceOf(from, 'pepper')).toThrow(/was graded without a salt/);
    expect(() => seedChoiceOf(directory, undefined)).toThrow(/was graded with a salt; add --salt/);
    expect(() => seedChoiceOf(directory, 'salt')).toThrow(/was graded with a different salt/);
    const shard = { ...from.manifest, shard: { index: 1, of: 2, class: '' } };
    expect(() => seedChoiceOf({ path: 'there', manifest: shard }, undefined)).toThrow(/is a shard/);
  });
});

describe('compare', () => {
  const grading = async (name: string, path: string): Promise<Grading> => {
    const directory = await ResultsDirectory.open(path);
    return { name, manifest: directory.manifest, all: await directory.readAll() };
  };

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

  it('explains each grade that differs', async () => {
    const changed = writeClass();
    writeMutant(changed, { id: 'ada', mutant: 'votes-for-everybody' });
    writeMutant(changed, { id: 'fay', mutant: 'none' });
    const before = await grading('before', whole);
    const other = await graded({ folder: changed, seedChoice: { firstSeed: 1, seeds: 2 } });
    const { moved, lines } = compare(before, await grading('after', other));
    expect(moved).toBe(2);
    expect(lines[0]).toBe('Different settings: number of seeds (1 → 2).');
    expect(lines).toContain('fay is only in after.');
    const at = lines.indexOf('ada: 7 of 7 → 4 of 7 points; the code has changed');
    expect(lines[at + 1]).toMatch(
      /^ {2}2A\.11 .*: 3\/3 \(1\/1 seeds, passed\) → 0\/3 \(0\/2 seeds, one-vote-per-term, seed 1: /,
    );
  });
});
