import { afterEach, expect, it, vi } from 'vitest';
import { puzzleWith } from '../games.test-helper.ts';
import { parseMoves } from '../model/notation.ts';
import { PuzzleGame } from './game.ts';

afterEach(() => vi.unstubAllGlobals());

it('the name of a puzzle opens the own game again after a link, also without a storage', () => {
  vi.stubGlobal('localStorage', undefined);
  const game = new PuzzleGame(puzzleWith('figure-8'));
  for (const move of parseMoves('t2.v23.c2')) game.play(move);
  game.restore({ moves: 't1' });
  expect(game.fields()).toEqual({ moves: 't1' });
  game.restore({});
  expect(game.fields()).toEqual({ moves: 't2.v23.c2' });
});

it("a move in a link's position leaves the own game, if there is one", () => {
  vi.stubGlobal('localStorage', undefined);
  const game = new PuzzleGame(puzzleWith('figure-8'));
  for (const link of ['t2', 't1']) {
    game.restore({ moves: link });
    game.play({ does: 'timeOut', server: 2 });
    expect(game.fields()).toEqual({ moves: `${link}.t3` });
  }
  game.restore({});
  expect(game.fields()).toEqual({ moves: 't2.t3' });
});

it.each([
  ['t1.v12.x9.t2', 'Move 3 of this link, “x9”, is not possible.'],
  ['t1.c1', 'Move 2 of this link, “c1”, is not possible.'],
  ['t1.v12', 'none'],
  ['t1..v12', 'Move 2 of this link'],
  ['', 'none'],
])('names the problem of the link "%s"', (moves, text) => {
  vi.stubGlobal('localStorage', undefined);
  const game = new PuzzleGame(puzzleWith('two-votes'));
  game.restore({ moves });
  expect(game.linkProblem.value ?? 'none').toContain(text);
});

it('a safe puzzle can be solved again, and keeps its tick', () => {
  vi.stubGlobal('localStorage', undefined);
  const game = new PuzzleGame(puzzleWith('later-and-longer'));
  for (const reason of game.reasons) game.chooseReason(reason);
  expect(game.isSolved.value).toBe(true);
  game.startAgain();
  expect([game.isSolved.value, game.hasTick.value]).toEqual([false, true]);
});
