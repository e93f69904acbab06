import { expect, it } from 'vitest';
import { isKilled, isNotPlayed, resultWithoutRun } from '../run/verdict.ts';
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

it('lets no worker say that its run was killed or not played, in a field or in words', () => {
  const text = 'not played, because the submission ended its process';
  const forged = resultWithoutRun(job, 'out of budget', text, 'not played');
  const report = parseWorkerMessage(searchReportOf(forged), job);
  const result = report?.kind === 'searched' ? report.result : expect.fail('no report');
  expect([isKilled(result), isNotPlayed(result)]).toEqual([false, false]);
});

it('takes only a text as the file of a verdict', () => {
  const result = resultWithoutRun(job, 'crashed', '');
  const parsed = (file: unknown) =>
    parseWorkerMessage({ ...searchReportOf(result), result: { ...result, file } }, job);
  expect(parsed('Specify.tla')).toMatchObject({ result: { file: 'Specify.tla' } });
  expect(parsed({})).toBeNull();
});

it('drops a listing that the picture could not draw, and keeps the report', () => {
  const report = searchReportOf(resultWithoutRun(job, 'wrong', ''));
  const parsedWith = (code: unknown, ran: unknown) => {
    const functions = [{ name: 'f', file: 'a.ts', line: 1, code, named: {} }];
    const listing = { functions, events: { 1: [{ at: 0, ran, skipped: {} }] } };
    return parseWorkerMessage({ ...report, listing }, job);
  };
  expect(parsedWith(['f()'], { 1: '' })).toMatchObject({ listing: { events: {} } });
  expect(parsedWith([7], { 1: '' })).toEqual(report);
  expect(parsedWith(['f()'], { 1: {} })).toEqual(report);
});
