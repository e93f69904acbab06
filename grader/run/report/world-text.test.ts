import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { loadSubmission } from '../../worker/local/load-submission.ts';
import { play } from '../play.ts';
import type { Scenario, World } from '../scenario.ts';
import { worldText } from './world-text.ts';

function changeEverything(world: World): void {
  const { network } = world;
  network.weather({ loss: 0.2, late: 0.055, lateDelay: [200, 2000], delay: [1, 10] });
  network.linkWeather('s1', '0', { loss: 0, late: 0, duplicate: 1, delay: [5, 5] });
  network.isolate('0');
  network.rejoin('0');
  network.cut('s1', '0');
  network.mend('s1', '0');
  network.partition(['s1'], ['s2', '0']);
  network.heal();
  network.hold(() => false).release();
  network.hold(() => false).drop();
  world.pause('0');
  world.resume('0');
  world.clockRate('s1', 4 / 3);
  world.slow('s1', 20);
  world.record('a remark');
}

it('words each change that a scenario can make', async () => {
  const { subject } = await loadSubmission(
    fileURLToPath(new URL('../../../reference/', import.meta.url)),
  );
  const scenario: Scenario = {
    id: 'T.1',
    name: '',
    title: '',
    story: '',
    kind: 'safety',
    points: 1,
    seeds: 1,
    sometimes: [],
    setup: () => ({ servers: ['s1', 's2', '0'] }),
    play: changeEverything,
  };
  const { recording } = play({ scenario, seed: 1, subject, properties: [], record: true });
  const texts = recording?.events.flatMap((event) =>
    event.kind === 'world' ? worldText(event) : [],
  );
  expect(texts).toEqual([
    'the network changes: delay 1–10 ms, 20 % lost, 5.5 % delayed by 200–2000 ms',
    'the link from s1 to "0" changes: delay 5 ms, 100 % duplicated',
    '"0" is partitioned from all others',
    '"0" is reconnected to all others',
    'the link from s1 to "0" is cut',
    'the link from s1 to "0" works again',
    'links work only within {s1} {s2, "0"}',
    'all servers are connected',
    'the test releases 0 held messages',
    'the test drops 0 held messages',
    '"0" is paused',
    '"0" resumes',
    'the clock of s1 runs at 1.33 times the normal speed',
    's1 handles each input 20 ms late',
    'a remark',
  ]);
});
