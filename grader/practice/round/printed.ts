/** Shows what the student's code prints and sends in a scenario that it passes. */
import type { JobReport, RunJob } from '../../grade/jobs.ts';
import { kindOf, type Lab } from '../../run/lab.ts';
import { plainText } from '../../run/report/plain-text.ts';
import { sentText } from '../../run/report/sent-messages.ts';

/** Plays the first run of a lab again, and returns the lines for `LabResults.printed`. */
export async function printedLines(
  lab: Lab,
  doJob: (job: RunJob) => Promise<JobReport | undefined>,
): Promise<readonly string[]> {
  const [first] = lab.scenarios;
  if (first === undefined || kindOf(lab).form !== 'code') return [];
  const scenario = first.id;
  // The output comes from the script alone, so a search that has passed need not run again.
  const job = { scenario, seed: 1, traceUpTo: 0, isLocal: true, skipsSearch: true };
  const report = await doJob({ kind: 'describe', ...job });
  if (report?.kind !== 'described') return [];
  const { steps, sent } = report;
  const heading = `Your code printed this in ${scenario}, with seed 1:`;
  // A search has no single run, and its script may be empty.
  const hasRun = sent !== undefined && first.search === undefined;
  return [
    ...(steps.length === 0 ? [] : ['', heading, ...plainText(steps)]),
    ...(hasRun ? ['', sentText(scenario, 1, sent)] : []),
  ];
}
