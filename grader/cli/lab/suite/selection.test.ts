import { describe, expect, it } from 'vitest';
import { allLabs } from '../../../../labs/optional.ts';
import { suiteSteps } from '../../../publish/handout/suite-steps.ts';
import { mentions, type RequestedTests, selectionOf } from './selection.ts';

const files = await Promise.all(
  allLabs.map(async (lab) => {
    const steps = (await suiteSteps(lab)).map(({ title }) => title);
    const tests = lab.scenarios.map(({ id, name, title }) => `${id} ${name}: ${title}`);
    return { id: lab.id, names: [...steps, ...tests] };
  }),
);

function selected(run: Partial<RequestedTests>) {
  const labs = files.map(({ id }) => id);
  return selectionOf({ labs, filters: [], pattern: '', filePatterns: [], ...run }, files).selected;
}

describe.each(allLabs)('lab $id', ({ id, scenarios }) => {
  it('is selected by a click, by its id, and by the id of a scenario', () => {
    expect(selected({ labs: [id] })).toEqual([id]);
    expect(selected({ labs: [id], filters: [id.toLowerCase()] })).toEqual([id]);
    expect(selected({ labs: [id], filters: [`labs/${id}/lab.test.ts`] })).toEqual([id]);
    expect(selected({ pattern: `^\\s?Lab ${id} ` })).toEqual([id]);
    expect(selected({ pattern: `${id}\\.1 ` })).toEqual([id]);
  });

  it('is not selected by a part of its id or of a title', () => {
    expect(selected({ labs: [id], filters: [id.slice(1)] })).toEqual([]);
    expect(selected({ labs: [id], pattern: scenarios[0]?.title.slice(1) ?? '' })).toEqual([]);
  });
});

it.each([
  ['Find the configuration', ['2E']],
  ['Step 1: Find the configuration', ['2E']],
  ['one-vote-per-term', ['2A']],
  ['Step 3: Vote', ['2A']],
  ['Register', []],
  ['search', []],
  ['Find the last bugs', []],
  ['', []],
])('the pattern "%s" selects %j', (pattern, labs) => expect(selected({ pattern })).toEqual(labs));

it('no lab leaves an error to one whose tests a pattern may filter out', () => {
  const run = { labs: ['3A', '3B'], filters: [], pattern: '3B.1 ', filePatterns: [] };
  expect(selectionOf(run, files)).toMatchObject({ labs: [], selected: ['3B'] });
});

it('an id is a whole word', () => {
  expect(['2A', '2A.11', '2A.1', '2B'].filter((id) => mentions('-t 2a.11', id))).toEqual([
    '2A',
    '2A.11',
  ]);
});
