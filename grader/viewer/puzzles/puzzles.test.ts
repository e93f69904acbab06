import { describe, expect, it } from 'vitest';
import { PUZZLES } from './catalogue/index.ts';
import { describeEffects } from './effects.ts';
import { playRandomly, puzzleWith } from './games.test-helper.ts';
import { explainRun } from './lesson.ts';
import { formatMoves } from './model/notation.ts';
import { findViolation, serverIn } from './model/position.ts';
import { PAPER_RULES } from './model/rules.ts';
import { replayMoves } from './model/turns.ts';
import { QUESTION_KINDS } from './questions/questions.ts';
import { explainSecondLeader } from './tutorial.ts';
import { describeViolation } from './words.ts';

describe('the puzzles', () => {
  it.each(PUZZLES)('$id changes exactly one rule', ({ rules }) => {
    const paperRules: readonly unknown[] = Object.values(PAPER_RULES);
    expect(Object.values(rules).filter((rule) => !paperRules.includes(rule))).toHaveLength(1);
  });

  it('have different ids', () => {
    const ids = [...PUZZLES, ...QUESTION_KINDS].map(({ id }) => id);
    expect(new Set(ids).size).toBe(ids.length);
  });

  it.each(PUZZLES)(
    '$id has one argument that holds if it is safe, and none otherwise',
    ({ solution, decision }) => {
      const holding = decision?.reasons.filter(({ flaw }) => flaw === null) ?? [];
      expect(holding).toHaveLength(solution === null ? 1 : 0);
    },
  );

  it('a link ends before an illegal move, and after a violation', () => {
    const replay = (text: string): string =>
      formatMoves(replayMoves(text, puzzleWith('two-votes')).map(({ move }) => move));
    expect(replay('t1.c1.t2')).toBe('t1');
    expect(replay('t1.hv12')).toBe('t1');
    expect(['t9', 't5', 'd', 'constructor', 'T1'].map(replay).join('')).toBe('');
    expect(replay('t1.v11')).toBe('t1');
    expect(replay('t1.v13.t2.v23.t3')).toBe('t1.v13.t2.v23');
  });
});

describe('the text of a move', () => {
  it.each([
    ['forgotten-vote', 't1.v12.s13', 's3 moves to term 1.'],
    ['forgotten-vote', 't1.v12.s12', 'No server changes.'],
    [
      'counting-replies',
      't1.v12.v12.t3.v32',
      's2 denies its vote, because it has voted for s1 in term 1.',
    ],
    ['late-vote', 't1.hv12.v13.d', 's1 is no longer a candidate.'],
    ['two-changes', 't1.v12.c1.s12.a15', 's1 refuses, because a change may add only one server.'],
  ])('in %s after %s', (id, moves, text) => {
    const puzzle = puzzleWith(id);
    expect(
      replayMoves(moves, puzzle)
        .map((turn) => describeEffects(turn, puzzle.rules))
        .at(-1),
    ).toBe(text);
  });

  it.each(PUZZLES)('names each change in random games of $id', (puzzle) => {
    const turns = [0, 1, 2, 4, 6, 8].flatMap((game) => playRandomly(puzzle, game, 60));
    for (const turn of turns) {
      const text = describeEffects(turn, puzzle.rules);
      for (const is of turn.after.servers) {
        const was = serverIn(turn.before, is.id);
        const words = [
          is.currentTerm !== was.currentTerm && `term ${is.currentTerm}`,
          is.role !== was.role && is.role,
          is.votedFor !== was.votedFor && 'vote',
          `${is.log}` !== `${was.log}` && '(entry|entries)',
          is.votesGranted.length > was.votesGranted.length && `has ${is.votesGranted.length} of`,
        ].filter((word) => word !== false);
        const missing = words.filter(
          (word) => !new RegExp(`(^|\\. )s${is.id + 1} [^.]*${word}`).test(text),
        );
        if (missing.length > 0) expect.fail(`"${text}" lacks ${missing} for s${is.id + 1}`);
      }
      expect(text.includes(' commits its log')).toBe(turn.after.commits !== turn.before.commits);
    }
  });

  it('tells Figure 8', () => {
    const puzzle = puzzleWith('figure-8');
    const turns = replayMoves(puzzle.solution ?? '', puzzle);
    expect(turns.slice(8, 10).map((turn) => describeEffects(turn, puzzle.rules))).toEqual([
      's3 moves to term 3 and votes for s1. s1 becomes leader of term 3.',
      's3 stores entry 1 (term 1). s1 learns that s3 has its log up to index 1. s1 commits its log up to index 1.',
    ]);
    const violations = turns.flatMap(({ after }) => findViolation(after) ?? []);
    expect(violations.map(describeViolation)).toEqual([
      's1 committed the entry at index 1 in term 3, but s2 became leader of term 4 without it. This violates Leader Completeness (Figure 3).',
    ]);
  });
});

it('says why leaders of two terms are no violation', () => {
  const texts = replayMoves('t1.v12.t2.v23', puzzleWith('two-votes')).map(explainSecondLeader);
  expect(texts).toEqual([
    null,
    null,
    null,
    expect.stringContaining('s1 and s2 have won different'),
  ]);
});

describe('the lesson', () => {
  it.each([
    ['figure-8', 'No leader has committed entry 1 (term 1), so no client relies on it.'],
    ['forgotten-vote', 'Only s1 wins term 1.'],
    ['forgotten-log', 's2 has the committed entry 1 (term 1).'],
  ])('of %s ends with the fact that differs from the broken run', (id, text) => {
    const puzzle = puzzleWith(id);
    expect(explainRun(replayMoves(puzzle.solution ?? '', puzzle), puzzle).ending).toContain(text);
  });

  it.each([
    // The first and the last restart also lose a vote, but do no harm.
    ['forgotten-vote', 't1.v12.r2.r1.t3.v32', 3, 's2 keeps its vote for s1.'],
    ['forgotten-vote', 't1.v12.r1.r2.t3.v32', 4, 's2 keeps its vote for s1.'],
    [
      'longest-log',
      null,
      10,
      'its own log ends at index 1 with term 2, and that of s1 ends at index 1 with term 1',
    ],
    ['figure-8', null, 10, 's1 does not commit it, because it is of term 1, and not of term 3'],
    ['late-vote', null, 4, 's1 is in term 2, so it ignores this vote of term 1.'],
    ['late-request', null, 6, 's2 keeps all its entries.'],
    ['half-is-enough', 't1.v12.c1.s12.t3.t3.v34', 7, 's3 has 2 of the 3 votes that it needs.'],
    ['two-changes', null, 6, 'its previous change is not committed yet'],
  ])('of %s after %s names move %i', (id, moves, moveNumber, text) => {
    const puzzle = puzzleWith(id);
    expect(explainRun(replayMoves(moves ?? puzzle.solution ?? '', puzzle), puzzle)).toMatchObject({
      moveNumber,
      inRaft: expect.stringContaining(text),
    });
  });
});
