import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { lab as lab2F } from '../../../labs/2F/lab.ts';
import { lab as lab2G } from '../../../labs/2G/lab.ts';
import { allLabs } from '../../../labs/optional.ts';
import { subjectWith } from '../../mutants/rafts.test-helper.ts';
import { shard } from '../../testing/exam.test-helper.ts';
import { readSchedule, scheduleText } from './file.ts';
import { extensionsOf, labsOfSchedule } from './newest-lab.ts';
import { playSchedule } from './player.ts';
import { judgedReference } from './schedules.test-helper.ts';
import { RandomSearch } from './search.ts';
import type { FailedSchedule } from './shrink.ts';
import { WorldSearch } from './worlds.ts';

const reference = await judgedReference();
const behind = await subjectWith('target-is-behind');
const { subject: skipsJoint } = await judgedReference({
  file: 'extensions/joint.ts',
  find: 'voters: [old, next]',
  replace: 'voters: [next]',
});

it.each(
  shard([
    { lab: lab2F, subject: behind, Search: RandomSearch, rule: 'target-has-whole-log' },
    { lab: lab2F, subject: behind, Search: WorldSearch, rule: 'target-has-whole-log' },
    { lab: lab2G, subject: skipsJoint, Search: RandomSearch, rule: 'quorums-overlap' },
  ]),
)(
  'a search of lab $lab.id saves a short run that breaks $rule (%#)',
  ({ lab, subject, Search, rule }) => {
    const { properties, features = [] } = lab;
    const search = new Search({ subject, properties, features, harmOnly: false, seed: 1, part: 1 });
    let failed: FailedSchedule | null = null;
    while (failed === null && !search.isDone) failed = search.advance();
    const saved = readSchedule(scheduleText(failed?.schedule ?? expect.fail('no run failed')));
    expect(saved.steps.length).toBeLessThan(30);
    expect(labsOfSchedule(allLabs, saved)[0]).toBe(lab);
    expect(playSchedule(saved, { subject, properties }).ended?.blame.rule?.id).toBe(rule);
    expect(playSchedule(saved, { ...reference, properties }).ended).toBeNull();
  },
);

it('blames nobody if a majority needs the vote of a learner with the newest log', async () => {
  const saved = readSchedule(
    readFileSync(new URL('learner-is-ahead.json', import.meta.url), 'utf8'),
  );
  const { ended, events } = playSchedule(saved, {
    subject: await subjectWith('unlayered'),
    properties: lab2G.properties,
  });
  const roles = events
    .slice(-100)
    .flatMap((event) => (event.kind === 'step' ? [event.state.role] : []));
  expect(new Set(roles)).toEqual(new Set(['follower']));
  expect(ended).toBeNull();
});

it('finds a stall that needs one-way links', async () => {
  const { properties, features = [] } = lab2F;
  const subject = await subjectWith('pre-vote-request-counts-as-answer');
  const search = new RandomSearch({
    subject,
    properties,
    features,
    harmOnly: false,
    seed: 1,
    part: 1,
  });
  let failed: FailedSchedule | null = null;
  while (failed === null && !search.isDone) failed = search.advance();
  const saved = readSchedule(scheduleText(failed?.schedule ?? expect.fail('no run failed')));
  expect(saved.healing?.links?.length).toBeGreaterThan(0);
  expect(playSchedule(saved, { subject, properties }).ended?.verdict).toBe('no progress');
  expect(playSchedule(saved, { ...reference, properties }).ended).toBeNull();
});

it('tells which extensions a Raft has', async () => {
  const steady = await judgedReference({
    file: 'extensions/index.ts',
    find: 'withJoint(withLearners(steady))',
    replace: 'steady',
  });
  expect(extensionsOf(reference)).toEqual(['steady', 'joint']);
  expect(extensionsOf(steady)).toEqual(['steady']);
  expect(extensionsOf({ subject: await subjectWith('pre-vote') })).toEqual([]);
});
