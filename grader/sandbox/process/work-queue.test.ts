import { expect, it } from 'vitest';
import { WorkQueue } from './work-queue.ts';

/** Workers with numbers that note when they are closed. */
function numbered(size: number) {
  const opened: number[] = [];
  const closed: number[] = [];
  const queue = new WorkQueue({
    size,
    open: () => opened.push(opened.length + 1),
    close: (worker) => closed.push(worker),
  });
  return { queue, opened, closed };
}

/** Resolves when all promises that can settle have done so. */
const settled = (): Promise<void> => new Promise((done) => setImmediate(done));

it('returns results in the order of the items, whichever is done first', async () => {
  const { queue } = numbered(3);
  const finish = new Map<string, (result: string) => void>();
  const results = queue.map([...'abcd'], (item) => new Promise((done) => finish.set(item, done)));
  for (const item of 'bdca') {
    (finish.get(item) ?? expect.fail(`${item} has not started`))(item);
    await settled();
  }
  expect(await Promise.all(results)).toEqual([...'abcd']);
});

it('gives each worker one task at a time', async () => {
  const { queue, opened } = numbered(2);
  const busy = new Set<number>();
  const task = async (_: number, worker: number): Promise<void> => {
    expect(busy).not.toContain(worker);
    busy.add(worker);
    await settled();
    busy.delete(worker);
  };
  await Promise.all(queue.map([1, 2, 3, 4, 5], task));
  expect(opened).toHaveLength(2);
});

it('opens no more workers than there are tasks, and closes them all', async () => {
  const { queue, opened, closed } = numbered(8);
  await Promise.all(queue.map(['a', 'b'], async () => {}));
  await queue.close();
  expect(opened).toHaveLength(2);
  expect(closed).toEqual([1, 2]);
});

it('starts an urgent task before those that wait', async () => {
  const { queue } = numbered(1);
  const started: string[] = [];
  const start = (name: string) => async () => void started.push(name);
  await Promise.all([
    queue.run(start('first')),
    queue.run(start('second')),
    queue.run(start('urgent'), { urgent: true }),
  ]);
  expect(started).toEqual(['first', 'urgent', 'second']);
});

it('starts no further task of a map after an error, and still returns the results before it', async () => {
  const { queue } = numbered(2);
  const started: number[] = [];
  const results = queue.map([0, 1, 2, 3], async (item) => {
    started.push(item);
    if (item === 1) throw new Error('task 1');
    await settled();
    return item;
  });
  expect(await results[0]).toBe(0);
  await expect(results[1]).rejects.toThrow('task 1');
  expect(started).toEqual([0, 1]);
});

it('goes on after the error of a single task', async () => {
  const { queue } = numbered(1);
  const failing = queue.run(() => {
    throw new Error('thrown at once');
  });
  await expect(failing).rejects.toThrow('thrown at once');
  expect(await queue.run(async (worker) => worker)).toBe(1);
});

it('reuses an idle worker that is null', async () => {
  const queue = new WorkQueue({ size: 1, open: () => null });
  await queue.run(async () => 1);
  await settled();
  expect(await queue.run(async () => 2)).toBe(2);
});

it('`all` throws only after the running tasks have ended, and starts no other', async () => {
  const ended: string[] = [];
  const queue = new WorkQueue({ size: 2, open: () => null });
  const task = async (name: string): Promise<void> => {
    if (name === 'fails') throw new Error(name);
    await settled();
    ended.push(name);
  };
  await expect(queue.all(['fails', 'runs', 'waits'], task)).rejects.toThrow('fails');
  expect(ended).toEqual(['runs']);
});

it('keeps a task for the worker that it names, and lets others pass it', async () => {
  const { queue } = numbered(2);
  const own = async (worker: number): Promise<number> => worker;
  let finish = (): void => {};
  void queue.run(
    () =>
      new Promise<void>((done) => {
        finish = done;
      }),
  );
  const waiting = queue.run(own, { urgent: true, on: 1 });
  expect(await queue.run(own)).toBe(2);
  finish();
  expect(await waiting).toBe(1);
  for (const on of [2, 2, 1, 1]) {
    await settled();
    expect(await queue.run(own, { on })).toBe(on);
  }
});
