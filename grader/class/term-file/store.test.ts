import { mkdirSync, mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { readTimeList } from '../lists/time-list.ts';
import { manifest as sample } from '../report/report.test-helper.ts';
import { recordGrading } from './record-grading.ts';
import { ownTerm, readTermFacts } from './store.ts';

const newTerm = () => mkdtempSync(join(tmpdir(), 'term-'));

const SHEET = `Identifier,Full name,Status,Grade,Maximum grade,Marking workflow state,Grade can be changed,Last modified (submission)
Participant 52,Ada Quill,Submitted for grading - Not marked -  - ,,100.00,Not marked,Yes,"Monday, 30 November 2026, 10:15 PM"
Participant 51,Bob Marsh,Submitted for grading - 1 day 3 hours late - Not marked -  - ,0.00,100.00,Not marked,Yes,"Wednesday, 2 December 2026, 3:30 AM"
`;

async function gradedTerm() {
  const term = newTerm();
  const file = join(term, 'sheet.csv');
  writeFileSync(file, SHEET);
  const worksheet = readTimeList(Buffer.from(SHEET), file);
  const results = join(term, 'results-2A');
  mkdirSync(join(results, 'submissions'), { recursive: true });
  const manifest = { ...sample, version: 4, labs: [{ id: '2A', scenarios: [] }] };
  writeFileSync(join(results, 'manifest.json'), JSON.stringify(manifest));
  await recordGrading(term, { results, download: 'first.zip', worksheet }, undefined);
  return term;
}

it('keeps the facts of a worksheet, each student in a line that can be deleted', async () => {
  const term = await gradedTerm();
  expect(await readTermFacts(term)).toMatchObject({
    columns: [{ cells: [{ person: { name: 'Bob Marsh' }, entry: '0' }] }],
    downloads: [{ file: 'first.zip', time: null, labs: ['2A'] }],
    lists: [
      {
        file: 'sheet.csv',
        maximum: [100],
        hasWorkflow: true,
        rows: [
          { submitted: '2026-11-30 10:15 pm', lateBy: [] },
          { lateBy: [1, 3], grade: '0.00' },
        ],
      },
    ],
  });
  const file = join(term, 'term.json');
  writeFileSync(file, readFileSync(file, 'utf8').replace(/.*Bob Marsh.*\n/, ''));
  expect((await readTermFacts(term)).lists[0]?.rows).toMatchObject([
    { person: { name: 'Ada Quill' } },
  ]);
});

it('loses no change of commands that run at once, and tells git to ignore the file', async () => {
  const term = newTerm();
  writeFileSync(join(term, '.gitignore'), '*.zip');
  const add = async (hash: string) => {
    using owned = await ownTerm(term);
    owned.save({ ...owned.facts, outputs: [...owned.facts.outputs, hash] });
  };
  await Promise.all(['a', 'b', 'c'].map(add));
  expect((await readTermFacts(term)).outputs.toSorted()).toEqual(['a', 'b', 'c']);
  expect(readFileSync(join(term, '.gitignore'), 'utf8')).toBe(
    '*.zip\n/term.json\n.raft-lab-draft-*\n',
  );
  expect(readdirSync(term).sort()).toEqual(['.gitignore', 'term.json']);
});

it.each([
  ['{"version": 3}', /newer version of the kit/],
  ['{"version": 1, "lists": [', /is damaged \(line 1/],
  ['{"version": 1}', /is damaged \(it has no field `downloads`/],
])('refuses %s, and leaves it as it is', async (content, message) => {
  const term = newTerm();
  writeFileSync(join(term, 'term.json'), content);
  await expect(ownTerm(term)).rejects.toThrow(message);
  expect(readFileSync(join(term, 'term.json'), 'utf8')).toBe(content);
});
