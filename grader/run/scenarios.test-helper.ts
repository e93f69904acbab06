/** Small Rafts, scenarios and runs for tests. */
import type { Raft, ServerId, ServerState } from '../../skeleton/contract/index.ts';
import type { Property } from '../checkers/property.ts';
import { bundle } from '../sandbox/compile/bundle.ts';
import { load } from '../sandbox/load/load.ts';
import { writeSubmission } from '../sandbox/submissions.test-helper.ts';
import { serverThat as idle } from '../sim/servers.test-helper.ts';
import { freshState } from '../trace/events.test-helper.ts';
import { type PlayOptions, play } from './play.ts';
import type { Scenario, World } from './scenario.ts';
import type { Subject } from './subject.ts';
import type { RunResult } from './verdict.ts';

export { idle };

/** The state of a {@link chatter}. Its `currentTerm` is the number of messages that it has sent. */
export interface ChatterState extends ServerState {
  /** `s2:5` for the fifth message from s2, in order of arrival. */
  readonly heard: readonly string[];
}

/**
 * Sends a message to all others every 100 ms, persists a counter, and remembers received messages until it crashes.
 */
export const chatter: Raft = idle<ChatterState>({
  restart: (disk) => ({
    state: { ...freshState, ...disk, heard: [] },
    effects: [{ type: 'setTimer', timer: 'election', ms: 100 }],
  }),
  electionTimeout(state, { id, servers }) {
    const { votedFor, log, snapshot } = state;
    const term = state.currentTerm + 1;
    const others = servers.filter((server) => server !== id);
    const words = others.map((to) => {
      const message = { type: 'Custom', name: 'word', body: null, from: id, to, term } as const;
      return { type: 'send', message } as const;
    });
    return {
      state: { ...state, currentTerm: term },
      effects: [
        { type: 'persist', state: { currentTerm: term, votedFor, log, snapshot } },
        ...words,
        { type: 'setTimer', timer: 'election', ms: 100 },
      ],
    };
  },
  handleCustom: (state, { from, term }) => ({
    state: { ...state, heard: [...state.heard, `${from}:${term}`] },
    effects: [],
  }),
});

/** The messages that a {@link chatter} has received since its start. */
export function heardBy(world: World, server: ServerId): readonly string[] {
  return (world.state(server) as ChatterState).heard;
}

/** Wraps an in-process Raft as a {@link Subject}. */
export function subjectOf(raft: Raft): Subject {
  return {
    boot: () => ({ raft, beginCall: () => 0, endCall() {} }),
    explain: (thrown) => {
      const { name, message } = thrown instanceof Error ? thrown : new Error(String(thrown));
      return { kind: 'exception', name, message, where: null };
    },
  };
}

/** Loads a submission with this text as its `raft.ts`. */
export async function submissionOf(text: string): Promise<Subject> {
  return load(await bundle(await writeSubmission({ 'raft.ts': text })));
}

/** A scenario with three servers. */
export function scenarioOf(play: Scenario['play'], change: Partial<Scenario> = {}): Scenario {
  return {
    id: '0X.1',
    name: 'sample',
    title: 'A sample',
    story: 'A sample.',
    kind: 'safety',
    points: 10,
    seeds: 1,
    sometimes: [],
    setup: () => ({ servers: ['s1', 's2', 's3'] }),
    play,
    ...change,
  };
}

/** Plays with seed 1 and without properties by default. */
export function playOn(
  subject: Subject,
  scenario: Scenario,
  change: Partial<PlayOptions> = {},
): RunResult {
  return play({ scenario, seed: 1, subject, properties: [], ...change });
}

/** A property that is broken at the first event for which `watch` returns a text. */
export function propertyOf(watch: ReturnType<Property['watch']>): Property {
  return { id: 'sample-rule', sentence: 'A sample rule holds.', paper: '§0', watch: () => watch };
}
