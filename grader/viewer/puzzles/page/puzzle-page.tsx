/** The script of the page "Break Raft": the list of puzzles and questions, and the one that is open. */
import { batch, effect, signal } from '@preact/signals';
import { render } from 'preact';
import { onAddressChange, readAddress, writeAddress } from '../../address.ts';
import { FIRST_PUZZLE } from '../catalogue/elections.ts';
import { PUZZLE_GROUPS, PUZZLES } from '../catalogue/index.ts';
import { fragmentOf } from '../places.ts';
import { QUESTION_KINDS } from '../questions/questions.ts';
import { steerFocus } from './focus.ts';
import { PuzzleGame } from './game.ts';
import { PuzzleView } from './puzzle-view.tsx';
import { QuestionView } from './question-view.tsx';
import { LogQuiz } from './quiz.ts';

const CONTENTS = [
  ...PUZZLE_GROUPS.map(({ title, puzzles }) => ({ title, items: puzzles })),
  { title: 'Questions on logs', items: QUESTION_KINDS },
];

const app = document.getElementById('puzzles') as HTMLElement;
/** All games and quizzes live as long as the page, so each is as the reader has left it. */
const games = new Map(PUZZLES.map((puzzle) => [puzzle.id, new PuzzleGame(puzzle)]));
const quizzes = new Map(QUESTION_KINDS.map((kind) => [kind.id, new LogQuiz(kind)]));
const openId = signal(FIRST_PUZZLE.id);
/** The id in the address, if no puzzle has it. */
const unknownId = signal<string | null>(null);

function findView(id: string): PuzzleGame | LogQuiz | undefined {
  return games.get(id) ?? quizzes.get(id);
}

function PuzzlePage() {
  const [game, quiz] = [games.get(openId.value), quizzes.get(openId.value)];
  return (
    <>
      <div class="puzzle-main" key={openId.value}>
        {unknownId.value !== null && (
          <p class="puzzle-note is-wrong" role="alert">
            The link names the puzzle “{unknownId.value}”, which does not exist. Choose one from the
            list.
          </p>
        )}
        <h2 tabIndex={-1}>{game?.puzzle.title ?? quiz?.kind.title}</h2>
        {game && <PuzzleView game={game} hasChapters={app.hasAttribute('data-has-chapters')} />}
        {quiz && <QuestionView quiz={quiz} />}
      </div>
      <PuzzleContents />
    </>
  );
}

/** The style shows the links on a wide screen, and the menu on a narrow one. */
function PuzzleContents() {
  const tick = (id: string): string => (games.get(id)?.hasTick.value ? ' ✓' : '');
  const solvedCount = [...games.values()].filter(({ hasTick }) => hasTick.value).length;
  return (
    <nav aria-label="Puzzles">
      <select
        aria-label="Puzzle"
        value={openId.value}
        onChange={(event) => location.assign(fragmentOf(event.currentTarget.value))}
      >
        {CONTENTS.map(({ title, items }) => (
          <optgroup key={title} label={title}>
            {items.map((item) => (
              <option key={item.id} value={item.id}>
                {item.title + tick(item.id)}
              </option>
            ))}
          </optgroup>
        ))}
      </select>
      <p class="puzzle-facts">
        Solved: {solvedCount} of {games.size}
      </p>
      {CONTENTS.map(({ title, items }) => (
        <div key={title}>
          <b>{title}</b>
          {items.map((item) => (
            <a key={item.id} href={fragmentOf(item.id)} aria-current={item.id === openId.value}>
              {item.title}
              <span>{tick(item.id)}</span>
            </a>
          ))}
        </div>
      ))}
    </nav>
  );
}

/** Opens the view that the address names. An unknown id opens the first puzzle. */
function followAddress(): void {
  const { fields } = readAddress();
  const id = fields['puzzle'] ?? FIRST_PUZZLE.id;
  const view = findView(id);
  batch(() => {
    view?.restore(fields);
    unknownId.value = view === undefined ? id : null;
    openId.value = view === undefined ? FIRST_PUZZLE.id : id;
  });
}

function writeView(): void {
  const own = findView(openId.value)?.fields();
  writeAddress({ fields: { puzzle: openId.value, moves: undefined, seed: undefined, ...own } });
}

/** Brings the rule of a new puzzle into view. The menu keeps the focus, because its arrow keys open puzzles. */
function showBeginning(): void {
  const isInMenu = document.activeElement instanceof HTMLSelectElement;
  if (!isInMenu) app.querySelector('h2')?.focus({ preventScroll: true });
  scrollTo(0, 0);
}

followAddress();
effect(writeView);
onAddressChange((isAnchor) => {
  if (!isAnchor) {
    followAddress();
    requestAnimationFrame(showBeginning);
  }
  // A link in the list names only a puzzle, so the address lacks its moves.
  writeView();
});
steerFocus(app);
render(<PuzzlePage />, app);
