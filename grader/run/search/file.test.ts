import { expect, it } from 'vitest';
import type { Json, Message } from '../../../skeleton/contract/index.ts';
import { withAdministrator } from '../../trace/administrator.ts';
import type { Schedule } from '../schedule.ts';
import type { TimedSchedule } from '../timed-schedule.ts';
import { readSchedule, readTimedSchedule, ScheduleError, scheduleText } from './file.ts';

/** Everything that a schedule can have. */
const whole: Schedule = {
  scenario: '2A.1',
  seed: 7,
  attempt: 2,
  servers: ['s1', 's2', 's3'],
  puppets: ['s3'],
  initial: ['s1', 's3'],
  steps: [
    { id: 1, does: 'electionTimeout', server: 's1' },
    { id: 2, does: 'deliver', message: origin(1, 's1', 's3') },
    {
      id: 3,
      does: 'say',
      message: voteOfTerm(1),
      after: 2,
    },
    { id: 4, does: 'lose', message: { ...origin(1, 's1', 's2'), nth: 2 } },
    { id: 9, does: 'clientRequest', server: 's1', command: { put: [1, null] }, crashAfter: 1 },
    { id: 6, does: 'takeSnapshot', server: 's1', behind: 0 },
    { id: 7, does: 'changeServers', server: 's1', servers: ['s1', 'a new one'] },
    { id: 8, does: 'restart', server: 's2' },
  ],
};

function origin(sentIn: number, from: string, to: string) {
  return { sentIn, type: 'RequestVoteRequest', from, to } as const;
}

it('a schedule comes back from its text, with a line for each step', () => {
  const text = scheduleText(whole);
  expect(readSchedule(text)).toEqual(whole);
  expect(text).toContain('\n    {"id":8,"does":"restart","server":"s2"}\n');
  expect(readSchedule(scheduleText({ ...whole, steps: [] })).steps).toEqual([]);
});

it('a schedule written by hand needs only servers and steps', () => {
  const text = '{ "servers": ["s1", "s2"], "steps": [] }';
  expect(readSchedule(text)).toEqual({
    scenario: 'schedule',
    seed: 1,
    attempt: 1,
    servers: ['s1', 's2'],
    puppets: [],
    initial: ['s1', 's2'],
    steps: [],
  });
});

it('a run of the playground has version 6, and a test gets it without its times', () => {
  const timed: TimedSchedule = {
    ...whole,
    steps: whole.steps.map((step, at) => ({ ...step, at, outcome: { votedFor: null, sends: 2 } })),
    shown: { now: 20, held: [origin(1, 's1', 's2')], past: { step: 2, event: 1 } },
  };
  const text = scheduleText(timed);
  expect(text).toContain('"version": 6');
  expect(readTimedSchedule(text)).toEqual(timed);
  expect(readSchedule(text)).toEqual(whole);
});

const VERSION_3 = `{
  "version": 3,
  "scenario": "search",
  "seed": 1,
  "attempt": 1,
  "servers": ["s1","s2"],
  "puppets": [],
  "initial": ["s1","s2"],
  "healing": {"servers":["s1","s2"],"until":"caught-up","despite":["old-requests"]},
  "steps": [
    {"id":1,"does":"electionTimeout","server":"s1"}
  ]
}
`;

it('a file of version 3 loses nothing', () => {
  const { version: _, ...fields } = JSON.parse(VERSION_3);
  expect(readSchedule(VERSION_3)).toEqual(fields);
});

function asking(name: string, body: Json): Schedule {
  const message = { type: 'Custom', from: 'admin', to: 's1', term: 0, name, body } as const;
  return {
    ...withAdministrator(readSchedule(VERSION_3)),
    steps: [{ id: 1, does: 'say', message }],
  };
}

it('a schedule with an administrator can end with a liveness check', () => {
  const schedule = asking('Reconfigure', { voters: ['s2'], learners: [] });
  expect(readSchedule(JSON.stringify({ version: 4, ...schedule }))).toEqual(schedule);
  expect(readSchedule(scheduleText(schedule))).toEqual(schedule);
});

