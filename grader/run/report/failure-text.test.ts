import { expect, it } from 'vitest';
import { gradeScenario } from '../points.ts';
import { resultWithoutRun } from '../verdict.ts';
import { type RunBlock, sentence } from './blocks.ts';
import { failureText, headlineOf, inFull, reportParts } from './failure-text.ts';
import { fittedReport } from './fitted-report.ts';
import { plainText } from './plain-text.ts';
import { unpainted } from './terminal.ts';

const rule = { id: 'a-rule', sentence: 'Vote once.', paper: '§5.2', caps: true, reason: 'Why.' };
const run = { ...resultWithoutRun({ scenario: '2A.1', seed: 1 }, 'wrong', 's1 voted twice'), rule };
const about = { id: '2A.1', name: 'votes', title: 'Votes', kind: 'safety', points: 2 } as const;
const [cause, look] = ['s1 forgot its vote in #2.', 'Look at a.ts:1, where #2 set votedFor.'];
const step = (n: number, text: string) =>
  ({ kind: 'step', n, label: `#${n}`, text, details: [], remarks: [] }) as const;
const failure = {
  scenario: gradeScenario(about, [run]),
  run,
  code: [look],
  listing: {
    functions: [{ name: 'vote', file: 'a.ts', line: 1, code: ['return vote;'], named: {} }],
    events: { 2: [{ at: 0, ran: { 1: 'vote = true' }, skipped: {} }] },
  },
  focus: { n: 2, cause: '', place: look },
  keySteps: [
    sentence('The events that matter:'),
    step(1, 's1 starts'),
    { ...step(2, 's1 votes'), details: ['a detail'], isFaulty: true } as const,
  ],
  steps: [sentence('All steps')],
  specification: ['A difference'],
  about: 'A story.',
  replay: 'npx raft-lab grade',
};
const withCause = { code: [cause, look], focus: { n: 2, cause, place: look } };

it('a report begins with the mistake, the place and the demand', () => {
  expect(plainText(reportParts(failure).lead)).toEqual([
    's1 voted twice.',
    look,
    'Rule: Vote once. (§5.2)',
  ]);
});

it('a sentence on the faulty step moves the rule below the steps', () => {
  const { lead, closing } = reportParts({ ...failure, ...withCause });
  expect(plainText(lead)).toEqual(['s1 voted twice.', cause, look]);
  expect(plainText(closing)[0]).toBe('Rule: Vote once. (§5.2)');
});

it('a stall follows its cause', () => {
  const stall = resultWithoutRun(run, 'no progress', 'expected a leader');
  const { lead } = reportParts({ ...failure, run: stall, ...withCause });
  expect(plainText(lead)).toEqual([cause, look, 'Expected a leader.']);
});

it.each(['All steps', 'A difference', 'A story.', 'Why.', '1 ▌ return vote;  ← vote = true'])(
  'only the full report has "%s"',
  (text) => {
    expect(failureText(failure).join()).not.toContain(text);
    expect(failureText(inFull(failure)).join()).toContain(text);
  },
);

it('the full report marks the faulty step, also if the last steps lack it', () => {
  const stepsWith = (...steps: RunBlock[]) => plainText(inFull({ ...failure, steps }).steps ?? []);
  expect(stepsWith(step(2, 'a'), step(20, 'b'))).toEqual(['> #2: a', '  #20: b']);
  expect(stepsWith(step(20, 'b'))).toEqual([
    'The faulty step:',
    '> #2: s1 votes',
    '      a detail',
    '  #20: b',
  ]);
});

it('a private scenario keeps its story, which no hint has', () => {
  const scenario = { ...failure.scenario, isPrivate: true } as const;
  expect(failureText({ ...failure, scenario })).toContain('About this scenario: A story.');
});

it.each(['restart on s1 threw', 'raft.ts has no export', 'clientRequest on s1 threw'])(
  'the headline "%s" keeps its spelling',
  (text) => expect(headlineOf({ ...run, text })).toBe(`${text}.`),
);

it('a terminal of any height has the mistake, the place and the faulty step', () => {
  for (let rows = 3; rows < 20; rows++) {
    const lines = fittedReport(failure, { columns: 40, rows }, unpainted);
    expect(lines.length).toBeLessThanOrEqual(rows);
    expect(lines).toEqual(
      expect.arrayContaining([
        's1 voted twice.',
        look,
        rows < 6 ? '> #2: s1 votes …' : '> #2: s1 votes',
      ]),
    );
  }
});

it('a low terminal cuts the quoted code before the verdict on a stall', () => {
  const stall = resultWithoutRun(run, 'no progress', 'expected a leader');
  const quote = [{ line: 1, code: 'return vote;', values: 'vote = true' }];
  const stalled = { ...failure, ...withCause, run: stall, focus: { ...withCause.focus, quote } };
  const lines = fittedReport(stalled, { columns: 40, rows: 6 }, unpainted);
  expect(lines.slice(1)).toEqual([
    cause,
    look,
    '   1 │ return vote;',
    'Expected a leader.',
    '> #2: s1 votes …',
  ]);
});

it('an earlier violation comes first only if the failure has no line of its own', () => {
  const stall = resultWithoutRun(run, 'no progress', 'expected a leader');
  const place = 'Look at b.ts:2, where #1 set role.';
  const earlier = [
    { rule: 'b-rule', text: 's1 erred.', code: [place], quote: [], steps: [step(1, 'a')] },
  ];
  const withoutLine = reportParts({ ...failure, run: stall, code: [], focus: undefined, earlier });
  expect(plainText(withoutLine.lead)).toEqual([
    'Expected a leader.',
    'Before this failure, your code broke the rule b-rule, which may be the cause:',
    's1 erred.',
    place,
    'These events are from a run that ends with that violation:',
    '  #1: a',
  ]);
  const withLine = reportParts({ ...failure, run: stall, earlier });
  expect(plainText(withLine.lead)).not.toContain(place);
  expect(plainText(withLine.closing)).toContain(place);
});

it('a report tells the cause of nondeterminism once', () => {
  const why = 'It loops over a map. See a.go:3.';
  const differs = resultWithoutRun(run, 'nondeterministic', `s1 differs. ${why}`);
  const told = { ...failure, run: differs, code: [`#2 differs. ${why}`], focus: undefined };
  expect(plainText(reportParts(told).lead)).toEqual([differs.text, '#2 differs.']);
});

const cluster: readonly RunBlock[] = [
  sentence('The cluster:'),
  { kind: 'table', rows: [['server'], ['s1'], ['s2']] },
];
const events = [sentence('The events that matter:'), ...[1, 2, 3].map((n) => step(n, 'waits'))];
const stall = {
  scenario: failure.scenario,
  run: resultWithoutRun({ scenario: '2A.1', seed: 1 }, 'no progress', 'nobody leads'),
  keySteps: [...events, ...cluster],
  replay: null,
};

it('the cluster of a stall comes before its events, unless one of them is faulty', () => {
  expect(reportParts(stall).steps.slice(0, 2)).toEqual(cluster);
  const withFaulty = { ...stall, keySteps: [...failure.keySteps, ...cluster] };
  expect(reportParts(withFaulty).steps.slice(-2)).toEqual(cluster);
});

it('a low terminal drops the events of a stall before its cluster', () => {
  expect(fittedReport(stall, { columns: 80, rows: 6 }, unpainted).slice(1)).toEqual([
    'Nobody leads.',
    'The cluster:',
    '  server',
    '  s1',
    '  s2',
  ]);
});
