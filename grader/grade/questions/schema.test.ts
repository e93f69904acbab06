import { describe, expect, it } from 'vitest';
import { resultWithoutRun } from '../../run/verdict.ts';
import { reportOf } from '../jobs.ts';
import { parseWorkerMessage } from '../worker-message.ts';
import { questionsJob, sheetIn } from './job.ts';
import { SHEET_MAX } from './sheet.ts';

const job = questionsJob({ lab: '2A', seed: 7, reader: 'tutor' });
const result = resultWithoutRun(job, 'passed', '');
const questionWith = (part: unknown) => ({
  kind: 'why',
  lab: '2A',
  topic: 't',
  ask: [part],
  key: [],
});

function parse(...questions: unknown[]) {
  return parseWorkerMessage(
    { kind: 'questioned', result, sheet: { questions, shortfall: null } },
    job,
  );
}

describe('a sheet from a worker', () => {
  it('loses its control characters and its unknown fields', () => {
    const forged = questionWith({ kind: 'text', text: 'a\u001b[2J\nb', html: '<b>' });
    expect(parse(forged)).toMatchObject({
      sheet: { questions: [{ ask: [{ kind: 'text', text: 'a\uFFFD[2J b' }] }] },
    });
    expect(JSON.stringify(parse(forged))).not.toContain('html');
  });

  it.each([
    { kind: 'html', text: '<script>' },
    { kind: 'text', text: 'x'.repeat(SHEET_MAX.text + 1) },
    { kind: 'fields', title: '', fields: Array(SHEET_MAX.rows + 1).fill('') },
    { kind: 'logs', logs: [{ label: '', snapshot: { index: -1, term: 1 }, entries: [] }] },
    { kind: 'code', place: '', lines: [{ number: 1, text: '', change: 'script' }] },
  ])('is refused with a forged part of the kind $kind', (part) => {
    expect(parse(questionWith(part))).toBeNull();
  });

  it('is refused with too many questions', () => {
    const question = questionWith({ kind: 'text', text: '' });
    expect(parse(...Array(SHEET_MAX.questions).fill(question))).not.toBeNull();
    expect(parse(...Array(SHEET_MAX.questions + 1).fill(question))).toBeNull();
  });

  it('says why a killed worker has made none', () => {
    const killed = resultWithoutRun(job, 'endless loop', 'a handler never returns');
    expect(sheetIn(reportOf(job, killed))).toEqual({
      questions: [],
      shortfall: 'This Raft gives no questions, because it does not run: a handler never returns',
    });
  });
});
