/** Pictures for tests. */
import { gunzipSync } from 'node:zlib';
import { labOf } from '../mutants/labs.ts';
import { mutants } from '../mutants/mutants.ts';
import { codeOf } from '../mutants/mutation-test.ts';
import { play } from '../run/play.ts';
import { judgedReference } from '../run/search/schedules.test-helper.ts';
import { type FailedSchedule, recordingOf } from '../run/search/shrink.ts';
import type { Recording, RunResult } from '../run/verdict.ts';
import { load } from '../sandbox/load/load.ts';
import { traceText } from '../trace/file.ts';
import { readRecording } from '../trace/lines.ts';
import { type Picture, pictureOf } from './drawing/picture.ts';
import type { Flight, FlightData } from './recorder/flight.ts';
import { recordStory } from './stories/record.ts';
import type { Gesture, Story } from './stories/story.ts';

/** Plays gestures on the reference, with servers s1, s2 and s3. */
export async function pictureAfter(...steps: readonly Gesture[]): Promise<Picture> {
  const servers = ['s1', 's2', 's3'];
  const story: Story = { id: 'test', title: '', paper: '', servers, scenes: [{ text: '', steps }] };
  return pictureOf(readRecording(recordStory(story, await judgedReference()).trace));
}

/** Plays a scenario on a mutant, with seed 1. */
export async function failedIn(
  name: string,
  id: string,
): Promise<RunResult & { readonly recording: Recording }> {
  const mutant = mutants.find((one) => one.id === name);
  if (mutant === undefined) throw new Error(`there is no mutant ${name}`);
  const { scenarios, properties } = labOf(mutant);
  const scenario = scenarios.find((one) => one.id === id);
  if (scenario === undefined) throw new Error(`there is no scenario ${id}`);
  const subject = load(await codeOf(mutant));
  const { recording, ...result } = play({ scenario, seed: 1, subject, properties, record: true });
  if (recording === null) throw new Error('the run was not recorded');
  return { ...result, recording };
}

const RULE = { title: 'The action', line: 1, text: 'Restart(i) == TRUE' };

/** The data of a recorder page for a failed run. */
export function flightFor(result: RunResult, shortest: FailedSchedule | null): Flight {
  const { scenario, seed, recording } = result;
  if (recording === null) throw new Error('the run was not recorded');
  return {
    title: `${scenario}, seed ${seed}`,
    story: 'What the scenario does.',
    specification: ['Raft.tla forbids this step.'],
    rules: Object.fromEntries(recording.events.map(({ n }) => [n, [RULE]])),
    replay: 'npx raft-lab grade skeleton',
    traces: {
      shortest: shortest && traceText(recordingOf(shortest)),
      whole: traceText({ ...recording, ended: result }),
    },
  };
}

/** The data in a recorder page. */
export function flightIn(page: string): FlightData {
  const [, data = ''] = /id="flight">(.*?)</.exec(page) ?? [];
  return JSON.parse(`${gunzipSync(Buffer.from(data, 'base64'))}`);
}
