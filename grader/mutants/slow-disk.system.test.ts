import { describe, expect, it } from 'vitest';
import { lab } from '../../labs/2H/lab.ts';
import { scenarioIn } from '../run/lab.ts';
import { play } from '../run/play.ts';
import { gradeScenario } from '../run/points.ts';
import { replay } from '../run/replay.ts';
import { readSchedule, scheduleText } from '../run/search/file.ts';
import { playSchedule } from '../run/search/player.ts';
import { scheduleOf } from '../run/search/recorded.ts';
import { shrink } from '../run/search/shrink.ts';
import type { Subject } from '../run/subject.ts';
import { load } from '../sandbox/load/load.ts';
import { readTrace, traceText } from '../trace/file.ts';
import { queuesIf } from './correct/slow-disk.ts';
import { codeOf } from './mutation-test.ts';
import { mutantWith, subjectWith } from './rafts.test-helper.ts';

const { properties } = lab;
const played = (id: string, subject: Subject) =>
  play({ scenario: scenarioIn([lab], id), seed: 1, properties, subject, record: true });

describe('a run with slow disks', () => {
  it('is replayed from its trace', async () => {
    const subject = await subjectWith('on-slow-disk');
    const recording = played('2H.4', subject).recording ?? expect.fail();
    const trace = readTrace(traceText({ ...recording, ended: null }));
    expect(trace.run.slowDisks).toBe(true);
    expect(replay(trace, subject).divergence).toBeNull();
  });

  it('shrinks to a schedule that fails from its file', async () => {
    const judged = { subject: await subjectWith('acks-before-its-write'), properties };
    const recording = played('2H.1', judged.subject).recording ?? expect.fail();
    const { schedule } = shrink(scheduleOf(recording), judged) ?? expect.fail();
    expect(schedule.steps.length).toBeLessThan(10);
    const { ended } = playSchedule(readSchedule(scheduleText(schedule)), judged);
    expect(ended?.message).toContain('Hold the message until a write has stored');
  });

  it('does not play the plain Raft, which would lose data', async () => {
    const { rule, text } = played('2H.1', await subjectWith('reference'));
    expect(rule).toBeNull();
    expect(text).toContain('`onSlowDisk`');
  });
});

describe('a Raft that waits for each write', () => {
  const first = mutantWith('leader-writes-first');
  const waiting = async (edits: typeof first.edits) =>
    load(await codeOf({ ...first, edits: [...first.edits, ...edits] }));

  it('has the latency and the throughput that the lab names', async () => {
    const run = played('2H.10', await waiting(mutantWith('no-group-commit').edits));
    expect(gradeScenario(scenarioIn([lab], '2H.10'), [run]).measured).toMatch(
      /in 22 ms, and (9[5-9]|100) commands a second.* 22 ms, and 100 a second/,
    );
  });

  it('breaks no rule, even if its leader queues messages too', async () => {
    const subject = await waiting(queuesIf('true'));
    const ids = ['2H.2', '2H.3', '2H.6', '2H.7', '2H.11'];
    expect(ids.flatMap((id) => played(id, subject).rule ?? [])).toEqual([]);
  });
});
