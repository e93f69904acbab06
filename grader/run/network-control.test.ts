import { describe, expect, it } from 'vitest';
import { CALM } from '../sim/network.ts';
import type { Scenario, World } from './scenario.ts';
import { chatter, heardBy, playOn, scenarioOf, subjectOf } from './scenarios.test-helper.ts';

/** Plays with servers that send a message to all others every 100 ms. The last messages arrive before the end. */
function chat(play: Scenario['play'], change: Partial<Scenario> = {}): void {
  const result = playOn(subjectOf(chatter), scenarioOf(play, change), { record: true });
  expect(result.verdict).toBe('passed');
}

/** The working links: `s1>s2` if s2 gets the next message of s1. */
function links(world: World): string[] {
  const before = new Map(world.servers.map((server) => [server, heardBy(world, server).length]));
  world.run(100 - (world.now % 100) + 20);
  return world.servers.flatMap((to) => {
    const words = heardBy(world, to).slice(before.get(to));
    return [...new Set(words.map((word) => `${word.split(':')[0]}>${to}`))].sort();
  });
}

const all = ['s2>s1', 's3>s1', 's1>s2', 's3>s2', 's1>s3', 's2>s3'];

describe('links', () => {
  it('all work at first', () => {
    chat((world) => expect(links(world)).toEqual(all));
  });

  it('are cut and restored in one direction', () => {
    chat((world) => {
      world.network.cut('s1', 's2');
      expect(links(world)).toEqual(all.filter((link) => link !== 's1>s2'));
      expect([world.network.linked('s1', 's2'), world.network.linked('s2', 's1')]).toEqual([
        false,
        true,
      ]);
      world.network.mend('s1', 's2');
      expect(links(world)).toEqual(all);
    });
  });

  it('of an isolated server are cut in both directions until it rejoins', () => {
    chat((world) => {
      world.network.isolate('s2');
      expect(links(world)).toEqual(['s3>s1', 's1>s3']);
      world.network.rejoin('s2');
      expect(links(world)).toEqual(all);
    });
  });

  it('work only within a group of a partition', () => {
    const setup = () => ({ servers: ['s1', 's2', 's3', 's4', 's5'] });
    chat(
      (world) => {
        world.network.partition(['s1', 's2'], ['s4', 's5']);
        expect(links(world)).toEqual(['s2>s1', 's1>s2', 's5>s4', 's4>s5']);
        world.network.partition(['s1', 's3']);
        expect(links(world)).toEqual(['s3>s1', 's1>s3']);
        world.network.heal();
        expect(links(world)).toHaveLength(20);
      },
      { setup },
    );
  });

  it('lose the messages on their way when they are cut', () => {
    chat((world) => {
      world.run(100);
      world.network.isolate('s1');
      world.run(50);
      expect(heardBy(world, 's1')).toEqual([]);
    });
  });
});

describe('weather', () => {
  it('changes for all links', () => {
    chat((world) => {
      world.network.weather({ loss: 1 });
      expect(links(world)).toEqual([]);
      world.network.weather({ loss: 0, duplicate: 1 });
      world.run(100);
      expect([...heardBy(world, 's1')].sort()).toEqual(['s2:2', 's2:2', 's3:2', 's3:2']);
    });
  });

  it('changes for one direction of one link', () => {
    chat((world) => {
      world.network.linkWeather('s1', 's2', { loss: 1 });
      expect(links(world)).toEqual(all.filter((link) => link !== 's1>s2'));
      world.network.linkWeather('s1', 's2', { loss: 0, delay: [80, 80] });
      world.run(200 + 79 - world.now);
      expect(heardBy(world, 's2')).not.toContain('s1:2');
      world.run(1);
      expect(heardBy(world, 's2')).toContain('s1:2');
    });
  });
});

