/** Version 1 of `grade.json.reports` has the steps of a report as finished lines. Version 2 has blocks. */

import type { RunReport } from '../../grade/formats/test-result.ts';
import type { RunBlock } from '../../run/report/blocks.ts';

interface ReportWithLines extends Omit<RunReport, 'steps' | 'keySteps'> {
  readonly steps?: readonly string[];
  readonly keySteps?: readonly string[];
}

export function upgradeRunReports(reports: readonly ReportWithLines[]): RunReport[] {
  return reports.map(({ steps, keySteps, ...report }) => ({
    ...report,
    steps: asBlocks(steps),
    keySteps: asBlocks(keySteps),
  }));
}

function asBlocks(lines: readonly string[] = []): RunBlock[] {
  return lines.length === 0 ? [] : [{ kind: 'text', lines }];
}
