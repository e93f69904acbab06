/** The reader's game of one puzzle: the moves, the hint, the chosen reasons, and the tick. */
import { batch, computed, signal } from '@preact/signals';
import { parseIndex, type ViewFields } from '../../address.ts';
import { FIRST_PUZZLE } from '../catalogue/elections.ts';
import type { Puzzle, SafetyReason } from '../catalogue/puzzle.ts';
import { type PuzzleHint, PuzzleHints } from '../hints.ts';
import type { PuzzleMove } from '../model/moves.ts';
import { formatMoves } from '../model/notation.ts';
import { findViolation } from '../model/position.ts';
import { positionAfter, replayMoves } from '../model/turns.ts';
import { readProgress, storeProgress } from './stored.ts';

export class PuzzleGame {
  readonly puzzle: Puzzle;
  readonly #hints: PuzzleHints;
  /** The reader's moves, in the notation of `model/notation.ts`. Only the legal ones count. */
  readonly #movesText = signal('');
  /** The reader's own game, which stays while the page shows the position of a link. */
  #ownMoves: string;
  /** True while the page shows the position of a link in place of the reader's own game. */
  readonly isVisiting = signal(false);
  /** The moves that a jump back has removed. "Undo" restores them. */
  readonly #beforeJump = signal<string | null>(null);
  /** The help that the reader has requested since the last move. */
  readonly #asked = signal<'idea' | 'hint' | null>(null);

  readonly hasTick = signal(false);
  readonly hasSeenIdea = signal(false);
  /** The arguments for safety that the reader has chosen, in their order. */
  readonly chosenReasons = signal<readonly SafetyReason[]>([]);
  /** True once the reader has asked whether the change is safe. */
  readonly isRevealed = signal(false);
  /** True while the page lists the arguments for safety. */
  readonly isChoosing = signal(false);

  readonly turns = computed(() => replayMoves(this.#movesText.value, this.puzzle));
  readonly moves = computed(() => this.turns.value.map(({ move }) => move));
  /** Says why the board stops before the end of a link's moves; `null` if it does not. */
  readonly linkProblem = computed((): string | null => {
    const count = this.turns.value.length;
    const text = this.#movesText.value;
    const word = text === '' ? undefined : text.split('.')[count];
    if (word === undefined || this.violation.value !== null) return null;
    return `Move ${count + 1} of this link, “${word}”, is not possible. The board shows the position before it.`;
  });
  readonly position = computed(() => positionAfter(this.turns.value, this.puzzle));
  readonly violation = computed(() => findViolation(this.position.value));
  readonly isShownSafe = computed(() => this.chosenReasons.value.some(({ flaw }) => flaw === null));
  readonly isSolved = computed(() => this.violation.value !== null || this.isShownSafe.value);
  readonly canUndo = computed(() => this.moves.value.length > 0 || this.#beforeJump.value !== null);

  /** The hint on the screen. The first puzzle always has one, which its tutorial explains. */
  readonly hint = computed((): PuzzleHint | 'idea' | null => {
    const asked = this.hasTutorial ? 'hint' : this.#asked.value;
    if (this.isSolved.value) return null;
    return asked === 'hint' ? this.#hints.find(this.turns.value, this.isRevealed.value) : asked;
  });

  constructor(puzzle: Puzzle) {
    this.puzzle = puzzle;
    this.#hints = new PuzzleHints(puzzle);
    const { moves = '', reasons = '', solved, revealed } = readProgress(puzzle.id);
    this.#movesText.value = moves;
    this.#ownMoves = moves;
    this.hasTick.value = solved !== undefined;
    this.isRevealed.value = revealed !== undefined;
    this.chosenReasons.value = reasons
      .split('.')
      .flatMap((number) => this.reasons[parseIndex(number, this.reasons.length) ?? -1] ?? []);
    this.isChoosing.value = this.chosenReasons.value.length > 0;
  }

  get hasTutorial(): boolean {
    return this.puzzle === FIRST_PUZZLE;
  }

  get reasons(): readonly SafetyReason[] {
    return this.puzzle.decision?.reasons ?? [];
  }

  fields(): ViewFields {
    return { moves: formatMoves(this.moves.value) || undefined };
  }

  /**
   * Shows the position of a link, or the reader's own game if the link has no moves. A position earns no tick. The
   * reader can play on from it, but those moves are stored only if there is no game of their own to lose.
   */
  restore({ moves = this.#ownMoves }: ViewFields): void {
    this.isVisiting.value = this.#ownMoves !== '' && moves !== this.#ownMoves;
    if (moves !== this.#movesText.peek()) this.#show(moves);
  }

  play(move: PuzzleMove): void {
    this.#change([...this.moves.value, move]);
    if (this.violation.value !== null) this.#tick();
  }

  undo(): void {
    const beforeJump = this.#beforeJump.value;
    if (beforeJump === null) this.#change(this.moves.value.slice(0, -1));
    else this.#store(beforeJump);
  }

  /** Keeps only the first moves. */
  goBackTo(moveCount: number): void {
    const beforeJump = this.#movesText.value;
    this.#change(this.moves.value.slice(0, moveCount));
    this.#beforeJump.value = beforeJump;
  }

  /** Takes back all moves and, if they have solved the puzzle, the chosen reasons. The tick stays. */
  startAgain(): void {
    if (this.moves.value.length > 0) this.goBackTo(0);
    if (!this.isShownSafe.value) return;
    batch(() => {
      this.chosenReasons.value = [];
      this.isChoosing.value = false;
      this.isRevealed.value = false;
    });
    storeProgress(this.puzzle.id, { reasons: undefined, revealed: undefined });
  }

  /** The first hint is the puzzle's idea, and all later ones depend on the position. */
  askForHint(): void {
    this.#asked.value = this.hasSeenIdea.value ? 'hint' : 'idea';
    this.hasSeenIdea.value = true;
  }

  reveal(): void {
    this.isRevealed.value = true;
    this.#asked.value = 'hint';
    this.isChoosing.value = this.puzzle.solution === null;
    storeProgress(this.puzzle.id, { revealed: 'yes' });
  }

  chooseReason(reason: SafetyReason): void {
    const chosen = [...new Set([...this.chosenReasons.value, reason])];
    this.chosenReasons.value = chosen;
    const numbers = chosen.map((one) => this.reasons.indexOf(one) + 1);
    storeProgress(this.puzzle.id, { reasons: numbers.join('.') });
    if (reason.flaw === null) this.#tick();
  }

  #tick(): void {
    this.hasTick.value = true;
    storeProgress(this.puzzle.id, { solved: 'yes' });
  }

  #change(moves: readonly PuzzleMove[]): void {
    this.#store(formatMoves(moves));
  }

  #store(movesText: string): void {
    this.#show(movesText);
    if (this.isVisiting.value) return;
    this.#ownMoves = movesText;
    storeProgress(this.puzzle.id, { moves: movesText });
  }

  #show(movesText: string): void {
    batch(() => {
      this.#movesText.value = movesText;
      this.#beforeJump.value = null;
      this.#asked.value = null;
    });
  }
}
