import { expect, it } from 'vitest';
import { InstallationError } from '../run/installation-error.ts';
import { ProcessorTime } from '../sandbox/process/limits.ts';
import { judgeLostWorker, type LostWorker } from './lost-worker.ts';

function judge(facts: Partial<LostWorker>, spentMs = 0) {
  const total = new ProcessorTime(60_000);
  const time = new ProcessorTime(30_000, total);
  time.spend(spentMs);
  const end = { kind: 'ended', why: 'gone', text: '', code: null } as const;
  const lost = { ...end, wasAnnouncing: false, handler: null, time, ...facts };
  return judgeLostWorker(lost, { program: 'worker.js', memoryMb: 64, total });
}

it.each<[Partial<LostWorker>, string]>([
  [{ why: 'silent' }, 'endless loop: a handler never returns'],
  [{ why: 'silent', wasAnnouncing: true }, 'endless loop: the submission never finishes loading'],
  [
    { why: 'silent', wasAnnouncing: true, handler: 'restart' },
    'endless loop: restart never returns',
  ],
  [{ why: 'memory', handler: 'restart' }, 'out of budget: restart needs more than 64 MB of memory'],
  [{ code: 134 }, 'out of budget: the submission needs more than 64 MB of memory'],
  [{ code: 3 }, 'crashed: the submission ended its process (exit code 3)'],
  [{ code: 143 }, "crashed: the system ended the submission's process twice (SIGTERM)"],
  [{ why: 'foreign' }, "crashed: the submission wrote to the grader's private pipe"],
])('%o is %s', (facts, expected) => {
  const { verdict, text } = judge(facts);
  expect(`${verdict}: ${text}`).toBe(expected);
});

it('a slow run is killed, and a run without time left in its lab is not played', () => {
  expect(judge({ why: 'time' }, 31_000).unfinished).toBe('killed');
  expect(judge({ why: 'time' }, 61_000).unfinished).toBe('not played');
});

it('a worker that never started gets no verdict', () => {
  expect(() => judge({ why: 'unstarted' })).toThrow(InstallationError);
});