describe('messages that a scenario loses or holds', () => {
  it('are lost until the loss ends', () => {
    chat((world) => {
      const end = world.network.lose(({ from }) => from === 's3');
      expect(links(world)).toEqual(['s2>s1', 's1>s2', 's1>s3', 's2>s3']);
      end();
      expect(links(world)).toEqual(all);
    });
  });

  it('arrive in their order after the hold', () => {
    chat((world) => {
      const held = world.network.hold(({ from, to }) => from === 's1' && to === 's2');
      world.run(350);
      expect(held.messages.map(({ term }) => term)).toEqual([1, 2, 3]);
      const before = heardBy(world, 's2').length;
      held.release();
      expect(held.messages).toEqual([]);
      world.run(1);
      expect(heardBy(world, 's2').slice(before)).toEqual(['s1:1']);
      world.run(2);
      expect(heardBy(world, 's2').slice(before)).toEqual(['s1:1', 's1:2', 's1:3']);
      expect(links(world)).toEqual(all);
    });
  });

  it('can be delivered one by one, also twice', () => {
    chat((world) => {
      const held = world.network.hold(({ from, to }) => from === 's1' && to === 's2');
      world.run(250);
      const [first, second] = held.messages;
      if (first === undefined || second === undefined) expect.fail('nothing is held');
      const before = heardBy(world, 's2').length;
      held.deliver(second, true);
      held.deliver(first);
      held.deliver(second);
      expect(heardBy(world, 's2').slice(before)).toEqual(['s1:2', 's1:1', 's1:2']);
      expect(held.messages).toEqual([]);
    });
  });

  it('can be dropped', () => {
    chat((world) => {
      const held = world.network.hold(({ from }) => from === 's1');
      world.run(150);
      held.drop();
      expect(links(world)).toEqual(all);
      expect(heardBy(world, 's2')).not.toContain('s1:1');
    });
  });

  it('are lost if their link is cut at the end of the hold', () => {
    chat((world) => {
      const held = world.network.hold(({ from, to }) => from === 's1' && to === 's2');
      world.run(150);
      world.network.cut('s1', 's2');
      held.release();
      world.run(10);
      expect(heardBy(world, 's2')).not.toContain('s1:1');
    });
  });
});

it('the trace records every change, in words and as data', () => {
  const scenario = scenarioOf((world) => {
    const { network } = world;
    network.weather({ loss: 0.5 });
    network.linkWeather('s1', 's2', { late: 1 });
    network.cut('s1', 's2');
    network.mend('s1', 's2');
    network.isolate('s3');
    network.rejoin('s3');
    network.partition(['s1'], ['s2', 's3']);
    network.heal();
    network.hold(() => true).release();
    network.hold(() => true).drop();
    world.clockRate('s1', 2);
    world.pause('s1');
    world.resume('s1');
  });
  const { recording } = playOn(subjectOf(chatter), scenario, { record: true });
  const told = recording?.events.flatMap((event) =>
    event.kind === 'world' ? [[event.text, event.change]] : [],
  );
  const weather = { ...CALM, loss: 0.5 };
  const alone = ['s1>s3', 's2>s3', 's3>s1', 's3>s2'];
  const cut = (...links: string[]) => ({
    type: 'links',
    cut: links.map((link) => link.split('>')),
  });
  expect(told).toEqual([
    ['the weather changes: {"loss":0.5}', { type: 'weather', weather }],
    [
      'the weather from s1 to s2 changes: {"late":1}',
      { type: 'weather', link: ['s1', 's2'], weather: { ...weather, late: 1 } },
    ],
    ['s2 no longer hears s1', cut('s1>s2')],
    ['s2 hears s1 again', cut()],
    ['s3 is cut off from all others', cut(...alone)],
    ['s3 is linked with all others again', cut()],
    ['only these hear each other: s1 | s2 s3', cut('s1>s2', 's1>s3', 's2>s1', 's3>s1')],
    ['all servers hear each other', cut()],
    ['0 messages that were held go on', undefined],
    ['0 messages that were held are lost', undefined],
    ['the clock of s1 goes 2 times as fast', { type: 'clock', server: 's1', rate: 2 }],
    ['s1 is paused', { type: 'pause', server: 's1' }],
    ['s1 goes on', { type: 'resume', server: 's1' }],
  ]);
});
