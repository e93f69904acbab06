import { expect, it } from 'vitest';
import { readResults } from '../../class/formats/read-results.ts';
import type { ScenarioGrade } from '../../run/points.ts';
import type { SubmissionError } from '../../run/submission-error.ts';
import type { Verdict } from '../../run/verdict.ts';
import { compileError } from '../../sandbox/compile/checked.ts';
import type { Results } from './results.ts';
import { complaints, context, fields, perfect, sample } from './samples.test-helper.ts';
import { sarif } from './sarif.ts';

const text = { type: 'string', minLength: 1 };
const message = fields({ text });
const place = fields({
  artifactLocation: fields({ uri: text }),
  region: fields({ startLine: { type: 'integer', minimum: 1 } }),
});

/** The part of the SARIF schema that we use. */
const schema = fields({
  $schema: text,
  version: { const: '2.1.0' },
  runs: {
    type: 'array',
    items: fields({
      tool: fields({
        driver: fields({
          name: text,
          version: text,
          rules: { type: 'array', items: fields({ id: text, shortDescription: message }) },
        }),
      }),
      invocations: { type: 'array', items: fields({ executionSuccessful: { const: true } }) },
      columnKind: { enum: ['utf16CodeUnits', 'unicodeCodePoints'] },
      results: {
        type: 'array',
        items: fields({
          ruleId: text,
          level: { enum: ['none', 'note', 'warning', 'error'] },
          message,
          locations: { type: 'array', items: fields({ physicalLocation: place }) },
        }),
      },
    }),
  },
});

interface Document {
  readonly runs: readonly { readonly results: readonly object[] }[];
}

function findingsOf(results: Results, folder = 'skeleton'): readonly object[] {
  const document = sarif(results, { ...context, folder });
  expect(complaints(schema, JSON.parse(document))).toEqual([]);
  return (JSON.parse(document) as Document).runs[0]?.results ?? [];
}

/** The sample after an error that prevented every run. With only a text, it is a results file of version 7. */
function refused(verdict: Verdict, error: string | SubmissionError): Results {
  const reason = typeof error === 'string' ? error : error.message;
  const problems = typeof error === 'string' ? {} : { problems: error.problems };
  const results = sample();
  const refusal = (scenario: ScenarioGrade): ScenarioGrade => {
    const { id } = scenario;
    const run = {
      scenario: id,
      seed: 1,
      verdict,
      rule: null,
      text: reason,
      server: null,
      handler: null,
    };
    const counts = { tries: 1, virtualMs: 0, events: 0, messages: 0, elections: 0 };
    return {
      ...scenario,
      verdict,
      passed: 0,
      failure: { ...run, ...counts, ...problems },
      violation: null,
    };
  };
  const labs = results.labs.map((lab) => ({ ...lab, scenarios: lab.scenarios.map(refusal) }));
  const version = typeof error === 'string' ? 7 : results.version;
  return readResults(JSON.stringify({ ...results, version, labs }));
}

const at = (uri: string, startLine: number): object[] => [
  { physicalLocation: { artifactLocation: { uri }, region: { startLine } } },
];

it('has each error of a compiler, also in a path with a space', () => {
  const error = compileError([
    { where: 'raft.ts:4', text: 'Expected ")".', lineText: 'send(' },
    { where: 'a b/log.ts:7', text: 'No such name.', lineText: '' },
  ]);
  expect(findingsOf(refused('crashed', error))).toMatchObject([
    { message: { text: 'Expected ")".\n    send(' }, locations: at('skeleton/raft.ts', 4) },
    { message: { text: 'No such name.' }, locations: at('skeleton/a%20b/log.ts', 7) },
  ]);
});

it('has each error of older results with its file and line', () => {
  const reason =
    'raft.ts:4: `Date` is not allowed.\n    Date.now()\na b/log.ts:7: no.\nlog.ts:9: `eval` is not.';
  expect(findingsOf(refused('forbidden', reason))).toMatchObject([
    {
      ruleId: 'forbidden',
      message: { text: '`Date` is not allowed.\n    Date.now()\na b/log.ts:7: no.' },
      locations: at('skeleton/raft.ts', 4),
    },
    {
      ruleId: 'forbidden',
      message: { text: '`eval` is not.' },
      locations: at('skeleton/log.ts', 9),
    },
  ]);
  expect(findingsOf(refused('crashed', 'there is no raft.ts'))).toMatchObject([
    {
      ruleId: 'crashed',
      message: { text: 'there is no raft.ts' },
      locations: at('skeleton/raft.ts', 1),
    },
  ]);
});

it.each([
  ['.', 'raft.ts'],
  ['./work/my raft/', 'work/my%20raft/raft.ts'],
  ['work\\ada', 'work/ada/raft.ts'],
  ['/class/ada', 'file:///class/ada/raft.ts'],
  ['D:\\class', 'file:///D:/class/raft.ts'],
])('names a file in the folder %s as %s', (folder, uri) => {
  const findings = findingsOf(refused('crashed', 'raft.ts:2: no'), folder);
  expect(findings).toMatchObject([{ locations: at(uri, 2) }]);
});

it('has no results of runs', () => {
  expect(findingsOf(sample())).toEqual([]);
  expect(findingsOf(perfect())).toEqual([]);
});
