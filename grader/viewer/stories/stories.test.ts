import { beforeAll, expect, it } from 'vitest';
import { payloadText } from '../../run/report/words.ts';
import type { Judged } from '../../run/search/player.ts';
import { judgedReference } from '../../run/search/schedules.test-helper.ts';
import { readRecording } from '../../trace/lines.ts';
import { pictureOf, serverAt } from '../drawing/picture.ts';
import { usedTooEarly } from '../primer/words.test-helper.ts';
import { clusterAt } from '../ring/cluster-at.ts';
import { messageTitle, situationText, writeTexts } from '../ring/texts.ts';
import { stories } from './index.ts';
import { type RecordedStory, recordStory } from './record.ts';
import { spotlitIn } from './spotlight.ts';

let reference: Judged;
beforeAll(async () => {
  reference = await judgedReference();
});

function told(id: string): RecordedStory {
  const story = stories.find((one) => one.id === id);
  if (story === undefined) expect.fail(`there is no story ${id}`);
  return recordStory(story, reference);
}

/** The terms in the log of each server at the end of a scene. */
function logsAfter({ trace, scenes }: RecordedStory, scene: number): readonly string[] {
  const { lanes } = pictureOf(readRecording(trace));
  const n = scenes.at(scene)?.events ?? 0;
  return lanes.map((lane) => {
    const { state, disk } = serverAt(lane, n);
    return (state ?? disk).log.map(({ term }) => term).join('');
  });
}

it.each(stories.map((story) => [story.id, story] as const))(
  'the reference does what "%s" tells',
  (_, story) => {
    const { scenes, trace } = recordStory(story, reference);
    expect(scenes.at(-1)?.events).toBe(readRecording(trace).events.length);
  },
);

it('figure-7 begins with the logs of the paper and ends with equal ones', () => {
  const story = told('figure-7');
  expect(logsAfter(story, 0)).toEqual([
    '1114455666',
    '111445566',
    '1114',
    '11144556666',
    '111445566677',
    '1114444',
    '11122233333',
  ]);
  expect(new Set(logsAfter(story, -1))).toEqual(new Set(['11144556668']));
});

it('figure-8 replaces an entry that three of five servers have, figure-8-e keeps it', () => {
  expect(logsAfter(told('figure-8'), 6)).toEqual(['12', '12', '12', '1', '13']);
  expect(logsAfter(told('figure-8'), -1)).toEqual(['12', '13', '13', '13', '13']);
  expect(logsAfter(told('figure-8-e'), -1)).toEqual(['124', '124', '124', '1', '13']);
});

/** The situation at the end of each scene. */
function situationsOf(id: string): readonly string[] {
  const { trace, scenes } = told(id);
  const picture = pictureOf(readRecording(trace));
  return scenes.map(({ events }) => situationText(clusterAt(picture, events)));
}

it.each([
  ['broken-link', 's1 is the leader of term 3.'],
  ['broken-link-pre-vote', 's1 is the leader of term 1.'],
  ['planned-restart', 's2 is the leader of term 2.'],
])('%s ends with: %s', (id, text) => {
  expect(situationsOf(id).at(-1)).toBe(text);
});

it('new-data-centre commits a learner, a joint configuration and the new voters', () => {
  const picture = pictureOf(readRecording(told('new-data-centre').trace));
  const { servers } = clusterAt(picture, Number.POSITIVE_INFINITY);
  expect(servers.map(({ server }) => server)).toEqual(['s1', 's2', 's3', 's4']);
  const { log = [], commitIndex = 0 } = servers[0]?.state ?? {};
  expect(log.slice(1, commitIndex).map(payloadText)).toEqual([
    'voters s1, s2 and s3; learner s4',
    'old voters s1, s2 and s3; new voters s1, s2 and s4',
    'voters s1, s2 and s4; learner s3',
    'servers s1, s2 and s4',
  ]);
});

it('bug-of-2015 loses an applied command, and in fix-of-2015 the old leader cannot win', () => {
  const story = told('bug-of-2015');
  const picture = pictureOf(readRecording(story.trace));
  expect(clusterAt(picture, story.scenes[4]?.events ?? 0).servers[1]?.applied).toContain('b');
  expect(logsAfter(story, 4)).toEqual(['11', '122', '122', '1', '11']);
  expect(new Set(logsAfter(story, -1))).toEqual(new Set(['1133']));
  expect(logsAfter(told('fix-of-2015'), -1)).toEqual(['11', '122', '12', '12', '11']);
  expect(situationsOf('fix-of-2015').at(-1)).not.toContain('s1 is the leader');
});

it('early-acknowledgement holds one reply, loses two writes, and replaces a committed entry', () => {
  const story = told('early-acknowledgement');
  const picture = pictureOf(readRecording(story.trace));
  const after = (scene: number) => clusterAt(picture, story.scenes[scene]?.events ?? 0).servers;
  expect(after(4).map(writeTexts)).toEqual([[], ['writing…'], ['writing…', 'holds a reply']]);
  expect(after(4)[0]?.applied).toEqual(['x']);
  expect(after(5).map(writeTexts)).toEqual([[], ['write lost'], ['write lost']]);
  expect(logsAfter(story, -1)).toEqual(['2', '', '2']);
});

/** The messages in the picture at the end of each scene. */
function stillsOf({ trace, scenes }: RecordedStory): readonly (readonly string[])[] {
  const picture = pictureOf(readRecording(trace));
  return scenes.map((scene) => spotlitIn(picture, scenes, scene).map((one) => messageTitle(one)));
}

it('figure-8 stops on the denied vote, without other messages', () => {
  expect(stillsOf(told('figure-8'))[4]).toEqual(['s3 → s1 no vote']);
});

it.each(stories.map(({ id }) => id))('each scene of %s shows the messages of its text', (id) => {
  const story = told(id);
  const stills = stillsOf(story);
  for (const [at, { text, result = '', about }] of story.scenes.entries()) {
    const drawn = stills[at]?.join() ?? '';
    expect(drawn !== '', text).toBe(about !== undefined);
    expect(/no (pre-)?vote/.test(drawn), text).toBe(/denied|cannot vote/.test(`${text} ${result}`));
    expect(drawn.includes('rejects'), text).toBe(result.includes('rejected'));
  }
});

it('a story that does not fit its Raft names the step', () => {
  const [story] = stories;
  if (story === undefined) expect.fail('there are stories');
  const impossible = {
    ...story,
    scenes: [{ text: '', steps: [{ does: 'heartbeatTimeout', server: 's1' }] }],
  } as const;
  expect(() => recordStory(impossible, reference)).toThrow(
    'story leader-election, step 1, {"does":"heartbeatTimeout","server":"s1"}: it is impossible',
  );
});

it('the first story defines each word before it is used', () => {
  const texts = stories[0]?.scenes.flatMap(({ text, result = '' }) => [text, result]) ?? [];
  expect(texts).not.toEqual([]);
  expect(usedTooEarly(texts)).toEqual([]);
});

it('the stories in which a log grows show the logs first', () => {
  for (const { id, focus = 'ring' } of stories) {
    expect(focus, id).toBe(logsAfter(told(id), -1).join('') === '' ? 'ring' : 'logs');
  }
});
