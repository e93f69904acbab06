/**
 * Verifies a passed run without trusting the worker that reported it.
 *
 * The worker plays the run again and sends its trace. A reader, in which no submission runs, checks the properties on
 * the trace, and the grader compares the run with the first report. To forge a pass, a submission would have to forge
 * the same trace of a correct Raft twice.
 */

import { withHarmlessParts } from '../checkers/property.ts';
import type { JudgedScenario } from '../formal/conformance/judged-scenario.ts';
import type { SpecSource } from '../formal/conformance/spec-query.ts';
import type { Lab } from '../run/lab.ts';
import { SubmissionError } from '../run/submission-error.ts';
import type { RunResult } from '../run/verdict.ts';
import { ruleForResults } from '../trace/rule.ts';
import type { Pool } from './pool.ts';
import type { Reader } from './reader-process.ts';
import { CHECK_TRACE, type TraceFacts } from './trace-check.ts';

/** The maximum length of a trace to verify, in characters: twice the longest trace of any correct variant. */
const TRACE_MAX = 300_000_000;

interface Verification extends JudgedScenario {
  readonly specification: SpecSource | null;
  readonly pool: Pool;
  readonly reader: Reader;
}

/** Returns the result of a passed or excused run, or a failure if the run's trace does not confirm it. */
export async function verifyPass(
  passed: RunResult,
  verification: Verification,
): Promise<RunResult> {
  const { properties, reader } = verification;
  try {
    const first = await replayAndCheck(passed, verification);
    // If the system ends the worker or the reader, a part of the trace is lost. Then the run gets one more try.
    const isLost = first.facts === null && first.again.verdict === 'passed';
    const seen = isLost ? await replayAndCheck(passed, verification) : first;
    if (!passed.isExcused) return compared(passed, { ...seen, properties });
    // An excused run broke a harmless rule, and passed when it was played again past that rule. Its result describes
    // only the part up to the violation, but the trace is complete. So the trace is compared with the replay's report.
    const verified = compared({ ...seen.again, verdict: 'passed' }, { ...seen, properties });
    return verified.verdict === 'passed' ? passed : verified;
  } catch (error) {
    if (!(error instanceof SubmissionError)) throw error;
    // Closes the reader, so that pieces of this trace do not end up in the next one.
    reader.close();
    const text = `it passed, but its trace cannot be verified: ${error.message}`;
    return { ...passed, verdict: 'out of budget', text };
  }
}

/** Plays a run again, and lets the reader check its trace. */
async function replayAndCheck(
  passed: RunResult,
  { scenario, specification, pool, reader }: Verification,
): Promise<{ readonly again: RunResult; readonly facts: TraceFacts | null }> {
  const { id, isSpecified, privateScript } = scenario;
  const { harmless: excused } = passed;
  const input = {
    scenario: id,
    excused,
    ...(isSpecified && { specification }),
    ...(privateScript && { privateScripts: [privateScript] }),
  };
  let length = 0;
  const { result } = await pool.record({ ...passed, excused }, async (piece) => {
    length += piece.length;
    if (length > TRACE_MAX) throw new SubmissionError(`it is larger than ${TRACE_MAX / 1e6} MB.`);
    await reader.do(CHECK_TRACE, { ...input, piece });
    return true;
  });
  const { facts } = await reader.do(CHECK_TRACE, { ...input, piece: '' });
  return { again: result, facts };
}

/**
 * Compares a passed run with its replay. Returns `passed` if both agree, and if the trace breaks no property and has
 * all milestones. Otherwise it returns a failure.
 *
 * @param seen - The result and the trace of the same run when it was played again.
 */
export function compared(
  passed: RunResult,
  seen: {
    readonly again: RunResult;
    readonly facts: TraceFacts | null;
    readonly properties: Lab['properties'];
  },
): RunResult {
  const { again, facts, properties } = seen;
  if (again.verdict === 'out of budget') {
    const text = `it passed, but ran out of budget the second time: ${again.text}`;
    return { ...passed, verdict: 'out of budget', text };
  }
  const isSame =
    JSON.stringify(again) === JSON.stringify(passed) &&
    facts?.scenario === passed.scenario &&
    facts.seed === passed.seed &&
    facts.events === passed.events;
  if (!isSame)
    return asNondeterministic(
      passed,
      'it passed, but the same run went differently the second time',
    );
  const property = withHarmlessParts(properties).find(({ id }) => id === facts.broken);
  if (property !== undefined) {
    const { text, since } = facts;
    return { ...passed, verdict: 'wrong', rule: ruleForResults(property), text, since };
  }
  return facts.isWhole
    ? passed
    : asNondeterministic(passed, 'it passed without reaching the required milestones');
}

function asNondeterministic(passed: RunResult, text: string): RunResult {
  return { ...passed, verdict: 'nondeterministic', text };
}
