/**
 * The pane with the result of a run. Like `raft-lab lab --watch`, it shows one thing to do next: fix a failure, or go
 * on to the next step or lab. `bench` is the state of the whole page (`workbench.ts`).
 */
import { useSignal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { counted } from '../../base/text/words.ts';
import { hasQuestions } from '../../grade/questions/sheet.ts';
import { moreSeedsText } from '../../practice/round/more-seeds.ts';
import {
  brokenLabLines,
  isPassed,
  type LabResults,
  labGradeOf,
  otherFailureLines,
  pendingText,
  progressText,
  warningLines,
} from '../../practice/round/results.ts';
import { readingLines } from '../../practice/round/steps-to-read.ts';
import type { ScenarioGrade } from '../../run/points.ts';
import { headlineOf } from '../../run/report/failure-text.ts';
import { ExampleResult, exampleStatus } from './example-result.tsx';
import { LinkedText } from './linked-text.tsx';
import { PickedReport, ScenarioReport } from './report.tsx';
import type { BenchProps } from './workbench.ts';

export function ResultPane({ bench }: BenchProps) {
  const isLarge = useSignal(false);
  const results = bench.results.value;
  const fault = bench.grader.fault.value;
  const isExample = bench.example.value !== null;
  const questions = bench.quiz.view.value;
  // Another key starts the text anew, at its top. A late failure must not do that to a question.
  const shownKey =
    questions === null ? (bench.picked.value ?? results?.next?.grade.id) : 'questions';
  return (
    <section class={isLarge.value ? 'result large' : 'result'} aria-label="Result">
      <div class="result-bar">
        <p role="status">{isExample ? exampleStatus(bench) : statusOf(bench)}</p>
        {questions !== null && (
          <button type="button" onClick={() => bench.quiz.close()}>
            Close the questions
          </button>
        )}
        {bench.picked.value !== null && !isExample && questions === null && (
          <button
            type="button"
            onClick={() => {
              bench.picked.value = null;
            }}
          >
            Show what is next
          </button>
        )}
        <button
          type="button"
          class="resize"
          onClick={() => {
            isLarge.value = !isLarge.value;
          }}
        >
          {isLarge.value ? 'Smaller' : 'Larger'}
        </button>
      </div>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls, also by keyboard */}
      <div class="result-text" tabIndex={0} key={shownKey}>
        {fault !== null && (
          <p role="alert" class="failed">
            {fault}
          </p>
        )}
        {isExample ? (
          <ExampleResult bench={bench} />
        ) : (
          (questions ?? (results !== null && <NextToDo bench={bench} results={results} />))
        )}
      </div>
    </section>
  );
}

/** The text of the status line. It has no running count of scenarios, because a screen reader reads every change. */
function statusOf({
  results: { value: results },
  isOutdated,
  lab,
  grader,
}: BenchProps['bench']): string {
  if (grader.fault.value !== null) return 'Nothing was run.';
  if (isOutdated.value) return 'Your code has changed. Run it to see the new result.';
  if (results === null || results.isPlaying) return 'Running the scenarios…';
  if (results.problem !== null) return 'Nothing was run.';
  const { scenarios } = lab.value;
  const passed = scenarios.filter(({ id }) => results.grades.get(id)?.verdict === 'passed');
  return `${passed.length} of ${counted(scenarios.length, 'scenario')} passed.`;
}

interface ResultsProps extends BenchProps {
  readonly results: LabResults;
}

/** Shows why the code cannot be loaded, or the failure that the student has picked, or else the round's outcome. */
function NextToDo({ bench, results }: ResultsProps) {
  const { problem } = results;
  if (problem !== null) {
    return (
      <>
        <h2 class="failed">✗ Your code cannot be loaded</h2>
        <p class="fixed">
          <LinkedText bench={bench} text={problem} />
        </p>
      </>
    );
  }
  const picked = results.grades.get(bench.picked.value ?? '');
  if (picked !== undefined && picked.verdict !== 'passed') {
    return (
      <>
        <Alarm bench={bench} reported={picked} />
        <PickedReport bench={bench} grade={picked} />
      </>
    );
  }
  const notes = [...brokenLabLines(results), ...warningLines(results), ...readingLines(results)];
  const moreSeeds = moreSeedsText(results);
  return (
    <>
      {picked !== undefined && (
        <p class="passed">
          ✓ Scenario {picked.id} passes{bench.tla.value === null && ' with every seed'}:{' '}
          {picked.title}
        </p>
      )}
      <Outcome bench={bench} results={results} />
      {moreSeeds !== null && <p class="quiet">{moreSeeds}</p>}
      {notes.map((note) => (
        <p key={note} class="quiet">
          {note}
        </p>
      ))}
    </>
  );
}

