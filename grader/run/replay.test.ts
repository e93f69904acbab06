import { fileURLToPath } from 'node:url';
import { beforeAll, describe, expect, it } from 'vitest';
import type { Raft } from '../../skeleton/contract/index.ts';
import { bundle, type Edit } from '../sandbox/compile/bundle.ts';
import { load } from '../sandbox/load/load.ts';
import type { StepEvent } from '../trace/event.ts';
import { freshState } from '../trace/events.test-helper.ts';
import { readTrace, toLines } from '../trace/file.ts';
import { RunHash } from '../trace/hash.ts';
import { replay } from './replay.ts';
import { chatter, idle, playOn, scenarioOf, subjectOf } from './scenarios.test-helper.ts';
import type { Subject } from './subject.ts';
import type { Recording } from './verdict.ts';

const REFERENCE = fileURLToPath(new URL('../../reference/', import.meta.url));

async function referenceWith(...edits: readonly Edit[]): Promise<Subject> {
  return load(await bundle(REFERENCE, { edits }));
}

/** Has crashes in the middle of effects, restarts, message loss and proposals. */
const eventful = scenarioOf((world) => {
  world.network.weather({ loss: 0.1, duplicate: 0.1 });
  world.agree('a');
  const leader = world.reach('a leader', () => world.leader());
  world.crashAfterEffects(leader, 1, 'clientRequest');
  world.propose(leader, 'b');
  world.run(1_000);
  world.restart(leader);
  world.agree('c');
});

function recordingOf(subject: Subject, scenario = eventful): Recording {
  const { recording, verdict } = playOn(subject, scenario, { record: true });
  expect(verdict).toBe('passed');
  if (recording === null) throw new Error('the run was not recorded');
  return recording;
}

function hashOf({ events }: Recording): string {
  const hash = new RunHash();
  for (const event of events) hash.add(event);
  return hash.digest();
}

describe('the reference', () => {
  let reference: Subject = subjectOf(idle());
  let recording: Recording = { run: recordingOf(subjectOf(chatter), quiet()).run, events: [] };
  beforeAll(async () => {
    reference = await referenceWith();
    recording = recordingOf(reference);
  });

  it('repeats every step, with the same hash', () => {
    expect(replay(recording, reference)).toEqual({ hash: hashOf(recording), divergence: null });
  });

  it('repeats every step of a trace file', () => {
    const trace = readTrace([...toLines(recording.run, recording.events)].join('\n'));
    expect(trace.events).toEqual(recording.events);
    expect(replay(trace, reference)).toEqual({ hash: trace.hash, divergence: null });
  });

  it('diverges at the first step that changed code affects', async () => {
    const changed = await referenceWith({
      file: 'timing.ts',
      find: 'heartbeatIntervalMs = 50;',
      replace: 'heartbeatIntervalMs = 51;',
    });
    const { hash, divergence } = replay(recording, changed);
    expect(hash).not.toBe(hashOf(recording));
    const first = firstOfLeader(recording);
    expect(divergence?.event).toBe(first);
    const place = first?.effects.findIndex((effect) => effect.type === 'setTimer');
    expect(divergence?.seen).toEqual({ field: `effects[${place}].ms`, was: 50, is: 51 });
  });

  it('diverges where a changed handler throws an error', async () => {
    const changed = await referenceWith({
      file: 'election.ts',
      find: 'matchIndex: forEach(others, 0),',
      replace: `matchIndex: (() => { throw new Error('no leader today'); })(),`,
    });
    const { divergence } = replay(recording, changed);
    expect(divergence?.seen).toMatchObject({ verdict: 'crashed' });
    expect(String(divergence?.seen)).toMatch(/throws Error \(election\.ts:\d+\): no leader today/);
    expect(divergence?.event).toBe(firstOfLeader(recording));
  });

  it('repeats the error at the end of a recording', async () => {
    const failing = await referenceWith({
      file: 'replication.ts',
      find: "if (s.role !== 'leader') return { state: s, effects: [rejected(s.leaderId)] };",
      replace: "if (command === 'b') throw new Error('no b');",
    });
    const { verdict, recording: failed } = playOn(failing, eventful, { record: true });
    expect(verdict).toBe('crashed');
    if (failed === null) throw new Error('the run was not recorded');
    const last = failed.events.at(-1);
    expect(last).toMatchObject({ kind: 'fault', input: { type: 'clientRequest', command: 'b' } });
    expect(replay(failed, failing)).toEqual({ hash: hashOf(failed), divergence: null });

    const fixed = await referenceWith({
      file: 'replication.ts',
      find: "if (s.role !== 'leader') return { state: s, effects: [rejected(s.leaderId)] };",
      replace: '',
    });
    expect(replay(failed, fixed).divergence).toEqual({ event: last, seen: null });
  });
});

function firstOfLeader({ events }: Recording): StepEvent | undefined {
  return events.find(
    (event): event is StepEvent => event.kind === 'step' && event.state.role === 'leader',
  );
}

function quiet() {
  return scenarioOf((world) => {
    world.run(500);
    world.restart('s1');
    world.run(500);
  });
}

/** A Raft with new variables at each start, like a loaded submission. */
function eachBoot(make: () => Raft): Subject {
  return { ...subjectOf(idle()), boot: () => subjectOf(make()).boot(0) };
}

/** Sets its timer to the next value of the source. */
function timedBy(source: () => number): Raft {
  const setTimer = () => ({ type: 'setTimer', timer: 'election', ms: source() }) as const;
  return idle({
    restart: () => ({ state: freshState, effects: [setTimer()] }),
    electionTimeout: (state) => ({ state, effects: [setTimer()] }),
  });
}

describe('a server with data outside its state', () => {
  it('repeats every step if the data is in a module variable', () => {
    const counting = eachBoot(() => {
      let count = 0;
      return timedBy(() => {
        count += 1;
        return 10 * count;
      });
    });
    const recording = recordingOf(counting, quiet());
    expect(replay(recording, counting)).toEqual({ hash: hashOf(recording), divergence: null });
  });

  it('diverges if the data survives a restart', () => {
    let drawn = 0;
    const drawing = subjectOf(
      timedBy(() => {
        drawn += 1;
        return 100 + drawn;
      }),
    );
    const recording = recordingOf(drawing, quiet());
    const { divergence } = replay(recording, drawing);
    expect(divergence?.event.n).toBe(1);
    expect(divergence?.seen).toMatchObject({ field: 'effects[0].ms', was: 101 });
  });
});

it('the order of fields does not count in a comparison of steps', () => {
  const { restart, ...others } = chatter;
  const turned: Raft = {
    ...others,
    restart(disk, env) {
      const { state, effects } = restart(disk, env);
      return {
        state: Object.fromEntries(Object.entries(state).reverse()) as typeof state,
        effects,
      };
    },
  };
  const recording = recordingOf(subjectOf(chatter), quiet());
  expect(replay(recording, subjectOf(turned))).toEqual({
    hash: hashOf(recording),
    divergence: null,
  });
});

it("a recording with an input before a server's start is invalid", () => {
  const { run, events } = recordingOf(subjectOf(chatter), quiet());
  expect(() => replay({ run, events: events.slice(3) }, subjectOf(chatter))).toThrow(
    'before its start',
  );
});
