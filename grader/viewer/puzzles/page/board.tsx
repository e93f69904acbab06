/** The board of a puzzle: each server with its state, its log, and a button for each of its moves. */
import { movesOfServer, type PuzzleMove } from '../model/moves.ts';
import { formatMove } from '../model/notation.ts';
import { committedLog } from '../model/position.ts';
import { describeMove, labelMove, serverName } from '../words.ts';
import type { PuzzleGame } from './game.ts';
import { ServerRows } from './server-rows.tsx';

export interface PuzzleGameProps {
  readonly game: PuzzleGame;
}

export function PuzzleBoard({ game }: PuzzleGameProps) {
  const position = game.position.value;
  const committed = committedLog(position);
  const leaders = position.elections.map(
    ({ leader, term }) => `${serverName(leader)} in term ${term}`,
  );
  return (
    <>
      <ServerRows
        position={position}
        shows="all"
        // The key is the place, so that "Ask s2" keeps the focus when it becomes "Send to s2".
        drawControls={(server) =>
          [...movesOfServer(position, server, game.puzzle).entries()].map(([place, move]) => (
            <MoveButton key={place} game={game} move={move} />
          ))
        }
      />
      <p class="puzzle-facts">
        Elected so far: <b>{leaders.join(', ') || 'nobody'}</b>. Committed (✓):{' '}
        <b>{committed.length === 0 ? 'nothing' : `up to index ${committed.length}`}</b>.
      </p>
    </>
  );
}

export function MoveButton({ game, move }: PuzzleGameProps & { readonly move: PuzzleMove }) {
  const [position, hint] = [game.position.value, game.hint.value];
  const word = formatMove(move);
  const isSuggested = hint !== 'idea' && hint?.kind === 'move' && formatMove(hint.move) === word;
  return (
    <button
      type="button"
      class={isSuggested ? 'is-suggested' : undefined}
      data-move={word}
      title={describeMove(position, move)}
      disabled={game.violation.value !== null}
      onClick={() => game.play(move)}
    >
      {labelMove(position, move)}
    </button>
  );
}
