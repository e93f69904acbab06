import { createHash } from 'node:crypto';
import * as fc from 'fast-check';
import { strToU8 } from 'fflate';
import { describe, expect, it } from 'vitest';
import { scheduleText } from '../../run/search/file.ts';
import { SCHEDULE_VERSION } from '../../run/search/schedule-shape.ts';
import type { TimedSchedule, TimedStep } from '../../run/timed-schedule.ts';
import { scheduleFor } from './clusters.ts';
import {
  LINK_MAX,
  packRun,
  RUN_MAX,
  RunRefused,
  readRunFile,
  readRunLink,
  seal,
  unpackRun,
} from './run-link.ts';

const names = fc.uniqueArray(fc.string({ unit: 'grapheme', minLength: 1, maxLength: 5 }), {
  minLength: 2,
  maxLength: 9,
});

/** Runs with any names, commands and gaps. The last server is a puppet. */
const runs: fc.Arbitrary<TimedSchedule> = names.chain((servers) => {
  const [server, puppet] = [fc.constantFrom(...servers), servers.at(-1) ?? ''];
  const command = fc.json({ maxDepth: 2 }).map((text) => JSON.parse(text));
  const origin = fc.record(
    { type: fc.constant('Custom'), from: server, to: server, nth: fc.constant(2) },
    { requiredKeys: ['type', 'from', 'to'] },
  );
  const said = { type: 'RequestVoteResponse', from: puppet, term: 1, voteGranted: true } as const;
  const action = fc.oneof(
    fc.record({
      does: fc.constantFrom('crash', 'restart', 'partition', 'electionTimeout'),
      server,
    }),
    fc.record({ does: fc.constant('clientRequest'), server, command, crashAfter: fc.nat(3) }),
    fc.record({
      does: fc.constant('takeSnapshot'),
      server,
      behind: fc.integer({ min: -2, max: 2 }),
    }),
    fc.record({ does: fc.constant('changeServers'), server, servers: fc.subarray(servers) }),
    fc.record({ does: fc.constantFrom('deliver', 'lose'), origin, back: fc.nat(9) }),
    fc.record({ does: fc.constant('say'), message: server.map((to) => ({ ...said, to })) }),
  );
  const outcome = fc.record(
    { votedFor: fc.option(server), sends: fc.constant(2) },
    { requiredKeys: [] },
  );
  const parts = fc.record({ action, gap: fc.nat(300), outcome });
  return fc.tuple(fc.array(parts, { maxLength: 30 }), fc.boolean()).map(([all, isTimed]) => {
    let now = 0;
    // The ids fall, because they need not be in order.
    const idAt = (at: number): number => (at < 0 ? 0 : 100 - 3 * at);
    const steps = all.map(({ action, gap, outcome }, at): TimedStep => {
      now += gap;
      const head = { id: idAt(at), ...(isTimed && { at: now, outcome }) };
      if (!('origin' in action)) return { ...head, ...action };
      return {
        ...head,
        does: action.does,
        message: { ...action.origin, sentIn: idAt(at - 1 - action.back) },
      };
    });
    const shown = { now, past: { step: steps.length, event: 1 } };
    return {
      ...scheduleFor(1),
      servers,
      initial: servers,
      puppets: [puppet],
      steps,
      ...(isTimed && { shown }),
    };
  });
});

const pack = (run: TimedSchedule): string => packRun(run) ?? expect.fail('the run is too long');
const crashes = (length: number): TimedSchedule => ({
  ...scheduleFor(3),
  steps: Array.from({ length }, (_, at) => ({ id: at + 1, does: 'crash', server: 's1' })),
});
const readFile = (text: string, size = text.length) =>
  readRunFile({ name: 'run.json', size }, async () => text);

it('any run survives its link and its file', async () => {
  await fc.assert(
    fc.property(runs, async (run) => {
      expect(readRunLink(new URL(`https://example.org/lab.html#2B&run=${pack(run)}`).href)).toEqual(
        run,
      );
      expect(await readFile(scheduleText(run))).toEqual(run);
    }),
  );
});

it('a link that is cut off anywhere, or has another character, gets a clear message', async () => {
  await fc.assert(
    fc.property(runs, fc.nat(), fc.constantFrom('A', 'b', '7', '.', '%'), (run, number, other) => {
      const field = pack(run);
      const at = number % field.length;
      fc.pre(field[at] !== other);
      for (const damaged of [
        field.slice(0, at),
        field.slice(0, at) + other + field.slice(at + 1),
      ]) {
        expect(() => unpackRun(damaged)).toThrow('it was cut off or changed. Copy the whole link');
      }
    }),
  );
});

it('a link that a mail has broken into lines opens', () => {
  const link = `https://example.org/#run=${pack(crashes(2))}`;
  expect(readRunLink(` ${link.replace(/.{30}/g, '$&\r\n')}`)).toEqual(crashes(2));
  expect(() => readRunLink('https://example.org/#2B')).toThrow('This link has no run.');
});

it('the address of a run that was too long does not pass for the whole run', () => {
  const link = `https://example.org/#part=first&run=${pack(crashes(2))}`;
  expect(() => readRunLink(link)).toThrow('only the beginning');
});