/**
 * Shows the next failure, or says that there is none. But if the step that the student is reading has passed, it says
 * so instead, and offers the following step. It skips no step, even if the following one passes too.
 */
function Outcome({ bench, results }: ResultsProps) {
  const { next } = results;
  const [lab, number] = [bench.lab.value, bench.step.value];
  const shown = bench.steps.value.find(({ step }) => step?.number === number);
  // The step of the next failure, or the last step if the lab has passed. It is 0 while that is unknown.
  let reached = next?.step?.number;
  reached ??= isPassed(lab, results) ? bench.steps.value.length : 0;
  if (shown !== undefined && isPassed(shown, results) && reached > number) {
    const goOn = (): void => {
      bench.showStep(number + 1);
      bench.pane.value = 'guide';
      // This button can disappear, and would take the focus with it.
      requestAnimationFrame(() => document.getElementById('guide')?.focus());
    };
    const hasBadNews = bench.badNews.value !== null;
    // The first sentence of the step's text.
    const goal = shown.step?.text.replace(/(?<=[.]) .*/, '') ?? '';
    return (
      <>
        <Alarm bench={bench} />
        <GoodNews title={`Step ${number} passes`} text={goal} isMuted={hasBadNews}>
          <button type="button" class={hasBadNews ? undefined : 'primary'} onClick={goOn}>
            Go on to step {number + 1}: {bench.handout.value?.steps[number]?.title}
          </button>
        </GoodNews>
        {next === null && <NoFailure bench={bench} results={results} />}
      </>
    );
  }
  if (next === null) {
    return (
      <>
        <Alarm bench={bench} />
        <NoFailure bench={bench} results={results} />
      </>
    );
  }
  return (
    <>
      <Alarm bench={bench} reported={next.grade} />
      {next.whyFirst !== undefined && <p role="note">{next.whyFirst}</p>}
      <ScenarioReport
        bench={bench}
        grade={next.grade}
        failure={next.failure}
        flight={bench.grader.flight.value}
      />
      {otherFailureLines(results).map((line) => (
        <p key={line} class="quiet">
          {line}
        </p>
      ))}
    </>
  );
}

/**
 * Names an unsafe or newly failing scenario, unless the pane has the report on it.
 *
 * @param reported - The scenario whose report follows.
 */
function Alarm({ bench, reported }: BenchProps & { readonly reported?: ScenarioGrade }) {
  const news = bench.badNews.value;
  if (news === null || news.grade.id === reported?.id) return null;
  const { id, violation, failure } = news.grade;
  const isUnsafe = news.kind === 'unsafe';
  if (isUnsafe && reported?.violation?.rule?.id === violation?.rule?.id) return null;
  const run = violation ?? failure;
  const show = (): void => {
    bench.picked.value = id;
  };
  return (
    <div class="bad-news">
      <p class="failed">
        <b>✗ {isUnsafe ? `Unsafe in ${id}:` : `${id} passed before, and now fails:`}</b>{' '}
        {run && <LinkedText bench={bench} text={headlineOf(run)} />}
      </p>
      <button type="button" onClick={show}>
        Show {id}
      </button>
    </div>
  );
}

/** Shows the progress of the round, or the points and a link to the next lab once this one has passed. */
function NoFailure({ bench, results }: ResultsProps) {
  const lab = bench.lab.value;
  if (!isPassed(lab, results))
    return (
      <p class="quiet">
        {pendingText(results)} {progressText(results)}
      </p>
    );
  const { earned, points } = labGradeOf(lab, results);
  const { labs } = bench.site;
  const nextLab = labs[labs.findIndex(({ id }) => id === lab.id) + 1];
  return (
    <GoodNews
      title={`Lab ${lab.id} is done: ${earned} of ${points} points`}
      text="To hand in your work, download it under “My work”."
    >
      {nextLab !== undefined && (
        <a class="primary" href={`#${nextLab.id}`}>
          Go on to lab {nextLab.id}: {nextLab.title}
        </a>
      )}{' '}
      {hasQuestions(lab.id) && (
        <button type="button" onClick={() => void bench.quiz.open()}>
          Answer questions on your code
        </button>
      )}
    </GoodNews>
  );
}

interface GoodNewsProps {
  readonly title: string;
  readonly text: string;
  /** True below bad news, which matters more. */
  readonly isMuted?: boolean;
  readonly children: ComponentChildren;
}

function GoodNews({ title, text, isMuted, children }: GoodNewsProps) {
  return (
    <div class="good-news">
      <h2 class={isMuted ? 'quiet' : 'passed'}>✓ {title}</h2>
      <p>{text}</p>
      {children}
    </div>
  );
}
