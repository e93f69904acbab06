/**
 * The frame of the flight recorder, the page that shows a recorded run. It has a header with the verdict and the
 * controls, a footer about the scenario, and a pane with the student's code. Runs of a Raft and of a service share it.
 */
import type { Signal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { useLayoutEffect } from 'preact/hooks';
import { capitalized } from '../../base/text/words.ts';
import type { RunEnding } from '../../trace/event.ts';
import { Cited } from '../paper.tsx';
import { EventCode, type EventCodeProps, FaultyLine } from './event-code.tsx';
import { StalledCluster } from './stalled-cluster.tsx';
import { WayBack } from './way-back.tsx';

interface FlightFrameProps extends EventCodeProps {
  readonly ended?: RunEnding | null;
  readonly controls?: ComponentChildren;
  /** The run. */
  readonly children: ComponentChildren;
}

export function FlightFrame({ ended, controls, children, ...shown }: FlightFrameProps) {
  const { about, isOfShortest } = shown;
  const isPassed = ended?.verdict === 'passed';
  // The report's first sentences fit only the run that the report is about. The other run shows its own verdict.
  const lead = isOfShortest ? undefined : about.lead;
  const [heading, ...facts] = lead || [ended?.text];
  // As in the report, the cluster of a stall comes first, unless a faulty step is known.
  const cluster = <StalledCluster blocks={isOfShortest ? [] : (about.cluster ?? [])} />;
  // Waits for the next frame, because the lanes draw their cursor after this component.
  useLayoutEffect(() => void requestAnimationFrame(showCurrentLane));
  return (
    <div class={about.listing ? 'flight with-code' : 'flight'}>
      <header class={isPassed ? 'fine' : ''}>
        <p class="title">
          <WayBack />
          {about.title}
        </p>
        <h1>
          <span aria-hidden="true">{isPassed ? '✓ ' : '✗ '}</span>
          {heading || headingOf(ended?.verdict)}
        </h1>
        {facts.length > 0 && <p>{facts.join(' ')}</p>}
        {!isOfShortest && <FaultyLine about={about} />}
        {ended?.rule && (
          <p class="seen">
            Rule: {ended.rule.sentence}{' '}
            <small>
              <Cited text={ended.rule.paper} />
            </small>
          </p>
        )}
        <div class="bar">
          {controls}
          {about.listing && (
            <button type="button" class="main to-code" onClick={showCode}>
              Your code ↓
            </button>
          )}
        </div>
      </header>
      <main>
        <div class="run-pane">
          {about.faulty === undefined && cluster}
          {children}
          {about.faulty !== undefined && cluster}
          <About {...shown} />
        </div>
        <EventCode {...shown} />
      </main>
    </div>
  );
}

/**
 * Scrolls the lanes vertically, so that the current event's lane is visible. `scrollIntoView` would scroll the whole
 * page too, and on a narrow screen take the user away from the code.
 */
function showCurrentLane(): void {
  const lanes = document.querySelector('.lanes');
  const mark = lanes?.querySelector('.name.current, .ring')?.getBoundingClientRect();
  if (!lanes || !mark) return;
  const { top, height } = lanes.getBoundingClientRect();
  const y = mark.top - top;
  const isWellInView = y >= 0.1 * height && y <= 0.85 * height;
  if (!isWellInView) lanes.scrollBy(0, y - height / 3);
}

function showCode(): void {
  const heading = document.getElementById('event-code');
  heading?.scrollIntoView();
  heading?.focus();
}

/** A row of numbered buttons that choose how much of the run to show. */
export function Choices<Choice extends { readonly name: string }>({
  choices,
  choice,
}: {
  readonly choices: readonly Choice[];
  readonly choice: Signal<Choice>;
}) {
  return (
    <div role="toolbar" aria-label="How much of the run" class="choices">
      {choices.map((one, at) => (
        <button
          key={one.name}
          type="button"
          aria-pressed={one === choice.value}
          onClick={() => {
            choice.value = one;
          }}
        >
          <kbd>{at + 1}</kbd> {one.name}
        </button>
      ))}
    </div>
  );
}

function headingOf(verdict: string | undefined): string {
  return verdict === undefined ? 'A run' : capitalized(verdict);
}

function About({ about: { story, specification, replay }, isOfShortest }: EventCodeProps) {
  return (
    <footer>
      {specification.length > 0 && (
        <details open>
          <summary>In terms of the specification{isOfShortest && ', for the shortest run'}</summary>
          <pre>{specification.join('\n')}</pre>
        </details>
      )}
      {story !== '' && (
        <details>
          <summary>About this scenario</summary>
          <p>{story}</p>
        </details>
      )}
      {replay !== null && (
        <p>
          Run it again: <code>{replay}</code>
        </p>
      )}
    </footer>
  );
}