it('a liveness check with links names only servers', () => {
  const withLink = (to: string): Schedule => ({
    ...asking('TransferLeadership', { to: 's2' }),
    healing: { servers: ['s2'], until: 'applied', links: [['s1', to]] },
  });
  expect(readSchedule(JSON.stringify({ version: 5, ...withLink('s2') }))).toEqual(withLink('s2'));
  expect(readSchedule(scheduleText(withLink('s2')))).toEqual(withLink('s2'));
  expect(() => readSchedule(scheduleText(withLink('s9')))).toThrow('`healing` names s9');
  expect(() => readSchedule(scheduleText(withLink('admin')))).toThrow('without `puppets`');
});

function voteOfTerm(term: number): Message {
  return { type: 'RequestVoteResponse', from: 's3', to: 's1', term, voteGranted: true };
}

const timeout = { id: 1, does: 'electionTimeout', server: 's1' };

const wrongFiles: Readonly<Record<string, readonly [unknown, string]>> = {
  'no JSON': ['{', 'not valid JSON: '],
  'a transfer without a target': [asking('TransferLeadership', null), 'needs `to`'],
  'a request without learners': [
    asking('Reconfigure', { voters: ['s1'] }),
    'needs `voters` and `learners`',
  ],
  'an unknown voter': [
    asking('Reconfigure', { voters: ['s9'], learners: [] }),
    '`steps[0]` names s9',
  ],
  'no steps': [{ servers: ['s1'] }, 'the schedule has no field `steps`'],
  'an unknown step': [
    { servers: ['s1'], steps: [{ ...timeout, does: 'sleep' }] },
    '`steps[0]` has an unknown `does`: "sleep"',
  ],
  'an unknown field': [
    { servers: ['s1'], steps: [{ ...timeout, when: 5 }] },
    '`steps[0]` has an unknown field `when`',
  ],
  'a later version': [
    { version: 7, servers: [], steps: [], more: 1 },
    '`version` is newer than this kit',
  ],
  'a server twice': [
    { servers: ['s1', 's1'], steps: [] },
    '`servers` must not name a server twice',
  ],
  'a fraction': [
    { servers: ['s1'], steps: [{ ...timeout, id: 1.5 }] },
    '`steps[0].id` must be an integer',
  ],
  'a text for a number': [
    { servers: [], seed: '1', steps: [] },
    '`seed` must be of the type number',
  ],
  'a step that is no object': [
    { servers: [], steps: [null] },
    '`steps[0]` must be of the type object',
  ],
  'a request without a command': [
    { servers: ['s1'], steps: [{ ...timeout, does: 'clientRequest' }] },
    '`steps[0]` has no field `command`',
  ],
  'a message without a sender': [
    { servers: ['s1'], steps: [{ id: 1, does: 'say', message: {} }] },
    '`steps[0]`: message.from',
  ],
  'a step without its server': [
    { servers: ['s1'], steps: [{ id: 1, does: 'crash' }] },
    '`steps[0]` has no field `server`',
  ],
  'a step of an unknown server': [
    { servers: ['s2'], steps: [timeout] },
    '`steps[0]` names s1, which is not in `servers`',
  ],
  'an unknown puppet': [
    { servers: ['s1'], puppets: ['s2'], steps: [] },
    '`puppets` names s2, which is not in `servers`',
  ],
  'two steps with one id': [
    { servers: ['s1'], steps: [timeout, timeout] },
    '`steps[1]` has the id of an earlier step',
  ],
  'a message from a later step': [
    { servers: ['s1', 's2'], steps: [{ id: 1, does: 'deliver', message: origin(4, 's1', 's2') }] },
    '`steps[0]` refers to step 4, but no earlier step has this id',
  ],
  'a speaking server that is no puppet': [
    { ...whole, puppets: [] },
    '`steps[2]` lets s3 say something, but it is not in `puppets`',
  ],
  'a message that no server may send': [
    { ...whole, steps: [{ id: 1, does: 'say', message: voteOfTerm(-1) }] },
    '`steps[0]`: message.term',
  ],
};

it.each(Object.entries(wrongFiles))('refuses %s', (_, [value, message]) => {
  const text = typeof value === 'string' ? value : JSON.stringify(value);
  expect(() => readSchedule(text)).toThrow(ScheduleError);
  expect(() => readSchedule(text)).toThrow(message);
});
