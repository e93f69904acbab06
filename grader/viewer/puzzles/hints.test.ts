import { expect, it } from 'vitest';
import { FIRST_PUZZLE } from './catalogue/elections.ts';
import { PUZZLES } from './catalogue/index.ts';
import { SAFE_OR_NOT } from './catalogue/safe-or-not.ts';
import { expectHintsToSolve, followHints, puzzleWith } from './games.test-helper.ts';
import { PuzzleHints } from './hints.ts';
import { formatMoves } from './model/notation.ts';
import { differsFromPaper, isViolating, positionAfter, replayMoves } from './model/turns.ts';
import { explainNextMove } from './tutorial.ts';

function hintAfter(id: string, moves: string) {
  const puzzle = puzzleWith(id);
  return new PuzzleHints(puzzle).find(replayMoves(moves, puzzle), false);
}

it.each(PUZZLES)('hints alone solve $id after a random detour', (puzzle) => {
  for (let game = 0; game < 4; game += 1) expectHintsToSolve(puzzle, game);
});

it.each(PUZZLES.filter(({ solution }) => solution !== null))(
  'from the start, the hints of $id take no detour',
  (puzzle) => {
    expect(formatMoves(followHints(puzzle, [], true).map(({ move }) => move))).toBe(
      puzzle.solution,
    );
  },
);

it.each(['t1.t2.t3', 't1.v12.r1', 't1.v12.c1.s12.s13', `t1.v12.c1${'.t3'.repeat(300)}`])(
  'Figure 8 has a way on after detour %#',
  (moves) => {
    expect(hintAfter('figure-8', moves).kind).toBe('move');
  },
);

it('a hint offers the last position with a way on', () => {
  // After the seventh move, all old members know of both new servers.
  const lost = 't1.v12.c1.s12.a15.s12.s13.c1.t2';
  expect(hintAfter('direct-switch', lost)).toEqual({ kind: 'go back', moveCount: 5 });
});

it.each(SAFE_OR_NOT)('the hints of $id do not tell whether it is safe', (puzzle) => {
  expect(hintAfter(puzzle.id, '')).toMatchObject({ kind: 'move', movesLeft: null });
  const turns = followHints(puzzle, [], false);
  expect(turns.findIndex(differsFromPaper)).toBe(turns.length - 1);
  expect(turns.some(isViolating)).toBe(false);
});

it.each([
  ['', 'In the row of s1, click “Time out”'],
  ['t2', 'In the row of s2, click “Ask s'],
  ['t1.v12', 's1 has won term 1. s3 has not heard of that'],
  ['t1.v13.s12', 'You need two candidates of the same term.'],
  ['t1.v12.t3', 'so in Raft it would deny its vote'],
])('the tutorial follows the reader after "%s"', (moves, text) => {
  const hint = hintAfter(FIRST_PUZZLE.id, moves);
  const position = positionAfter(replayMoves(moves, FIRST_PUZZLE), FIRST_PUZZLE);
  expect(hint.kind === 'move' && explainNextMove(position, hint.move)).toContain(text);
});
