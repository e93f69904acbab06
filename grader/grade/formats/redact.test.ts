import { describe, expect, it } from 'vitest';
import { readResults } from '../../class/formats/read-results.ts';
import type { ScenarioGrade, ShownScenarioGrade } from '../../run/points.ts';
import { lossLines } from '../../run/report/losses.ts';
import { resultsText } from '../../run/report/results.ts';
import type { RunVerdict } from '../../run/verdict.ts';
import { AUDIENCES, type Audience } from './audience.ts';
import { gradescope } from './gradescope.ts';
import { formatsOfOne } from './index.ts';
import { redactFor } from './redact.ts';
import type { Results } from './results.ts';
import { context, sample, unloaded, withStubs } from './samples.test-helper.ts';
import { unplayable } from './test-result.ts';

/** The one seed that students may see after the due date, and the others. */
const TOLD = 700_000_002;
const OTHERS = [700_000_001, 700_000_003];

/** Results with seeds from a salt. */
function hidden(results: Results): Results {
  const reseeded = (run: RunVerdict | null): RunVerdict | null =>
    run === null ? null : { ...run, seed: TOLD };
  const labs = results.labs.map((lab) => ({
    ...lab,
    scenarios: lab.scenarios.map((scenario) => ({
      ...scenario,
      seeds: 9,
      failure: reseeded(scenario.failure),
      violation: reseeded(scenario.violation),
      failedSeeds: scenario.failedSeeds.length === 0 ? [] : [TOLD, ...OTHERS],
    })),
  }));
  return { ...results, firstSeed: null, labs };
}

const record = hidden(sample());
const scenarios = record.labs.flatMap((lab) => lab.scenarios);

/** Everything that students may not learn about hidden tests. */
const secrets: readonly string[] = [
  ...[TOLD, ...OTHERS].map(String),
  ...scenarios.flatMap(({ id, name, title }) => [id, name, title]),
  ...scenarios.flatMap(({ failure }) => (failure === null ? [] : [failure.text])),
  ...['one-vote', 'A server votes once in a term.', '§5.2', 'restart', 's1'],
];

const formats = [...formatsOfOne.keys()];

/** Writes results in a format. */
function written(format: string, audience: Audience, results: Results): string {
  const shown = redactFor(audience, results);
  const around = { ...context, audience };
  const text = formatsOfOne.get(format)?.(shown, around) ?? '';
  expect(text).not.toBe('');
  // The documents of this format are in base64.
  return format === 'github-classroom' ? decoded(text) : text;
}

function decoded(text: string): string {
  return text.replace(/[A-Za-z0-9+/=]{40,}/g, (part) =>
    Buffer.from(part, 'base64').toString('utf8'),
  );
}

describe('hidden tests', () => {
  it.each(formats)('do not leak to a student by %s', (format) => {
    const text = written(format, 'student', record);
    for (const secret of secrets) expect(text).not.toContain(secret);
  });

  it('appear in the documents for the staff', () => {
    const all = formats.map((format) => written(format, 'staff', record)).join('\n');
    for (const secret of secrets) expect(all).toContain(secret);
    const withTexts = formats.filter((format) => format !== 'canvas' && format !== 'sarif');
    for (const format of withTexts) {
      const text = written(format, 'staff', record);
      expect(secrets.filter((secret) => text.includes(secret))).not.toEqual([]);
    }
  });

  it.each(formats)('are explained after the due date by %s, without the other seeds', (format) => {
    const text = written(format, 'after', record);
    for (const seed of OTHERS) expect(text).not.toContain(`${seed}`);
    if (!['canvas', 'classroom50', 'sarif'].includes(format)) expect(text).toContain('2A.1');
  });

  it('keep the points of a lab and the number of passed runs', () => {
    const shown = redactFor('student', record);
    expect(shown.earned).toBe(record.earned);
    expect(shown.labs.map((lab) => [lab.points, lab.earned])).toEqual(
      record.labs.map((lab) => [lab.points, lab.earned]),
    );
    const [lab] = shown.labs;
    expect(lab?.scenarios).toMatchObject([
      { name: 'hidden-tests', seeds: 45, verdict: 'no progress' },
    ]);
    expect(shown.labs[1]?.scenarios).toMatchObject([{ verdict: 'passed' }]);
  });

  it('do not hide an error that prevented every run', () => {
    const shown = redactFor('student', hidden(unloaded('raft.ts:1: unexpected end of file')));
    expect(unplayable(shown)).toBe('raft.ts:1: unexpected end of file');
    expect(JSON.stringify(shown)).not.toContain('2A.1');
  });
});

