/**
 * Passes the reports on failed runs from `grade --json` to `convert`. A report has the steps and the student's code
 * behind a failure. The results file has no room for them, so they go beside it: `grade.json.reports`.
 *
 * A hash of the results and the reports shows whether the two files still belong together.
 */

import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { readJson } from '../../base/saved-json.ts';
import { upgradeRunReports } from '../../class/upgrade/run-reports.ts';
import type { RunReport } from '../../grade/formats/test-result.ts';
import { OutputFile } from '../../output/file.ts';

const VERSION = 2;

export function reportsFileOf(resultsFile: string): string {
  return `${resultsFile}.reports`;
}

/** The file for the reports of a results file. */
export function reportsOutput(resultsFile: string): OutputFile {
  const isOwn = (content: Buffer): boolean =>
    /^\{"version":\d+,"hash":/.test(content.toString('utf8', 0, 30));
  return new OutputFile(reportsFileOf(resultsFile), { inputs: [], isOwn });
}

/** The content for {@link reportsOutput}. The results file must be written first. */
export function reportsText(resultsFile: string, reports: readonly RunReport[]): string {
  return JSON.stringify({ version: VERSION, hash: hashOf(resultsFile, reports), reports });
}

/**
 * Reads the reports that belong to a results file. Returns none if their file is missing, damaged or from another
 * grading. That is no error, because the points do not depend on them.
 */
export function readReports(resultsFile: string): readonly RunReport[] {
  try {
    const { version, hash, reports } = JSON.parse(readFileSync(reportsFileOf(resultsFile), 'utf8'));
    if (hash !== hashOf(resultsFile, reports)) return [];
    if (version === 1) return upgradeRunReports(reports);
    return version === VERSION ? reports : [];
  } catch {
    return [];
  }
}

function hashOf(resultsFile: string, reports: unknown): string {
  const results = readJson(readFileSync(resultsFile));
  const text = JSON.stringify([results, reports]);
  return createHash('sha256').update(text).digest('hex');
}
