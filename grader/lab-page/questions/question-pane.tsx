/** The questions on the student's own code, one at a time. They take the place of the result, so the code stays in view. */
import { useSignal } from '@preact/signals';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { capitalized } from '../../base/text/words.ts';
import {
  askedAlone,
  type CodeQuestion,
  QUESTION_TITLES,
  type QuestionSheet,
} from '../../grade/questions/sheet.ts';
import { Sentences, SheetParts } from '../../viewer/questions/sheet-parts.tsx';
import { SHEET_STYLE } from '../../viewer/questions/sheet-style.ts';

const PANE_STYLE = `
.question-pane { display: grid; grid-template-columns: minmax(0, 1fr); justify-items: start; gap: 12px; max-width: 50rem; }
.question-pane > .sheet-parts { justify-self: stretch; }
.question-pane :is(h2, h3) { outline: none; scroll-margin-top: 12px; }
main:has(.result:not(.large) .question-pane) { --result: 55%; }
`;

// The page forbids inline styles, but allows a constructed style sheet.
const style = new CSSStyleSheet();
style.replaceSync(SHEET_STYLE + PANE_STYLE);
document.adoptedStyleSheets.push(style);

interface QuestionPaneProps {
  readonly sheet: QuestionSheet;
  onMore(): void;
}

export function QuestionPane({ sheet: { questions, shortfall }, onMore }: QuestionPaneProps) {
  const position = useSignal(0);
  const at = position.value;
  const question = questions[at];
  const isLast = at === questions.length - 1;
  const goOn = (): void => {
    if (isLast) onMore();
    else position.value = at + 1;
  };
  return (
    <div class="question-pane">
      {shortfall !== null && at === 0 && (
        <p role="note">
          <Sentences text={shortfall} />
        </p>
      )}
      {question !== undefined && (
        <Question
          key={at}
          question={question}
          count={`${at + 1} of ${questions.length}`}
          next={isLast ? 'New questions' : 'Next question'}
          onNext={goOn}
        />
      )}
    </div>
  );
}

interface OneQuestionProps {
  readonly question: CodeQuestion;
  /** Such as `1 of 4`. */
  readonly count: string;
  /** The label of the button below the key. */
  readonly next: string;
  onNext(): void;
}

function Question({ question, count, next, onNext }: OneQuestionProps) {
  const { kind, topic, key } = question;
  const showsKey = useSignal(false);
  const newest = useRef<HTMLHeadingElement>(null);
  // The button that was pressed is gone, so the focus moves to the heading of the new text.
  useLayoutEffect(() => {
    newest.current?.focus({ preventScroll: true });
    newest.current?.scrollIntoView({ block: 'start' });
  }, [showsKey.value]);
  const showKey = (): void => {
    showsKey.value = true;
  };
  return (
    <>
      <h2 tabIndex={-1} ref={showsKey.value ? null : newest}>
        Question {count}: {QUESTION_TITLES[kind]}
      </h2>
      <SheetParts parts={askedAlone(question)} />
      {showsKey.value ? (
        <>
          <h3 tabIndex={-1} ref={newest}>
            Key: {capitalized(topic)}
          </h3>
          <SheetParts parts={key} />
          <button type="button" class="primary" onClick={onNext}>
            {next}
          </button>
        </>
      ) : (
        <button type="button" class="primary" onClick={showKey}>
          Show the key
        </button>
      )}
    </>
  );
}
