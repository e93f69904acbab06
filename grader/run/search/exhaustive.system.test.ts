import { describe, expect, it } from 'vitest';
import { labs } from '../../../labs/index.ts';
import type { Raft } from '../../../skeleton/contract/index.ts';
import { subjectWith } from '../../mutants/rafts.test-helper.ts';
import { send, serverThat } from '../../sim/servers.test-helper.ts';
import { freshState } from '../../trace/events.test-helper.ts';
import { subjectOf } from '../scenarios.test-helper.ts';
import type { ScheduleStep } from '../schedule.ts';
import { SubmissionError } from '../submission-error.ts';
import { ExhaustiveSearch, type SmallWorld } from './exhaustive.ts';
import { type Judged, Player } from './player.ts';
import type { BugSearchOptions } from './search.ts';
import type { FailedSchedule } from './shrink.ts';
import { WorldSearch } from './worlds.ts';

async function optionsFor(raft: string, lab = '2C'): Promise<BugSearchOptions> {
  const { features = [], properties } =
    labs.find((one) => one.id === lab) ?? expect.fail(`no lab ${lab}`);
  return { subject: await subjectWith(raft), properties, features, harmOnly: false };
}

function failureIn(search: ExhaustiveSearch): FailedSchedule | null {
  while (!search.isDone) {
    const failed = search.advance();
    if (failed !== null) return failed;
  }
  return null;
}

const SMALL: SmallWorld = { servers: 2, terms: 2, commands: 1, restarts: 1 };

/** The length of the shortest failing schedule: tries them one after the other, and merges nothing. */
function shortestByHand(judged: Judged, most: number): number | null {
  const servers = ['s1', 's2'];
  const run = { scenario: 'search', seed: 1, attempt: 1, servers, puppets: [], initial: servers };
  let schedules: readonly (readonly ScheduleStep[])[] = [[]];
  for (let length = 1; length <= most; length++) {
    const longer: (readonly ScheduleStep[])[] = [];
    for (const steps of schedules) {
      const before = new Player(run, judged);
      for (const step of steps) before.take(step);
      for (const step of stepsAfter(before, steps)) {
        const player = new Player(run, judged);
        if (![...steps, step].every((one) => player.take(one))) continue;
        if (player.ended !== null) return length;
        longer.push([...steps, step]);
      }
    }
    schedules = longer;
  }
  return null;
}

/** All steps in the world {@link SMALL}, also some that are impossible. */
function stepsAfter(player: Player, steps: readonly ScheduleStep[]): readonly ScheduleStep[] {
  const id = steps.length + 1;
  const isNew = (does: ScheduleStep['does']) => steps.every((step) => step.does !== does);
  return [
    ...player.inFlight.all.map(({ origin }) => ({ id, does: 'deliver', message: origin }) as const),
    ...player.machines.flatMap(({ id: server, state }): readonly ScheduleStep[] => [
      ...((state?.currentTerm ?? 0) < SMALL.terms
        ? [{ id, does: 'electionTimeout', server } as const]
        : []),
      { id, does: 'heartbeatTimeout', server },
      ...(isNew('restart') ? [{ id, does: 'restart', server } as const] : []),
      ...(isNew('clientRequest')
        ? [{ id, does: 'clientRequest', server, command: 'c1' } as const]
        : []),
    ]),
  ];
}

describe('in a small world', () => {
  it.each(['restart-clears-the-disk', 'votes-for-everybody', 'counts-refusals'])(
    'the search finds the shortest failure of %s, like a search that merges no states',
    async (raft) => {
      const options = await optionsFor(raft);
      const failed = failureIn(new ExhaustiveSearch(SMALL, { ...options, isShortest: true }));
      expect(failed?.schedule.steps.length).toBe(shortestByHand(options, 4));
      // The proof takes other paths through the states.
      expect(failureIn(new ExhaustiveSearch(SMALL, options))).not.toBeNull();
    },
  );

  it('a message to an unknown server is a failure, and custom messages can have no handler', () => {
    const restart = () => ({
      state: freshState,
      effects: [{ type: 'setTimer', timer: 'election', ms: 1 }] as const,
    });
    const failureOf = (to: string) => {
      const electionTimeout: Raft['electionTimeout'] = (state, { id }) => ({
        state,
        effects: [send(id, to)],
      });
      const { handleCustom: _, ...raft } = serverThat({ restart, electionTimeout });
      return failureIn(new ExhaustiveSearch(SMALL, { subject: subjectOf(raft), properties: [] }));
    };
    expect(failureOf('s2')).toBeNull();
    expect(failureOf('s3')?.ended.message).toContain('"s3", which is not in the cluster');
  });

  it('crashes in the middle of steps are tried', async () => {
    const options = await optionsFor('applies-before-it-persists');
    const world = { servers: 1, terms: 2, commands: 2, restarts: 1 };
    const failed = failureIn(new ExhaustiveSearch(world, { ...options, isShortest: true }));
    expect(failed?.schedule.steps.some((step) => 'crashAfter' in step)).toBe(true);
  });
});

describe('worlds are searched one after another', () => {
  it('each proof names its limits', async () => {
    const search = new WorldSearch(await optionsFor('reference', '2A'));
    while (search.proved.length < 3) expect(search.advance()).toBeNull();
    expect(search.proved).toMatchInlineSnapshot(`
      [
        "No schedule with 1 server, 2 terms, 0 commands and 0 restarts breaks this Raft: 2 states.",
        "No schedule with 2 servers, 2 terms, 0 commands and 0 restarts breaks this Raft: 135 states.",
        "No schedule with 3 servers, 1 term, 0 commands and 0 restarts breaks this Raft: 377 states.",
      ]
    `);
  });

  it('until one has a failure', async () => {
    const search = new WorldSearch(await optionsFor('counts-refusals', '2A'));
    let failed: FailedSchedule | null = null;
    while (failed === null) failed = search.advance();
    expect(failed).toMatchObject({ ended: { blame: { rule: { id: 'leader-has-quorum' } } } });
    expect(failed.schedule).toMatchObject({ servers: ['s1', 's2'], steps: { length: 4 } });
    expect(search.proved).toHaveLength(1);
  });
});

it('gives a verdict if the export `extended` is no Raft', () => {
  const boot = (): never => {
    throw new SubmissionError('`extended` lacks handlers');
  };
  const subject = { ...subjectOf(serverThat({})), boot };
  const options = { subject, properties: [], features: [], harmOnly: false };
  const failed = new ExhaustiveSearch({ ...SMALL, requests: [] }, options).advance();
  expect(failed?.ended.message).toBe('`extended` lacks handlers');
});
