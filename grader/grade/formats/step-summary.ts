/** The summary of a step in GitHub Actions: Markdown for `$GITHUB_STEP_SUMMARY`. */
import { keepsPoints, type LabGrade } from '../../run/points.ts';
import { lossLines } from '../../run/report/losses.ts';
import { noteLines } from '../../run/report/stored-note.ts';
import type { Results } from './results.ts';
import { worstFirst } from './size-limit.ts';
import {
  type FormatContext,
  interruptionText,
  isUnplayed,
  loadingErrorTexts,
  shownVerdict,
  type TestResult,
  testResults,
  testResultsOfLab,
  titleOf,
} from './test-result.ts';
import { atMost, withoutEscapes } from './text.ts';

/** The text also serves as the body of a release, which GitHub limits to 125,000 characters. */
const LENGTH_MAX = 120_000;
const ERROR_LENGTH_MAX = 2_000;
const MORE = '\nThere are more failures in the results.\n';

const SIGN = { passed: '✅', failed: '❌', 'not judged': '⏭️' } as const;

export function stepSummary(results: Results, context: FormatContext): string {
  const interruption = interruptionText(results);
  const head = [
    `## ${inline(results.submission)}: ${results.earned} of ${results.points} points`,
    ...(interruption === '' ? [] : ['', `**${interruption}**`]),
    ...loadingErrorTexts(results).map(
      (text) => `\n<pre>${html(atMost(ERROR_LENGTH_MAX, text))}</pre>`,
    ),
    ...results.labs.flatMap((lab) => tableLines(lab, context)),
  ].join('\n');
  let text = `${head}\n`;
  for (const test of worstFirst(testResults(results, context))) {
    if (test.status !== 'failed' || isUnplayed(test.scenario)) continue;
    const next = details(test);
    if (text.length + next.length + MORE.length > LENGTH_MAX) return text + MORE;
    text += next;
  }
  return text;
}

function tableLines(lab: LabGrade, context: FormatContext): string[] {
  const losses = lossLines(lab).map((line) => `- ${inline(line)}`);
  return [
    '',
    `### Lab ${lab.id} ${inline(lab.title)}: ${lab.earned} of ${lab.points} points`,
    ...(losses.length === 0 ? [] : ['', ...losses]),
    ...noteLines(lab.scenarios).flatMap((line) => ['', inline(line)]),
    '',
    '|   | Scenario | Points | Seeds | Verdict |',
    '| - | -------- | -----: | ----: | ------- |',
    ...testResultsOfLab(lab, context).map(rowOf),
  ];
}

function rowOf(test: TestResult): string {
  const { scenario, run } = test;
  const rule = run?.rule ?? null;
  const verdict = keepsPoints(scenario) ? 'habit' : scenario.verdict;
  const cells = [
    keepsPoints(scenario) ? '⚠️' : SIGN[test.status],
    inline(titleOf(test)),
    `${scenario.earned}/${scenario.points}`,
    `${scenario.passed}/${scenario.seeds}`,
    inline(rule === null ? shownVerdict(scenario) : `${verdict}: ${rule.id} (${rule.paper})`),
  ];
  return `| ${cells.join(' | ')} |`;
}

function details(test: TestResult): string {
  const { scenario, text } = test;
  const summary = `${titleOf(test)}: ${scenario.title}`;
  return `\n<details><summary>${html(summary)}</summary><pre>${html(text)}</pre></details>\n`;
}

/** Puts text on one line, and escapes Markdown, HTML and table cell separators. */
function inline(text: string): string {
  return html(text.replace(/\s+/g, ' '));
}

/**
 * Writes all but letters, digits and harmless characters as character references, which Markdown never reads as markup.
 * This includes newlines, which would end an HTML block.
 */
function html(text: string): string {
  return withoutEscapes(text).replace(
    /[^\p{L}\p{N} −.,;:()§–—-]/gu,
    (character) => `&#${character.codePointAt(0)};`,
  );
}
