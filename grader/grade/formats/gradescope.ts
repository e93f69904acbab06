/**
 * Gradescope: `/autograder/results/results.json`.
 *
 * A leaderboard shows students' points to all others, so it appears only with `LEADERBOARD=1`.
 *
 * Students and staff get the same document, and each test has a visibility. Hidden tests become visible after the due
 * date, or never. The top-level output is always visible. It shows each lab's points, and each error that keeps a
 * file from loading.
 */

import { lossLines } from '../../run/report/losses.ts';
import { noteLines } from '../../run/report/stored-note.ts';
import { type Audience, isHidden } from './audience.ts';
import { redactFor } from './redact.ts';
import type { Results } from './results.ts';
import {
  type FormatContext,
  interruptionText,
  loadingErrorTexts,
  type TestResult,
  testResults,
  titleOf,
} from './test-result.ts';
import { jsonDocument, withoutEscapes } from './text.ts';

export function gradescope(results: Results, context: FormatContext): string {
  const { score = results.earned, factor = 1, lines = [], dues = {} } = context.final ?? {};
  return jsonDocument({
    score,
    output: [
      ...pointLines(redactFor('student', results)),
      ...lines,
      ...loadingErrorTexts(results),
      interruptionText(results),
      withoutEscapes(context.notes?.get(results.submission) ?? ''),
      ...bestEarlierLine(context),
    ]
      .filter((line) => line !== '')
      .join('\n'),
    output_format: 'text',
    test_output_format: 'text',
    visibility: 'visible',
    stdout_visibility: 'hidden',
    extra_data: {
      version: results.version,
      firstSeed: results.firstSeed,
      // Gradescope's export has this field, so `class grade` learns of an extension.
      ...(Object.keys(dues).length > 0 && { dues }),
      // `run_autograder` reads this field.
      ...(interruptionText(results) !== '' && { interrupted: true }),
    },
    ...(context.environment['LEADERBOARD'] === '1' ? { leaderboard: leaderboard(results) } : {}),
    tests: testResults(results, context).map((test) => ({
      ...testOf(test, factor),
      visibility:
        isHidden(results) || test.scenario.isPrivate ? VISIBILITY[context.audience] : 'visible',
    })),
  });
}

const VISIBILITY: Readonly<Record<Audience, string>> = {
  student: 'visible', // redacted to one test for each lab
  after: 'after_due_date',
  staff: 'hidden',
};

function pointLines({ earned, points, labs }: Results): string[] {
  return [
    `${earned} of ${points} points`,
    ...labs.flatMap((lab) => {
      const sum = `Lab ${lab.id} ${lab.title}: ${lab.earned} of ${lab.points} points`;
      const privateLines = lab.scenarios
        .filter(({ isPrivate }) => isPrivate)
        .map((one) => `  Private scenarios: ${one.earned} of ${one.points} points`);
      const remarks = [...lossLines(lab), ...noteLines(lab.scenarios)];
      return [sum, ...privateLines, ...remarks.map((line) => `  ${line}`)];
    }),
  ];
}

/** States the best earlier score, because students can choose on the platform which submission counts. */
function bestEarlierLine({ earlier = [] }: FormatContext): string[] {
  const [first, ...others] = earlier;
  if (first === undefined) return [];
  const best = others.reduce((one, other) => (other.score >= one.score ? other : one), first);
  const count =
    earlier.length === 1 ? '1 earlier submission' : `${earlier.length} earlier submissions`;
  return [`${count}. The best one had ${best.score} points, on ${best.when}.`];
}

/** Ranks by points and by message count. Only full scores get a count, because an idle Raft sends the fewest. */
function leaderboard({ earned, points, labs }: Results): object[] {
  const messages = labs.flatMap(({ scenarios }) => scenarios.map((scenario) => scenario.messages));
  const sum = Math.round(messages.reduce((all, each) => all + each, 0));
  const showsCount = earned === points && sum > 0;
  return [
    { name: 'Points', value: earned, order: 'desc' },
    { name: 'Messages', value: showsCount ? sum : '–', order: 'asc' },
  ];
}

/** @param factor - The score for one point. */
function testOf(test: TestResult, factor: number): object {
  const { lab, scenario, run, text } = test;
  const scaled = (points: number): number => Math.round(10_000 * factor * points) / 10_000;
  return {
    name: titleOf(test),
    number: scenario.id,
    score: scaled(scenario.earned),
    max_score: scaled(scenario.points),
    status: test.status === 'passed' ? 'passed' : 'failed',
    output: `${scenario.title}\n${text}`.trimEnd(),
    tags: [lab.id, scenario.kind],
    extra_data: {
      outcome: test.status,
      verdict: scenario.verdict,
      seed: run?.seed ?? null,
      replay: test.replay,
      rule: run?.rule?.id ?? null,
      paper: run?.rule?.paper ?? null,
      failedSeeds: scenario.failedSeeds,
    },
  };
}
