import { expect, it } from 'vitest';
import { emptyDisk } from '../trace/log.ts';
import { DiskWrites } from './writes.ts';

it('a notice counts only in the start of the server that began its write', () => {
  const first = new DiskWrites('s1', 1);
  const [sent] = first.carriedOut({ type: 'electionTimeout' }, [
    { type: 'persist', state: emptyDisk },
  ]);
  if (sent?.type !== 'send') expect.fail('a write must become a notice');
  const notice = { type: 'deliver', message: sent.message } as const;
  expect([first.isStale(notice), new DiskWrites('s1', 2).isStale(notice)]).toEqual([false, true]);
  expect(first.carriedOut(notice, [])).toEqual([{ type: 'persist', state: emptyDisk }]);
  expect(first.carriedOut(notice, [])).toEqual([]);
});
