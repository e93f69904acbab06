import { describe, expect, it } from 'vitest';
import { labs } from '../../../labs/index.ts';
import { describeEvent } from '../../run/report/story.ts';
import { shard } from '../../testing/exam.test-helper.ts';
import { readTrace, toLines } from '../../trace/file.ts';
import { search } from '../tla/check/search.ts';
import { loadJob } from '../tla/tlc/embedded.ts';
import { readWeakenings, weakeningJob } from '../tla/tlc/models.ts';
import { readValue } from '../tla/values/read.ts';
import { traceOf } from './counterexample.ts';
import type { RecordedRun } from './run-reader.ts';
import { loadSpecification } from './spec-source.ts';
import { type SpecState, specStates } from './spec-state.ts';
import { checkTrace } from './trace-check.ts';

const weakenings = await readWeakenings('spec');

async function counterexampleOf(name: string): Promise<RecordedRun> {
  const weakening = weakenings.find((one) => one.name === name);
  if (weakening === undefined) throw new Error(`there is no weakening ${name}`);
  const { outcome, variables } = search(
    await loadJob('spec', await weakeningJob('spec', weakening)),
  );
  if (!('trace' in outcome)) throw new Error(outcome.kind);
  return traceOf(name, specStates(outcome.trace, variables));
}

function story({ run, events }: RecordedRun): string[] {
  return events.slice(run.servers.length).flatMap((event) => describeEvent(event));
}

describe('a counterexample of the specification', () => {
  it('has the story of a run', async () => {
    const recorded = await counterexampleOf('UsesTheCommittedServers');
    expect(recorded.run).toMatchObject({ servers: ['s1', 's2'], initial: ['s1'] });
    expect(story(recorded)).toEqual([
      '#3 at 3 ms: s1 (follower, term 0) has an election timeout',
      '    role: follower → leader; currentTerm: 0 → 1; votedFor: null → s1; nextIndex[s2]: none → 1;',
      '        matchIndex[s2]: none → 0',
      '    persists term 1, vote for s1, log empty',
      '#4 at 4 ms: s1 (leader, term 1) is asked to change the servers to s1 and s2',
      '    log now 1 (new: entry 1 of term 1: no-op); commitIndex: 0 → 1',
      '    persists term 1, vote for s1, log 1; applies 1 (no-op)',
      '#5 at 5 ms: s1 (leader, term 1) is asked to change the servers to s1 and s2',
      '    log now 1–2 (new: entry 2 of term 1: servers s1 and s2); commitIndex: 1 → 2;',
      '        nextIndex[s2]: 1 → 2',
      '    persists term 1, vote for s1, log 1–2; applies 2 (servers s1 and s2)',
    ]);
  });

  it('has a crash and a boot where a server restarts', async () => {
    const { run, events } = await counterexampleOf('ForgetsItsVote');
    const kinds = events.slice(run.servers.length).map((event) => {
      return event.kind === 'step' ? event.input.type : event.kind;
    });
    expect(kinds).toEqual(['electionTimeout', 'crash', 'restart']);
  });

  it.each(shard(['LosesACommittedChange', 'InstallKeepsConflicts', 'CompactsUncommitted']))(
    '%s is a trace like one from a file',
    async (name) => {
      const { run, events } = await counterexampleOf(name);
      const trace = readTrace([...toLines(run, events)].join('\n'));
      expect(trace.run).toEqual(run);
      expect(trace.events).toEqual(JSON.parse(JSON.stringify(events)));
    },
  );

  it('restores a snapshot that is installed, and applies what is committed, each entry once', async () => {
    const { events } = await counterexampleOf('InstallKeepsConflicts');
    const effects = events.flatMap((event) =>
      event.kind === 'step'
        ? event.effects.map((effect) => {
            if (effect.type === 'apply') return `${event.server} applies ${effect.index}`;
            if (effect.type === 'restore') return `${event.server} restores`;
            return effect.type;
          })
        : [],
    );
    expect(effects.filter((effect) => /appl|restore/.test(effect))).toEqual([
      's2 applies 1',
      's3 restores',
    ]);
    expect(effects).toContain('persist');
  });

  const wrong = [
    'ForgetsItsVote',
    'VotesTwice',
    'VotesByLength',
    'ChecksLengthOnly',
    'OverwritesTheCommitted',
    'InstallKeepsConflicts',
    'SnapshotOfThisTerm',
    'LosesACommittedChange',
  ] as const;
  it.each(shard(wrong))('of %s differs from the specification in the broken rule', async (name) => {
    const broken = Object.keys(weakenings.find((row) => row.name === name)?.breaks ?? {});
    const { forbidden } = checkTrace(await loadSpecification(), await counterexampleOf(name), {
      labs,
    });
    expect(forbidden?.overrides.map((override) => override.name)).toEqual(broken);
  });

  it('has the messages that the network lost', () => {
    expect(traceOf('Lost', lost()).events.slice(2)).toMatchObject([
      { kind: 'step', n: 3, input: { type: 'electionTimeout' } },
      { kind: 'lost', message: { type: 'RequestVoteRequest', to: 's2' }, sentAt: 3 },
    ]);
  });
});

/** A server sends a message, and the network loses it: the states as TLC prints them. */
function lost(): readonly SpecState[] {
  const message =
    '[type |-> "RequestVoteRequest", from |-> s1, to |-> s2, term |-> 1, lastLogIndex |-> 0, lastLogTerm |-> 0]';
  const each = (value: string): string => `(s1 :> ${value} @@ s2 :> ${value})`;
  const texts = (messages: string, lastStep: string): Record<string, string> => ({
    currentTerm: each('1'),
    votedFor: each('s1'),
    log: each('<<>>'),
    snapshot: each(
      '[lastIncludedIndex |-> 0, lastIncludedTerm |-> 0, servers |-> {s1, s2}, data |-> <<>>]',
    ),
    role: each('"follower"'),
    commitIndex: each('0'),
    applied: each('<<>>'),
    votesGranted: each('{}'),
    nextIndex: each('(s1 :> 0 @@ s2 :> 0)'),
    matchIndex: each('(s1 :> 0 @@ s2 :> 0)'),
    messages,
    lastStep,
  });
  const read = (texts: Record<string, string>): SpecState =>
    Object.fromEntries(Object.entries(texts).map(([name, text]) => [name, readValue(text)]));
  return [
    read(texts('{}', '[action |-> "Init", server |-> Nil, input |-> Nil]')),
    read(texts(`{${message}}`, '[action |-> "ElectionTimeout", server |-> s1, input |-> Nil]')),
    read(texts('{}', `[action |-> "Lose", server |-> s2, input |-> ${message}]`)),
  ];
}
