import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { isRecord } from '../../base/objects.ts';
import { SubmissionError } from '../../run/submission-error.ts';
import { ProcessorTime } from '../../sandbox/process/limits.ts';
import * as isolated from './isolated-worker.ts';
import { WatchedWorker } from './watched-worker.ts';

/** The virtual seconds that a worker needs to start, and for a job. */
interface WorkerPace {
  readonly start: number;
  readonly job: number;
  readonly answersPings?: false;
  readonly hangsInLoading?: true;
}

const { signal } = new AbortController();
const A_DAY = 86_400;
const job = { kind: 'play', scenario: '2A.1', seed: 1, checkDeterminism: false } as const;
const bundle = { name: 'raft.ts', code: '', sourceMap: '', insertions: [] };

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers().restoreAllMocks());

/** Returns the output or the error of a call. Each new worker has the next pace, or else the last one. */
async function outcomeOf(
  call: (worker: WatchedWorker) => Promise<unknown>,
  ...paces: WorkerPace[]
): Promise<unknown> {
  class PacedWorker {
    readonly pace = (paces.length > 1 ? paces.shift() : paces[0]) ?? expect.fail('no pace');
    unansweredPings = 0;
    onmessage = (_event: object): void => {};
    postMessage(request: unknown): void {
      if (isRecord(request) && request['kind'] === 'job') {
        const handler = request['announce'] ? 'restart' : undefined;
        if (!this.pace.hangsInLoading) this.onmessage({ data: { kind: 'alive', handler } });
      }
      const seconds = request === 'start' ? this.pace.start : this.pace.job;
      setTimeout(() => this.onmessage({ data: { kind: 'done', output: 'done' } }), seconds * 1_000);
    }
    ping(): void {
      if (this.pace.answersPings === false) this.unansweredPings += 1;
    }
    terminate(): void {}
  }
  vi.spyOn(isolated, 'scriptsOf').mockResolvedValue({});
  vi.spyOn(isolated, 'IsolatedWorker', 'get').mockReturnValue(PacedWorker as never);
  const worker = new WatchedWorker({ address: '', givesSigns: true, start: async () => 'start' });
  const outcome = call(worker).catch((error: unknown) => error);
  await vi.runAllTimersAsync();
  return outcome;
}

const compile = (worker: WatchedWorker): Promise<unknown> => worker.compile({}, signal);
const play = (worker: WatchedWorker): Promise<unknown> => worker.request(() => 'job', signal);

it('waits for a slow compiler', async () => {
  expect(await outcomeOf(compile, { start: 0, job: 60 })).toBe('done');
});

it('blames no code for a compiler that never answers', async () => {
  const error = await outcomeOf(compile, { start: 0, job: A_DAY, answersPings: false });
  expect(`${error}`).toContain('the machine is too busy');
  expect(error).not.toBeInstanceOf(SubmissionError);
});

it.each<[string, WorkerPace[]]>([
  ['is slow', [{ start: 5, job: 30 }]],
  ['answers pings late', [{ start: 5, job: 15, answersPings: false }]],
  [
    'becomes slow',
    [
      { start: 0, job: 30 },
      { start: 5, job: 30 },
    ],
  ],
])('waits for a job on a machine that %s', async (_, paces) => {
  expect(await outcomeOf(play, ...paces)).toBe('done');
});

it.each([
  { start: 0, job: 11 },
  { start: 25, job: 121 },
])('ends a silence of $job s if a worker starts in $start s', async (pace) => {
  expect(`${await outcomeOf(play, pace)}`).toBe('Error: a handler never returns');
});

it.each([
  [{ start: 0, job: 1 }, 'done'],
  [{ start: 0, job: 3 }, 'Error: the run takes more than 2 s of processor time'],
  [{ start: 5, job: 3 }, 'done'],
])('applies the time for a run to a worker with the pace %j', async (pace, outcome) => {
  const budget = { jobMs: 2_000, total: new ProcessorTime(60_000) };
  const call = (worker: WatchedWorker) => worker.request(() => 'job', signal, { budget });
  expect(`${await outcomeOf(call, pace)}`).toBe(outcome);
});

it.each([
  [{}, Infinity, { text: 'restart never returns', handler: 'restart', unfinished: 'killed' }],
  [{ hangsInLoading: true }, Infinity, { text: 'the submission never finishes loading' }],
  [{ answersPings: false }, Infinity, { verdict: 'out of budget', unfinished: 'killed' }],
  [{}, 2_000, { verdict: 'out of budget', unfinished: 'not played' }],
] as const)('reports a lost job as a grading does: %j, %d ms', async (pace, labMs, result) => {
  const budget = { jobMs: Infinity, total: new ProcessorTime(labMs) };
  const call = (worker: WatchedWorker) => worker.do(job, bundle, signal, budget);
  expect(await outcomeOf(call, { start: 0, job: A_DAY, ...pace })).toMatchObject({ result });
});

it('charges the lab for a hang as a grading does', async () => {
  const budget = { jobMs: Infinity, total: new ProcessorTime(60_000) };
  await outcomeOf((worker) => worker.do(job, bundle, signal, budget), { start: 0, job: A_DAY });
  expect(budget.total.spentMs).toBe(7_500);
});
