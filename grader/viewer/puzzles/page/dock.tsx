/** The bar that stays in view below the board: the held message, the last effect or a hint, and the tools. */
import { counted } from '../../../base/text/words.ts';
import { ELECTION_PUZZLES } from '../catalogue/elections.ts';
import { describeEffects } from '../effects.ts';
import type { PuzzleHint } from '../hints.ts';
import { explainNextMove, explainSecondLeader } from '../tutorial.ts';
import { describeHeld, describeMove } from '../words.ts';
import { MoveButton, type PuzzleGameProps } from './board.tsx';
import type { PuzzleGame } from './game.ts';

export function PuzzleDock({ game }: PuzzleGameProps) {
  const [position, hint] = [game.position.value, game.hint.value];
  const lastTurn = game.turns.value.at(-1);
  const showsEffects = hint === null || game.hasTutorial;
  const isOnElections = ELECTION_PUZZLES.includes(game.puzzle);
  const secondLeader = isOnElections && lastTurn && explainSecondLeader(lastTurn);
  return (
    <div class={game.isSolved.value ? 'puzzle-dock is-over' : 'puzzle-dock'}>
      <PuzzleTools game={game} />
      <div>
        {position.held !== null && (
          <p class="puzzle-held">
            {describeHeld(position.held)} <MoveButton game={game} move={{ does: 'deliverHeld' }} />
          </p>
        )}
        <div role="status">
          {showsEffects && lastTurn && (
            <p>
              {describeEffects(lastTurn, game.puzzle.rules)} {secondLeader}
            </p>
          )}
          {hint !== null && <p class="puzzle-note">{describeHint(hint, game)}</p>}
        </div>
      </div>
    </div>
  );
}

function PuzzleTools({ game }: PuzzleGameProps) {
  const hint = game.hint.value === 'idea' ? null : game.hint.value;
  const isOpen = !game.isSolved.value;
  const isUndecided = game.puzzle.decision !== undefined && isOpen;
  const isStuck = hint?.kind === 'decide' || game.chosenReasons.value.length > 0;
  return (
    <div class="puzzle-buttons">
      <button type="button" data-repeats disabled={!game.canUndo.value} onClick={() => game.undo()}>
        Undo
      </button>
      <button
        type="button"
        disabled={game.moves.value.length === 0 && isOpen}
        onClick={() => game.startAgain()}
      >
        Start again
      </button>
      {isOpen && !game.hasTutorial && (
        <button type="button" onClick={() => game.askForHint()}>
          Hint
        </button>
      )}
      {hint?.kind === 'go back' && (
        <button type="button" class="is-suggested" onClick={() => game.goBackTo(hint.moveCount)}>
          Go back
        </button>
      )}
      {isUndecided && (
        <button
          type="button"
          aria-expanded={game.isChoosing.value}
          onClick={() => {
            game.isChoosing.value = !game.isChoosing.value;
          }}
        >
          It cannot be broken
        </button>
      )}
      {isUndecided && isStuck && !game.isRevealed.value && (
        <button type="button" onClick={() => game.reveal()}>
          Tell me
        </button>
      )}
    </div>
  );
}

function describeHint(hint: PuzzleHint | 'idea', game: PuzzleGame): string {
  if (hint === 'idea') return `Idea: ${game.puzzle.idea} For a move, click “Hint” again.`;
  const position = game.position.value;
  switch (hint.kind) {
    case 'move': {
      if (game.hasTutorial) return explainNextMove(position, hint.move);
      const move = describeMove(position, hint.move);
      return hint.movesLeft === null
        ? `Hint: ${move}. This leads to a move at which the change makes a difference.`
        : `Hint: ${move}. You can break Raft in ${counted(hint.movesLeft, 'move')} from here.`;
    }
    case 'go back': {
      const place =
        hint.moveCount === 0 ? 'the start' : `the position after move ${hint.moveCount}`;
      return `The hints know no way on from here. “Go back” returns to ${place}, which has one.`;
    }
    case 'decide':
      return `In move ${hint.moveNumber}, Raft would have acted differently. Can such a difference do harm? If so, go on and break it. If not, choose “It cannot be broken”. “Tell me” gives the answer away.`;
    case 'choose reason':
      return 'This change is safe. Choose the argument that shows it.';
  }
}
