import { expect, it } from 'vitest';
import { resultWithoutRun } from '../run/verdict.ts';
import { type SearchJob, searchReportOf, TRACE_MAX } from './jobs.ts';
import { parseWorkerMessage } from './worker-message.ts';

const job: SearchJob = {
  kind: 'search',
  scenario: 'search',
  seed: 1,
  turns: 0,
  part: 1,
  lab: null,
  harmOnly: false,
  isExhaustive: false,
};

it.each(['schedule', 'shortTrace'])('the %s of a search may be as long as a trace', (field) => {
  const empty = searchReportOf(resultWithoutRun(job, 'wrong', ''));
  const parsed = (length: number) =>
    parseWorkerMessage({ ...empty, [field]: 'x'.repeat(length) }, job);
  expect(parsed(TRACE_MAX)?.kind).toBe('searched');
  expect(parsed(TRACE_MAX + 1)).toBeNull();
});
