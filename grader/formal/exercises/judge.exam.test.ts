/** The points of correct and wrong answers to lab 2S, and the feedback. */
import { describe, expect, test } from 'vitest';
import { lab } from '../../../labs/2S/lab.ts';
import { judge } from '../../checkers/index.ts';
import { describeSlow, shard } from '../../testing/exam.test-helper.ts';
import { readAnswers } from './answers.ts';
import { specifiedProperties } from './breaking-run.ts';
import { evidenceOf } from './evidence.ts';
import { INEXACT_ANSWERS, solutionBeside } from './inexact-answers.test-helper.ts';
import { judgeExercise } from './judge.ts';
import {
  failuresOf,
  judged,
  judgedAlone,
  moduleWith,
  parse,
  SOLUTION,
  source,
} from './judged.test-helper.ts';
import { changesOf } from './mutants.test-helper.ts';
import { REWRITINGS } from './rewritings.test-helper.ts';
import { solutionWith, WRONG_INVARIANTS, WRONG_RULES } from './wrong-answers.test-helper.ts';

const tla = String.raw;
const SLOW = { timeout: 300_000 };

describe('correct answers', SLOW, () => {
  // labs/2S/lab.test.ts grades the model solution.
  // Each module mixes the rewritings. RAFT_LAB_REWRITINGS=all grades enough modules to have every formula.
  const most = Math.max(...Object.values(REWRITINGS).map((all) => all.length));
  const shifts = process.env['RAFT_LAB_REWRITINGS'] === 'all' ? [...Array(most).keys()] : [0];
  test.each(shard(shifts, []))('rewritten module %i passes every exercise', (shift) => {
    const bodies = Object.entries(REWRITINGS).map(([name, all], at) => [
      name,
      all[(at + shift) % all.length],
    ]);
    expect(failuresOf(moduleWith(Object.fromEntries(bodies)))).toEqual({});
  });

  test('a rule gets the correct definitions of earlier rules', () => {
    const text = SOLUTION.replace('> Cardinality(servers)', '> 0');
    expect(judged('IsQuorum', text).verdict).toBe('wrong');
    expect(judged('Committable', text).verdict).toBe('passed');
  });

  test('the runs of the correct Raft break no property, so no run blames a rule wrongly', () => {
    const broken = evidenceOf(source).correctRuns.flatMap((one) => {
      const { run, events } = one.recording('2S.1');
      return judge(run, events, specifiedProperties)?.text ?? [];
    });
    expect(broken).toEqual([]);
  });
});

describe('wrong answers', SLOW, () => {
  test.each(shard(WRONG_RULES).map((row) => [row]))('%j differs on an input', (row) => {
    const { verdict, lines } = judged(row[0], solutionWith(row));
    expect(verdict).toBe('wrong');
    expect(lines.join('\n')).toMatch(
      /^The input:(\n {2}.+ = .+)+\nThe result:\n {2}your .+\n {2}right /,
    );
  });

  test.each(shard(WRONG_INVARIANTS).map((row) => [row]))('%j fails in a state', (row) => {
    const { text, lines } = judged(row[0], solutionWith(row));
    expect(text).toContain(row[3]);
    expect(lines.join('\n')).toMatch(/^The state of .+:\n {2}.+ = /m);
  });

  test.each(shard(INEXACT_ANSWERS).map((row) => [row]))('%j is not the sentence', (row) => {
    const { verdict, text, lines } = judged(row[0], solutionBeside(row));
    const report = [text, ...lines].join('\n');
    expect(verdict).not.toBe('passed');
    expect(report).toContain(row[2]);
    expect(report).toMatch(/^The (made-up state.*|input):\n {2}.+ = /m);
  });

  test.each([
    ['TRUE', 'catches none of'],
    ['FALSE', 'is not an invariant'],
    [
      tla`currentTerm \in [Server -> Nat] /\ votedFor \in [Server -> Server \cup {Nil}]`,
      'catches none of',
    ],
    [tla`\A i \in Server : currentTerm[i] < 6 /\ Len(log[i]) < 6`, 'is not an invariant'],
    ['0', 'must be TRUE or FALSE'],
  ])('the invariant %s earns nothing', (body, text) => {
    for (const name of ['ElectionSafety', 'LeaderCompleteness']) {
      expect(judgedAlone(name, body).text).toContain(text);
    }
  });

  test('a rule that counts replicas of old entries is shown in a short run', () => {
    const body = tla`{n \in s.commitIndex + 1..LastIndex(s) : IsQuorum(Holders(i, s, n), Configuration(s))}`;
    const { lines, recording } = judgedAlone('Committable', body, true);
    expect(lines.at(-1)).toMatch(
      /leader of term 2, committed index 1, but that entry is of term 1/,
    );
    expect(recording?.events.length).toBeLessThan(20);
  });

  describeSlow('machine-made changes', () => {
    test('every small change of an answer is wrong, unless it is equivalent', () => {
      const answers = readAnswers(SOLUTION, parse);
      const passing = lab.scenarios.flatMap((scenario) => {
        const at = answers.units.findIndex(
          (unit) => 'body' in unit && 'name' in unit && unit.name === scenario.definition,
        );
        const unit = answers.units[at];
        if (unit?.type !== 'definition') return [];
        const passes = changesOf(unit.body).filter(({ expr }) => {
          const units = answers.units.with(at, { ...unit, body: expr });
          return (
            judgeExercise({ scenario, seed: 1 }, { ...answers, units }, source).verdict === 'passed'
          );
        });
        return passes.map(({ change }) => `${unit.name}: ${change.replace(/^\S+ /, '')}`);
      });
      expect(passing).toEqual([
        'LogUpToDate: = to >=', // The other disjunct covers higher terms.
        'VoteCounts: = to >=', // After UpdateTerm, no message has a higher term.
        'StoreEntries: operand 1 - 1', // The maximum is at least 0 anyway.
        'Committable: = to >=', // No entry is of a later term than its leader.
        'VotesAreKept: = to >=', // The other disjunct covers higher terms.
        'MatchIndexIsTrue: without part 1', // Only a leader has a matchIndex above 0,
        'MatchIndexIsTrue: without part 2', // and only for other servers.
        // These four loosen the test that a matchIndex is within the leader's own log, which it always is.
        'MatchIndexIsTrue: without part 1',
        'MatchIndexIsTrue: operand 1 - 1',
        'MatchIndexIsTrue: operand 2 + 1',
        'MatchIndexIsTrue: i to j',
      ]);
    });
  });
});

describe('limits of an evaluation', SLOW, () => {
  const recursive = (step: string, call: string) =>
    `RECURSIVE F(_, _)\nF(n, x) == IF n = 0 THEN x ELSE ${step}\n---\n${call}`;

  test.each([
    ['Cardinality(SUBSET (1..19)) > 0', 'more than 5000 elements'],
    [tla`\E a, b, c \in 1..1000 : a + b + c < 0`, 'steps for one input'],
    [recursive('F(n + 1, x)', 'F(1, 1)'), 'its recursion never ends'],
    [recursive('F(n - 1, <<x, x>>)', 'F(80, 1)'), 'builds a value of more than'],
    [recursive(tla`F(n - 1, x \o x)`, 'F(80, "a")'), 'builds a value of more than'],
  ])('%s is out of budget', (body, text) => {
    const result = judgedAlone('IsQuorum', body);
    expect(result).toMatchObject({ verdict: 'out of budget', text: expect.stringContaining(text) });
  });
});