it('a link of version 6 opens', () => {
  expect(
    unpackRun(
      '6.ZY29CgMhEITfZeotzqTzVRYLOZdEMCquBkK4d4-GwBVp5of5YPgN3SX7FgssavKvWysjBxBUJMAagu9dHrV_s0p7SlNYhpoFXZZc4Qh11Cp9TbPEHHv06Z87iHmehiKTxN683nE44o02N43zSOmsy4gNmalrod98Zuc-.dc6043eb',
    ),
  ).toEqual(crashes(2));
});

it.each([
  [SCHEDULE_VERSION + 1, 'it is from a later version'],
  [5, 'the playground did not make it'],
  ['x', 'the playground did not make it'],
])('a link of version %s is refused: %s', (version, reason) => {
  const sealed = `${version}.${pack(crashes(2)).split('.')[1]}`;
  const checksum = createHash('sha256').update(sealed).digest('hex').slice(0, 8);
  expect(() => unpackRun(`${sealed}.${checksum}`)).toThrow(reason);
});

it('a run with too many steps, or too much data, gets no link', async () => {
  expect(packRun(crashes(LINK_MAX.steps))).not.toBeNull();
  expect(packRun(crashes(LINK_MAX.steps + 1))).toBeNull();
  const noise = (await fc.sample(fc.uuid(), { numRuns: 500 })).join();
  for (const scenario of [noise, 'x'.repeat(LINK_MAX.unpackedBytes)]) {
    expect(packRun({ ...crashes(1), scenario })).toBeNull();
  }
});

describe('a link that the playground did not make', () => {
  const sealed = (value: unknown): string => seal(strToU8(JSON.stringify(value)));
  /** A link whose steps are all of one kind, with these gaps of time. */
  const withSteps = (kind: object, gaps: readonly number[], head: object = { servers: ['s1'] }) =>
    sealed([head, [[[kind], gaps.map(() => 0)], [[], []], [], gaps.map(() => 1), gaps, []]]);
  const crash = { does: 'crash' };
  const large = { does: 'clientRequest', command: 'x'.repeat(10_000) };

  it('opens if it is valid', () => {
    expect(unpackRun(withSteps(crash, [5])).steps).toEqual([
      { id: 1, does: 'crash', server: 's1', at: 5 },
    ]);
  });

  it.each([
    ['is too long', 'x'.repeat(LINK_MAX.characters + 1), 'more than 8000 characters'],
    [
      'unpacks to too much',
      withSteps(crash, [], { servers: ['x'.repeat(4e6)] }),
      'did not make it',
    ],
    ['repeats too much', withSteps(large, Array(500).fill(1)), 'did not make it'],
    ['has other data', sealed({ servers: [] }), 'did not make it'],
    [
      'has too many steps',
      withSteps(crash, Array(LINK_MAX.steps + 1).fill(1)),
      'more than 20000 actions',
    ],
    ['has an unknown step', withSteps({ does: 'eval' }, [1]), 'unknown `does`'],
    [
      'adds an unknown server',
      withSteps({ does: 'changeServers', servers: ['s1', 's2'] }, [1]),
      'action 1 adds a server that the run does not have',
    ],
    ['goes back in time', withSteps(crash, [5, -1]), 'action 2 is earlier'],
    ['lasts for ever', withSteps(crash, [1e15]), 'it lasts more than'],
    ['has no server', withSteps(crash, [], { servers: [] }), 'it has no server'],
    [
      'has too many servers',
      withSteps(crash, [], { servers: [...'abcdefghijklm'] }),
      'more than 12 servers',
    ],
    [
      'has a long name',
      withSteps(crash, [], { servers: ['x'.repeat(101)] }),
      'the name of a server',
    ],
  ])('is refused if it %s', (_, field, message) => {
    expect(() => unpackRun(field)).toThrow(RunRefused);
    expect(() => unpackRun(field)).toThrow(message);
  });
});

it('a file is refused if it is too large, too deep or no schedule', async () => {
  await expect(readFile('', RUN_MAX.fileBytes + 1)).rejects.toThrow('more than 20 MB');
  await expect(readFile('{"kind":"header"}')).rejects.toThrow('run.json cannot be opened');
  const deep = `${'['.repeat(20_000)}${']'.repeat(20_000)}`;
  const message = `{"type":"Custom","from":"p","to":"s1","term":0,"name":"n","body":${deep}}`;
  for (const step of [
    `"does":"clientRequest","server":"s1","command":${deep}`,
    `"does":"say","message":${message}`,
  ]) {
    const text = `{"servers":["s1","p"],"puppets":["p"],"steps":[{"id":1,${step}}]}`;
    await expect(readFile(text)).rejects.toThrow(RunRefused);
  }
});

it.each(['LINK.', 'LINK,', '(LINK)', '<LINK>', 'See LINK. Thanks!'])(
  'opens a link in "%s"',
  (mail) => {
    const run = packRun(scheduleFor(3));
    const link = `https://example.org/playground.html#run=${run}`;
    expect(readRunLink(mail.replace('LINK', link))).toEqual(readRunLink(link));
    expect(() => readRunLink(`${link}0.`)).toThrow('cut off or changed');
  },
);