describe('code that is not written yet', () => {
  const lossesFor = (results: Results): readonly string[] =>
    redactFor('student', results).labs.flatMap(lossLines);
  const withScenarios = (change: (all: readonly ScenarioGrade[]) => readonly ScenarioGrade[]) => {
    const results = withStubs(1);
    const labs = results.labs.map((lab) => ({ ...lab, scenarios: change(lab.scenarios) }));
    return { ...results, labs };
  };
  const asPrivate = (one: ScenarioGrade): ScenarioGrade => ({ ...one, isPrivate: true });

  it.each([0, 1] as const)('explains all lost points, if %i other scenarios pass', (passing) => {
    expect(lossesFor(hidden(withStubs(passing)))).toEqual([
      expect.stringMatching(/ points: the tests need code that is not written yet\.$/),
    ]);
  });

  it.each(formats)('is not blamed on hidden tests by %s, which names no stub', (format) => {
    const text = written(format, 'student', hidden(withStubs(0)));
    expect(text).not.toMatch(/hidden.tests|tests are hidden|restart/i);
  });

  it('explains the lost points of private scenarios', () => {
    const results = withScenarios((all) => all.map(asPrivate));
    expect(lossesFor(results).join()).toContain('private scenarios need code that is not written');
  });

  it.each([
    ['only private scenarios reach', asPrivate],
    ['only some seeds reach', (one: ScenarioGrade) => ({ ...one, passed: 1, seeds: 2 })],
  ])('sends no student to look for a stub that %s', (_, change) => {
    const results = hidden(withScenarios((all) => all.map(change)));
    expect(lossesFor(results).join()).toContain('hidden tests');
    expect(lossesFor(results).join()).not.toContain('not written');
  });

  it('does not explain a scenario in which another seed breaks a rule', () => {
    const [violation = null] = scenarios.flatMap((one) => one.violation ?? []);
    expect(violation).not.toBeNull();
    const results = withScenarios((all) => all.map((one) => ({ ...one, violation })));
    expect(lossesFor(hidden(results)).join()).not.toContain('not written');
  });

  it.each([false, true])('does not explain another failure; private: %s', (isPrivate) => {
    const failed = scenarios.filter(({ verdict }) => verdict === 'wrong');
    const results = withScenarios((all) => [
      ...all,
      ...(isPrivate ? failed.map(asPrivate) : failed),
    ]);
    expect(lossesFor(hidden(results)).join()).toContain('hidden tests did not pass');
    expect(lossesFor(hidden(results)).join()).not.toContain('not written');
  });
});

describe('the seed in the note of a stored grade', () => {
  const NOTED = 700_000_004;
  const note = { seed: NOTED, text: 'a nil map', isUnsafe: false };
  const noted = (results: Results, more: Partial<ScenarioGrade> = {}): Results => ({
    ...results,
    labs: results.labs.map((lab) => ({
      ...lab,
      scenarios: lab.scenarios.map((scenario) => ({ ...scenario, note, ...more })),
    })),
  });

  it('is hidden before the due date', () => {
    for (const one of [
      noted(record),
      noted(sample(), { isPrivate: true }),
      noted(hidden(unloaded())),
    ])
      expect(JSON.stringify(redactFor('student', one))).not.toContain(`${NOTED}`);
  });

  it('is shown after it only as the one seed of its scenario', () => {
    const seedsIn = (results: Results) =>
      redactFor('after', results)
        .labs.flatMap((lab) => lab.scenarios)
        .map((one) => [...new Set(JSON.stringify(one).match(/7000000\d\d/g))].map(Number));
    expect(seedsIn(noted(record))).toEqual(
      scenarios.map(({ failure }) => [failure ? TOLD : NOTED]),
    );
    const [lab] = redactFor('after', noted(record, { note: { ...note, seed: TOLD } })).labs;
    expect(lab?.scenarios.filter((one) => one.note === undefined)).toEqual([]);
  });
});

describe('redacted results', () => {
  it.each(AUDIENCES)('for %s fit the schema', (audience) => {
    for (const results of [record, sample(), hidden(unloaded())]) {
      const shown = redactFor(audience, results);
      const labs = shown.labs.map((lab) => ({
        ...lab,
        scenarios: lab.scenarios.map(({ summary: _, ...stored }: ShownScenarioGrade) => stored),
      }));
      expect(readResults(JSON.stringify({ ...shown, labs }))).toEqual({ ...shown, labs });
      expect(resultsText(shown)).toBe(resultsText({ ...shown, labs }));
    }
  });

  it.each(AUDIENCES)('for %s are unchanged without hidden tests', (audience) => {
    const open = sample();
    expect(redactFor(audience, open)).toBe(open);
  });
});

describe('Gradescope', () => {
  const visibilities = (audience: Audience, results: Results): readonly string[] => {
    const document = JSON.parse(written('gradescope', audience, results));
    const tests: readonly { readonly visibility: string }[] = document.tests;
    return [...new Set(tests.map(({ visibility }) => visibility))];
  };

  it('shows hidden tests at the right time', () => {
    expect(visibilities('student', record)).toEqual(['visible']);
    expect(visibilities('after', record)).toEqual(['after_due_date']);
    expect(visibilities('staff', record)).toEqual(['hidden']);
  });

  it('shows other tests to everybody', () => {
    for (const audience of AUDIENCES) expect(visibilities(audience, sample())).toEqual(['visible']);
  });

  it('shows an error that prevented every run at once', () => {
    for (const audience of AUDIENCES) {
      const results = hidden(unloaded('raft.ts:1: unexpected end of file'));
      const { output } = JSON.parse(written('gradescope', audience, results));
      expect(output).toContain('cannot be graded: raft.ts:1: unexpected end of file');
    }
  });

  it('shows the points of each lab to everybody', () => {
    for (const audience of AUDIENCES) {
      const document = JSON.parse(
        gradescope(redactFor(audience, record), { ...context, audience }),
      );
      expect(document.output).toContain('Lab 2B Log replication: 1.5 of 1.5 points');
      for (const secret of secrets) expect(document.output).not.toContain(secret);
    }
  });
});
