/** The end of a puzzle: the choice of a reason why its change is safe, and the lesson. */
import { counted } from '../../../base/text/words.ts';
import { Cited } from '../../paper.tsx';
import { PUZZLES } from '../catalogue/index.ts';
import { explainRun } from '../lesson.ts';
import { parseMoves } from '../model/notation.ts';
import { addressOfChapter, addressOfStep, fragmentOf } from '../places.ts';
import { QUESTION_KINDS } from '../questions/questions.ts';
import { describeViolation } from '../words.ts';
import type { PuzzleGameProps } from './board.tsx';

export function ReasonChoice({ game }: PuzzleGameProps) {
  const chosen = game.chosenReasons.value;
  const isExhausted = chosen.length === game.reasons.length;
  return (
    <section class="puzzle-note puzzle-reasons" tabIndex={-1} data-takes-focus aria-label="Reasons">
      <b>Why not? Choose the argument that holds.</b>
      {game.reasons.map((reason) => (
        <div key={reason.text}>
          <button
            type="button"
            aria-pressed={chosen.includes(reason)}
            onClick={() => game.chooseReason(reason)}
          >
            {reason.text}
          </button>
          <p aria-live="polite">
            {chosen.includes(reason) && <Cited text={`No. ${reason.flaw}`} />}
          </p>
        </div>
      ))}
      {isExhausted && <p>None of the arguments holds. Try to break it.</p>}
    </section>
  );
}

interface PuzzleLessonProps extends PuzzleGameProps {
  /** False on the students' site, which lacks the chapters of the reference. */
  readonly hasChapters: boolean;
}

export function PuzzleLesson({ game, hasChapters }: PuzzleLessonProps) {
  const { puzzle } = game;
  const [lab, heading] = puzzle.step;
  const next = PUZZLES[PUZZLES.indexOf(puzzle) + 1];
  return (
    <section class="puzzle-note is-solved" tabIndex={-1} data-takes-focus aria-label="Lesson">
      {game.isShownSafe.value ? <SafeVerdict game={game} /> : <BrokenVerdict game={game} />}
      <p>
        <Cited text={puzzle.lesson} />
      </p>
      <p class="puzzle-links">
        <a class="puzzle-next" href={fragmentOf((next ?? QUESTION_KINDS[0])?.id ?? '')}>
          {next === undefined ? 'Questions on logs' : 'Next puzzle'}
        </a>
        {hasChapters && <a href={addressOfChapter(puzzle)}>The rule in the reference</a>}
        <a href={addressOfStep(puzzle)}>
          Lab {lab}, {heading}
        </a>
      </p>
    </section>
  );
}

function SafeVerdict({ game }: PuzzleGameProps) {
  const chosen = game.chosenReasons.value;
  const wrongCount = chosen.length - 1;
  const tries = wrongCount === 0 ? '' : `, after ${counted(wrongCount, 'wrong argument')}`;
  return (
    <p>
      <b>Correct{tries}: this change is safe.</b> {chosen.at(-1)?.text}
    </p>
  );
}

function BrokenVerdict({ game }: PuzzleGameProps) {
  const [turns, violation] = [game.turns.value, game.violation.value];
  if (violation === null) return null;
  const { moveNumber, move, here, inRaft, ending } = explainRun(turns, game.puzzle);
  const par = parseMoves(game.puzzle.solution ?? '').length;
  return (
    <>
      <p>
        <b>Broken in {counted(turns.length, 'move')}.</b>{' '}
        {turns.length > par && `It can be done in ${par}. `}
        <Cited text={describeViolation(violation)} />
      </p>
      <p>
        <b>Raft’s rule prevents this, at the latest in move {moveNumber}:</b> {move}.
      </p>
      <dl class="puzzle-brief">
        <dt>Here</dt>
        <dd>{here}</dd>
        <dt>In Raft</dt>
        <dd>{inRaft}</dd>
      </dl>
      {ending !== '' && <p>{ending}</p>}
    </>
  );
}
