/** One puzzle: the changed rule, the board, the outcome, and the moves so far. */
import { Cited } from '../../paper.tsx';
import { ELECTION_PUZZLES } from '../catalogue/elections.ts';
import { LOG_PUZZLES } from '../catalogue/logs.ts';
import type { Puzzle } from '../catalogue/puzzle.ts';
import { describeEffects } from '../effects.ts';
import { parseMoves } from '../model/notation.ts';
import { fragmentOf } from '../places.ts';
import { describeMove } from '../words.ts';
import { PuzzleBoard, type PuzzleGameProps } from './board.tsx';
import { PuzzleDock } from './dock.tsx';
import { PuzzleLesson, ReasonChoice } from './outcome.tsx';

export function PuzzleView({
  game,
  hasChapters,
}: PuzzleGameProps & { readonly hasChapters: boolean }) {
  const isSolved = game.isSolved.value;
  return (
    <>
      <LinkNotices game={game} />
      <PuzzleBrief puzzle={game.puzzle} />
      {game.puzzle.newMove !== undefined && <PuzzleNote text={game.puzzle.newMove} />}
      <PuzzleBoard game={game} />
      <PuzzleDock game={game} />
      {isSolved && <PuzzleLesson game={game} hasChapters={hasChapters} />}
      {!isSolved && game.isChoosing.value && <ReasonChoice game={game} />}
      {!isSolved && game.hasSeenIdea.value && game.hint.value !== 'idea' && (
        <p class="puzzle-facts">Idea: {game.puzzle.idea}</p>
      )}
      <PuzzleHistory game={game} />
      <HowToPlay />
    </>
  );
}

function LinkNotices({ game }: PuzzleGameProps) {
  const problem = game.linkProblem.value;
  return (
    <>
      {problem !== null && (
        <p class="puzzle-note is-wrong" role="alert">
          {problem}
        </p>
      )}
      {game.isVisiting.value && (
        <p class="puzzle-facts">
          This game comes from a link.{' '}
          <a href={fragmentOf(game.puzzle.id)}>Return to your own game</a>.
        </p>
      )}
    </>
  );
}

function PuzzleBrief({ puzzle }: { readonly puzzle: Puzzle }) {
  return (
    <dl class="puzzle-brief">
      <dt>In Raft</dt>
      <dd>
        <Cited text={puzzle.paperRule} />
      </dd>
      <dt>Here</dt>
      <dd>
        <b>{puzzle.changedRule}</b>
      </dd>
      <dt>Goal</dt>
      <dd>{describeGoal(puzzle)}</dd>
    </dl>
  );
}

/** A phone needs the room for the board, so there the note is folded at first. */
function PuzzleNote({ text }: { readonly text: string }) {
  return (
    <details open={matchMedia('(min-width: 761px)').matches}>
      <summary>New in this puzzle</summary>
      {text}
    </details>
  );
}

/** Either violation solves any puzzle, but the goal names the one that a group is about. */
function describeGoal(puzzle: Puzzle): string {
  const twoLeaders = 'two leaders in the same term';
  const lostEntry = 'a leader that lacks an entry committed in an earlier term';
  const either = `Elect ${twoLeaders}, or ${lostEntry}.`;
  if (puzzle.decision !== undefined) return `${either} If that is impossible, say why.`;
  const par = `It takes ${parseMoves(puzzle.solution ?? '').length} moves.`;
  if (ELECTION_PUZZLES.includes(puzzle)) return `Elect ${twoLeaders}. ${par}`;
  return LOG_PUZZLES.includes(puzzle) ? `Elect ${lostEntry}. ${par}` : `${either} ${par}`;
}

function PuzzleHistory({ game }: PuzzleGameProps) {
  const turns = game.turns.value;
  if (turns.length === 0) return null;
  return (
    <section class="puzzle-history">
      <h3>Your moves</h3>
      <ol>
        {[...turns.entries()].map(([at, turn]) => (
          <li key={at}>
            <b>{describeMove(turn.before, turn.move)}.</b>{' '}
            {describeEffects(turn, game.puzzle.rules)}
          </li>
        ))}
      </ol>
      <p class="puzzle-facts">The address of this page holds your moves. Copy it to share them.</p>
    </section>
  );
}

function HowToPlay() {
  return (
    <details>
      <summary>How to play</summary>
      <ul>
        <li>
          You are the network and the clocks. A server hears only the messages that you deliver.
        </li>
        <li>“Time out” starts an election in the server’s next term, with its own vote.</li>
        <li>“Ask” delivers a candidate’s request for a vote, and the reply.</li>
        <li>“Command” lets a leader append an entry. “Send to” copies its log to one server.</li>
        <li>“Restart” crashes a server, and starts it again as a follower.</li>
        <li>A server that sees a higher term moves to that term, and becomes a follower.</li>
        <li>
          A box is an entry, and shows its term. Its index is its place in the log. A committed
          entry has a ✓, even if its server does not know that yet. In the last puzzles, a round
          entry adds servers.
        </li>
      </ul>
    </details>
  );
}
