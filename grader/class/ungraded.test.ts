import { join } from 'node:path';
import { expect, it } from 'vitest';
import { perfect } from '../grade/formats/samples.test-helper.ts';
import { resultsText } from '../run/report/results.ts';
import { ResultsDirectory } from './directory.ts';
import { type Manifest, manifestOf } from './manifest.ts';
import { merge, rescore } from './merge.ts';
import { classListOf } from './regrade.ts';
import { filesOf, newFolder } from './samples.test-helper.ts';
import { writeSummaries } from './summaries.ts';
import { describeGaps, hasUnknownGaps, readUngraded, writeUngraded } from './ungraded.ts';

/** Writes a results folder with one grade, and without summaries. */
async function folderWith(id: string, shard: Manifest['shard'] = null, record: object = {}) {
  const manifest = manifestOf({
    kit: { version: '1', hash: 'k', node: 'v1' },
    seedChoice: { firstSeed: 1 },
    labs: [],
    sandbox: 'none',
    list: [],
    shard,
    regrade: null,
  });
  const directory = await ResultsDirectory.begin(newFolder(), manifest, { resume: false });
  const files = {
    'submission.json': JSON.stringify({ hash: '', unreadable: null, ...record }),
    'result.json': resultsText(perfect(id)),
    'syntax.txt': '',
  };
  await directory.store(id, new Map(Object.entries(files)));
  return directory;
}

const bob = { id: 'bob', people: [{ login: 'bob' }, { login: '=dee' }] };

it('merge and rescore keep the ungraded submissions, also those of 0.6.0', async () => {
  const first = await folderWith('ada', { index: 1, of: 2, class: '' });
  const second = await folderWith('cy', { index: 2, of: 2, class: '' });
  await first.writeSummary('ungraded.txt', 'ada\r\neve');
  await writeUngraded(second, [bob]);
  for (const shard of [first, second]) await writeSummaries(shard);
  const [merged, rescored] = [join(newFolder(), 'merged'), join(newFolder(), 'rescored')];
  await merge([first.path, second.path], merged);
  await rescore(await ResultsDirectory.open(merged), rescored, {});
  const last = await ResultsDirectory.open(rescored);
  expect(await readUngraded(last)).toEqual([bob, { id: 'eve', people: [] }]);
  expect(await describeGaps(last)).toEqual([expect.stringMatching(/^NOT GRADED .*: bob, eve\./)]);
  const files = filesOf(rescored);
  expect(files['ungraded.txt']).toBe('bob\neve');
  expect(files['grades.csv']).toMatch(/\nada,,\d.*\r\nbob,bob; =dee,+not graded yet\r\ncy,,\d/);
  expect(files['report.html']).toContain('not graded yet, add --resume</b>: bob, eve');
});

it('a report leaves an interrupted grading of 0.6.0 unfinished', async () => {
  const directory = await folderWith('ada');
  await writeSummaries(directory, {}, await hasUnknownGaps(directory));
  expect(filesOf(directory.path)['report.html']).toContain('This grading is not finished');
  expect(await describeGaps(directory)).toEqual([expect.stringMatching(/^NOT FINISHED/)]);
  await expect(rescore(directory, join(newFolder(), 'r'), {})).rejects.toThrow('--resume');
});

it.each(['{', '{"version":2,"submissions":[]}'])('refuses the record %s', async (text) => {
  const directory = await folderWith('ada');
  await writeUngraded(directory, [bob]);
  await directory.writeSummary('ungraded.json', text);
  await expect(readUngraded(directory)).rejects.toThrow('ungraded.json is damaged');
});

it('the summaries say why a contested student has no submission', async () => {
  const directory = await folderWith('ada', null, { match: 'contested' });
  await writeSummaries(directory);
  const files = filesOf(directory.path);
  for (const name of ['grades.csv', 'report.html'])
    expect(files[name]).toContain('an upload that does not count for them');
});

it('the class list of a regrade has the ungraded, but no record that names two', async () => {
  const people = [{ login: 'ada' }, { login: 'bob', student: '3' }];
  const directory = await folderWith('ada', null, { people, exported: people });
  const waiting = [{ login: 'bob' }, { student: '3' }];
  await writeUngraded(directory, [{ id: 'bob', people: waiting }]);
  expect(await classListOf(directory)).toEqual([{ login: 'ada' }, ...waiting]);
});
