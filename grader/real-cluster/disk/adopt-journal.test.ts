import fs from 'node:fs';
import * as fc from 'fast-check';
import { afterEach, expect, it, vi } from 'vitest';
import { kv } from '../../../labs/kv.ts';
import type { Request } from '../../../reference/service/packets.ts';
import { execute, nothingApplied } from '../../../reference/service/sessions.ts';
import type { Json, LogEntry } from '../../../skeleton/contract/index.ts';
import { temporaryFolder } from '../../sandbox/process/cleanup.ts';
import { emptyDisk } from '../../trace/log.ts';
import { adoptJournal } from './adopt-journal.ts';
import { Journal } from './journal.ts';

afterEach(() => vi.restoreAllMocks());

const CLIENTS_MAX = 2;

/** The requests of three clients, with repeats and with sessions that have ended. */
function requestsOf(steps: readonly (readonly [client: string, action: number])[]): Request[] {
  const requests: Request[] = [];
  const sessionIds = new Map<string, number>();
  let state = nothingApplied;
  for (const [at, [client, action]] of steps.entries()) {
    const serial = { client, number: at + 1 };
    const operation = { type: 'append', key: 'x', value: `${at},` } as const;
    const sessionId = sessionIds.get(client);
    const fresh: Request =
      sessionId === undefined || action === 0
        ? { type: 'register', ...serial }
        : { type: 'write', ...serial, sessionId, operation };
    const request = action > 3 ? (requests.at(3 - action) ?? fresh) : fresh;
    const { replicated, reply } = execute(state, request, CLIENTS_MAX);
    if (request === fresh && reply?.type === 'registered') sessionIds.set(client, reply.sessionId);
    state = replicated;
    requests.push(request);
  }
  return requests;
}

function afterReference(requests: readonly Request[]): typeof nothingApplied {
  return requests.reduce(
    (state, one) => execute(state, one, CLIENTS_MAX).replicated,
    nothingApplied,
  );
}

it("the kit's store gets the values of the reference service from an adopted journal", async () => {
  vi.spyOn(fs, 'fdatasyncSync').mockReturnValue();
  vi.spyOn(fs, 'fsyncSync').mockReturnValue();
  const step = fc.tuple(fc.constantFrom('a', 'b', 'c'), fc.nat(7));
  let skipped = 0;
  const property = fc.property(
    fc.array(step, { minLength: 25, maxLength: 40 }),
    fc.nat(15),
    (steps, cut) => {
      const requests = requestsOf(steps);
      const data = afterReference(requests.slice(0, cut));
      const snapshot =
        cut === 0 ? null : { lastIncludedIndex: cut, lastIncludedTerm: 1, servers: ['s1'], data };
      const log = requests
        .slice(cut)
        .map((one): LogEntry => ({ term: 1, payload: { kind: 'command', command: [one] } }));
      const folder = temporaryFolder();
      const written = new Journal(folder);
      written.write({ ...emptyDisk, snapshot, log });
      written.close();
      // The second call stands for a repeat after a crash.
      for (const _ of ['first', 'repeated']) adoptJournal(folder, CLIENTS_MAX);

      const read = new Journal(folder);
      read.close();
      const left = (read.state?.log ?? []).flatMap(({ payload }) =>
        payload.kind === 'command' ? payload.command : [],
      );
      skipped += log.length - left.length;
      const state = left.reduce<Json>((before, one) => kv.apply(before, one).state, data);
      expect(read.state?.log).toHaveLength(log.length);
      expect(state).toMatchObject({ store: afterReference(requests).store });
    },
  );
  await fc.assert(property, { numRuns: 60 });
  expect(skipped).toBeGreaterThan(60);
});
