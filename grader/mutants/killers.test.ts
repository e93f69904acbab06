import { mkdtempSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { allLabs } from '../../labs/optional.ts';
import { catalogueFiles, measurementIn, writeCatalogue } from './catalogue.ts';
import { killersFirst, recordedKills, renewedKills } from './killers.ts';
import { labOf } from './labs.ts';
import { mutantsOf } from './mutant.ts';
import { mutants } from './mutants.ts';
import { pageOf } from './rafts.test-helper.ts';
import { measurement, page } from './report.ts';
import { wrongServices } from './services.ts';

const [unrecorded = expect.fail()] = mutantsOf('2A', {
  unrecorded: { story: 'A story.', source: 'a source', edits: [] },
});

it.each([
  { name: 'catalogues/mutants.md', all: mutants },
  { name: 'catalogues/wrong-services.md', all: wrongServices },
])(
  '$name has the stories of the tables and the recorded killers',
  { tags: 'renew' },
  async ({ name, all }) => {
    const measured = measurementIn(pageOf(`grader/mutants/${name}`));
    const rows = all.map((mutant) => ({ mutant, ...recordedKills(mutant) }));
    await expect(page(rows, allLabs, measured)).toMatchFileSnapshot(name);
  },
);

describe('a catalogue', () => {
  it('marks a mutant without a record', () => {
    const rows = [{ mutant: unrecorded, ...recordedKills(unrecorded) }];
    expect(page(rows, allLabs, [])).toContain('| A story. | a source |  | not recorded |');
  });

  it.each([
    [[1], undefined, 'mutants`.', 'killed in 1 grading, which starts at seed 1.'],
    [
      [1, 1_001],
      5,
      'mutants --bases 2 --seeds 5`.',
      'each of 2 gradings, which start at seeds 1, 1001.',
    ],
  ])('claims only the gradings from the seeds %j', (bases, seeds, command, claim) => {
    const empty = { failures: [], seeds: 0, hardestSetup: null, ignoredCrash: null };
    const gradings = bases.map((base) => ({ ...empty, base }));
    const [first, second] = measurement([{ raft: unrecorded, gradings }], seeds);
    expect(first).toContain(command);
    expect(second).toContain(claim);
  });
});

it('a record orders the scenarios of a mutant, and leaves none out', () => {
  const [recorded = expect.fail()] = mutants;
  const { scenarios } = labOf(recorded);
  expect(killersFirst(recorded)[0]?.id).toBe(recordedKills(recorded).killers[0]);
  expect(new Set(killersFirst(recorded))).toEqual(new Set(scenarios));
  expect(killersFirst(unrecorded)).toEqual(scenarios);
});

it('played scenarios replace their part of a record', () => {
  const old = { causes: ['a'], killers: ['2A.3', '2A.1', '2A.2'] };
  const found = { causes: ['b'], killers: ['2A.4', '2A.3'] };
  expect(renewedKills(old, found, ['2A.2', '2A.3', '2A.4'])).toEqual({
    causes: ['a', 'b'],
    killers: ['2A.3', '2A.1', '2A.4'],
  });
  expect(renewedKills(old, found, ['2A.1', '2A.2', '2A.3', '2A.4'])).toEqual(found);
});

it('a test of one mutant renews its row, keeps the others, and names a survivor', async () => {
  const [raft = expect.fail(), other = expect.fail()] = mutants;
  const gradings = [{ base: 1, failures: [], seeds: 0, hardestSetup: null, ignoredCrash: null }];
  const path = join(mkdtempSync(join(tmpdir(), 'catalogue-')), 'mutants');
  expect(await writeCatalogue(catalogueFiles(`${path}.md`), [{ raft, gradings }], {})).toEqual([
    raft.id,
  ]);
  const record = JSON.parse(readFileSync(`${path}.json`, 'utf8'));
  expect([record[raft.id].killers, record[other.id]]).toEqual([[], recordedKills(other)]);
});
