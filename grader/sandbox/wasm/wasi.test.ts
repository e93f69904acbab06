import { beforeEach, expect, it } from 'vitest';
import { WasmInstance } from './instance.ts';
import type { HostFunctions } from './module.ts';

const [BADF, INVAL, NOSYS, NOTSOCK, NOTCAPABLE] = [8, 28, 52, 57, 76];
const words = new BigUint64Array(128);
let instance: WasmInstance;
let wasiOf: (name: string) => HostFunctions[string];

beforeEach(() => {
  words.fill(7n);
  instance = new WasmInstance({
    seed: 0,
    instantiate(_, given) {
      wasiOf = given;
      return { memory: words, step() {} };
    },
  });
});

const call = (name: string, ...values: unknown[]) => wasiOf(name)(...(values as never[]));

it.each<[string, unknown[], number, bigint[]]>([
  ['fd_fdstat_get', [0, 0], 0, [2n, 0x8200002n, 0n]],
  ['fd_fdstat_get', [1, 0], 0, [2n, 0x8200040n, 0n]],
  ['fd_fdstat_get', [3, 0], BADF, []],
  ['fd_filestat_get', [2, 0], 0, [0n, 0n, 2n, 1n, 0n, 0n, 0n, 0n]],
  ['fd_read', [0, 64, 1, 0], 0, [0n]],
  ['fd_write', [0, 64, 1, 0], NOTCAPABLE, []],
  ['fd_seek', [1, 0n, 0, 0], NOTCAPABLE, []],
  ['fd_fdstat_set_rights', [1, 2n, 0n], NOTCAPABLE, []],
  ['fd_prestat_get', [3, 0], BADF, []],
  ['path_open', [3], BADF, []],
  ['sock_shutdown', [1, 0], NOTSOCK, []],
  ['proc_raise', [1], NOSYS, []],
  ['constructor', [], NOSYS, []],
  ['clock_res_get', [1, 0], 0, [1_000n]],
  ['clock_res_get', [4, 0], INVAL, []],
  ['clock_time_get', [99, 1n, 0], INVAL, []],
  ['poll_oneoff', [0, 0, 0, 0], INVAL, []],
])('%s(%s) returns %i', (name, values, errno, written) => {
  expect(call(name, ...values)).toBe(errno);
  expect([...words.subarray(0, written.length + 1)]).toEqual([...written, 7n]);
});

it('moves and closes descriptors', () => {
  expect([call('fd_renumber', 1, 0), call('fd_close', 2)]).toEqual([0, 0]);
  expect([0, 1, 2].map((fd) => call('fd_write', fd, 0, 0, 0))).toEqual([0, BADF, BADF]);
});

it('prints a character that two writes share', () => {
  words[0] = 0xa9c3n;
  for (const at of [0n, 1n]) {
    words[1] = at | (1n << 32n);
    call('fd_write', 1, 8, 1, 16);
  }
  expect(instance.printed).toBe('é');
});

/** Returns the index, the error and the type of each event, and the time after the call. */
function poll(...subscriptions: [type: number, id: number, ns?: number, flags?: number][]) {
  for (const [at, [type, id, ns = 0, flags = 0]] of subscriptions.entries())
    words.set([at, type, id, ns, 0, flags].map(BigInt), 2 + at * 6);
  expect(call('poll_oneoff', 16, 512, subscriptions.length, 0)).toBe(0);
  call('clock_time_get', 1, 0n, 8);
  const events = Array.from({ length: Number(words[0]) }, (_, at) => {
    const [index, , , , errno, type] = new Uint16Array(words.buffer, 512 + at * 32);
    return `${index} ${errno} ${type}`;
  });
  return [...events, words[1]];
}

it('sleeps until the earliest subscription, without waiting', () => {
  expect(poll([0, 1, 9e9], [0, 0, 5_000], [0, 1, 5_000])).toEqual(['1 0 0', '2 0 0', 6_000n]);
  expect(poll([0, 1, 8_000, 1], [0, 1, 3_000])).toEqual(['0 0 0', 9_000n]);
  expect(poll([0, 1, 1, 1])).toEqual(['0 0 0', 10_000n]);
  expect(poll([0, 1, 9e9], [2, 1], [1, 5], [0, 9])).toEqual(['1 0 2', '2 8 1', '3 28 0', 11_000n]);
});
