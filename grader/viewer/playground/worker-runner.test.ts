import { afterEach, expect, it, vi } from 'vitest';
import { WorkerRunner } from './worker-runner.ts';

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

it.each([
  { responses: 1, terminations: 1 },
  { responses: 2, terminations: 0 },
])('a worker answers $responses of two requests', ({ responses, terminations }) => {
  const worker = { postMessage: vi.fn(), terminate: vi.fn(), onmessage: vi.fn() };
  vi.useFakeTimers();
  vi.stubGlobal('Worker', new Proxy(Object, { construct: () => worker }));
  const runner = new WorkerRunner('worker.js');
  runner.restart();
  for (const seed of [1, 2]) runner.send({ does: 'search', seed });
  for (let count = 0; count < responses; count++) worker.onmessage({ data: { does: 'searched' } });
  vi.runAllTimers();
  expect(worker.terminate).toHaveBeenCalledTimes(terminations);
});

it('blames no handler before there is code', () => {
  vi.useFakeTimers();
  const runner = new WorkerRunner('worker.js');
  runner.onResponse = vi.fn();
  runner.send({ does: 'search', seed: 1 });
  vi.runAllTimers();
  expect(runner.onResponse).not.toHaveBeenCalled();
});
