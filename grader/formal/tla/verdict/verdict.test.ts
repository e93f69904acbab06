import { expect, it } from 'vitest';
import { type CheckEvidence, type CheckRequest, decideVerdict, outlineOfSteps } from './verdict.ts';
import { folderLine } from './verdict-lines.ts';

const REQUEST: CheckRequest = {
  folder: 'spec',
  model: outlineOfSteps('Rises'),
  extent: { kind: 'search' },
};
const EVIDENCE: CheckEvidence = {
  ending: { kind: 'finished' },
  states: 5,
  queued: 0,
  walks: 3,
  checked: ['Rises'],
  missedGoals: [],
  warnings: [],
  doubts: [],
};
const walks = (behaviours: number, needsGoals: boolean) =>
  ({ extent: { kind: 'walks', behaviours, depth: 9, needsGoals } }) as const;
const violated = (property: string) => ({ ending: { kind: 'violated', property } }) as const;

it.each<[Partial<CheckRequest>, Partial<CheckEvidence>, string[]]>([
  [{}, {}, []],
  [{}, { ending: { kind: 'limit' } }, ['reported']],
  [{}, { states: 0 }, ['no states']],
  [{}, { queued: 1 }, ['queue']],
  [{}, { warnings: ['Careful'] }, ['warning']],
  [{}, { doubts: [{ kind: 'no fair behaviour' }] }, ['no fair behaviour']],
  [{}, { checked: [] }, ['unchecked']],
  [{ leftOut: ['Rises'] }, { checked: [] }, []],
  [walks(4, false), {}, ['few walks']],
  [walks(3, false), { missedGoals: ['NobodyLeads'] }, []],
  [walks(3, true), { missedGoals: ['NobodyLeads'] }, ['missed goals']],
  [{ mustViolate: { property: 'Rises' } }, violated('Rises'), []],
  [{ mustViolate: { property: 'Rises' } }, violated('Other'), ['survived']],
  [{ mustViolate: { property: null } }, {}, ['survived']],
])('the request %j with the evidence %j has the gaps %j', (request, evidence, kinds) => {
  const { passed, gaps } = decideVerdict({ ...REQUEST, ...request }, { ...EVIDENCE, ...evidence });
  expect([passed, gaps.map(({ kind }) => kind)]).toEqual([kinds.length === 0, kinds]);
});

it.each([
  ['.', 'Checked in the current folder.'],
  ['..', 'Checked in the parent folder.'],
  ['../..', 'Checked in "../..".'],
])('the folder %s does not run into the full stop', (folder, line) => {
  expect(folderLine({ folder })).toBe(line);
});
