import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { hints } from '../../labs/hints/index.ts';
import { optionalHints } from '../../labs/hints/optional.ts';
import { labs } from '../../labs/index.ts';
import { allLabs } from '../../labs/optional.ts';
import {
  MISTAKE_NAMES,
  MISTAKES,
  type MistakeName,
  type StudentMistake,
  studentRaft,
} from '../mutants/student.test-helper.ts';
import { type FailureDetails, failureText } from '../run/report/failure-text.ts';
import { failuresOf } from '../run/report/failures.ts';
import { SubmissionError } from '../run/submission-error.ts';
import { describeSlow } from '../testing/exam.test-helper.ts';
import { describeFailure, playScenario } from '../worker/local/in-process.ts';
import { loadSubmission } from '../worker/local/load-submission.ts';
import { JUDGED_STEPS } from './judged-step.ts';
import { CONDITIONS, PARTS } from './rule-parts.ts';

async function failureOf(folder: string, id: string, seeds?: number): Promise<FailureDetails> {
  const lab = labs.find((one) => id.startsWith(one.id)) ?? expect.fail(id);
  const scenario = lab.scenarios.find((one) => one.id === id) ?? expect.fail(id);
  const submission = await loadSubmission(folder);
  const [failure] = failuresOf([playScenario(lab, scenario, submission, seeds)]);
  return describeFailure(failure ?? expect.fail(`${id} passes`), lab, submission).details;
}

async function codeOf(
  mistake: MistakeName | StudentMistake,
  id: string,
): Promise<readonly string[]> {
  return (await failureOf(await studentRaft(mistake), id, 1)).code ?? [];
}

it('follows a wrong value into another file, and prints that after the verdict', async () => {
  const failure = await failureOf(await studentRaft('offby1'), '2B.11', 1);
  const look =
    'Look at log.ts:6 (entryAt), where #3 computed entry, and at commit.ts:14 (commitTo), where it made its apply effect.';
  expect(failure.code).toEqual([look]);
  expect(failureText(failure)[1]).toBe(look);
});

it('names a variable that holds state outside the state', async () => {
  expect((await codeOf('global', '2A.23')).slice(0, 2)).toEqual([
    'State outside the state: `seen` (election.ts:50) changes. Move it into the state.',
    'Event #11 uses it at election.ts:46 (handleRequestVoteResponse).',
  ]);
});

it('knows only rules that exist', () => {
  const rules = allLabs.flatMap(({ properties }) => properties.map(({ id }) => id));
  expect(Object.keys({ ...PARTS, ...CONDITIONS }).filter((id) => !rules.includes(id))).toEqual([
    'keeps-a-timer',
  ]);
  // Each rule of a scenario has a hint.
  expect([...hints, ...optionalHints].flatMap(({ about }) => about)).toEqual(
    expect.arrayContaining(Object.keys(JUDGED_STEPS)),
  );
});

describe('the lines of a report', () => {
  it('tell of state in a closure without guessing its name', async () => {
    const append =
      'const seen = (() => { const all = new Set<string>(); return { add: (one: string) => all.add(one), [Symbol.iterator]: () => all.values() }; })();';
    const [first] = await codeOf({ ...MISTAKES.global, append }, '2A.23');
    expect(first).toBe(
      'State outside the state: with freshly loaded code, event #11 ends differently.',
    );
  });

  it('do not blame a counter that only goes into a note', async () => {
    const replace = "fx.push({ type: 'note', text: String(++calls) }); if (false) {";
    const code = await codeOf({ ...MISTAKES.log, replace, append: 'let calls = 0;' }, '2A.11');
    expect(code[0]).toBe('In #6, s2 ended with votedFor null, but had to end with s1.');
  });

  it('name the step that ignores an input, and the one that loses a timer', async () => {
    const ignored = await codeOf('typo', '2A.7');
    expect(ignored[0]).toMatch(/ 2 of 2 votes, but did not become leader\. votesGranted lacks s2/);
    expect(ignored[1]).toBe('Look at election.ts:45, where #46 decided to keep votesGranted.');
    expect((await codeOf('notimer', '2A.24'))[1]).toMatch(
      /^Look at .*term.ts:8 \(checkTerm\).* made its cancelTimer effect/,
    );
  });

  it('name the function that leaves entries out', async () => {
    expect((await codeOf('slice', '2B.42'))[1]).toBe(
      'Look at log.ts:14 (entriesFrom) and replication.ts:12 (sendTo), where #1109 decided on its AppendEntriesRequest.',
    );
  });
});

describeSlow('the lines of all reports', () => {
  /** The scenario that `lab` reports. A Raft that does not load needs none. */
  const SCENARIOS: Partial<Record<MistakeName, string>> = {
    push: '2B.1',
    typo: '2A.13',
    'typo-state': '2A.11',
    enum: '2A.19',
    forin: '2A.19',
    noimport: '2A.6',
    global: '2A.16',
    offby1: '2B.10',
    slice: '2B.1',
    fig8: '2B.4',
    notimer: '2A.24',
    nopersist: '2C.23',
    snapbase: '2D.37',
    log: '2A.11',
  };

  /** True if the report names a single line in the function with the mistake. The list of lines that ran does not count. */
  async function isFound(name: MistakeName): Promise<boolean> {
    const { file, within } = MISTAKES[name];
    const folder = await studentRaft(name);
    const report = await failureOf(folder, SCENARIOS[name] ?? '2A.1').then(
      ({ run, code = [] }) =>
        [run.text, ...code.filter((line) => !line.includes(' ran '))].join('\n'),
      (error) => (error instanceof SubmissionError ? error.message : expect.fail(error)),
    );
    const lines = (await readFile(join(folder, file), 'utf8')).split('\n');
    const first = lines.findIndex((line) => new RegExp(`(function|const) ${within}\\b`).test(line));
    const last = lines.findIndex((line, at) => at > first && line.startsWith('}'));
    const named = [...report.matchAll(new RegExp(`\\b${file}:(\\d+)`, 'g'))].map(
      ([, line]) => Number(line) - 1,
    );
    return first >= 0 && named.some((line) => first <= line && line <= last);
  }

  it('are in the function with the mistake for 17 of 18 mistakes', async () => {
    const missed: MistakeName[] = [];
    for (const name of MISTAKE_NAMES) if (!(await isFound(name))) missed.push(name);
    // The message about a default export names raft.ts without a line.
    expect(missed).toEqual(['default']);
    expect(MISTAKE_NAMES).toHaveLength(18);
  });
});
