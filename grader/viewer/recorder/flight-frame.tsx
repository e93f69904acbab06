/** The parts above and below the picture of a run, for a Raft and for a service. */
import type { Signal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { capitalized } from '../../run/report/words.ts';
import type { RunEnding } from '../../trace/event.ts';
import { Cited } from '../paper.tsx';
import type { FlightData } from './flight.ts';

interface FlightHeaderProps<Choice> {
  readonly title: string;
  readonly ended: RunEnding | null | undefined;
  /** The views of the run. */
  readonly choices: readonly Choice[];
  readonly choice: Signal<Choice>;
  /** More controls. */
  readonly children: ComponentChildren;
}

export function FlightHeader<Choice extends { readonly name: string }>({
  title,
  ended,
  choices,
  choice,
  children,
}: FlightHeaderProps<Choice>) {
  const isPassed = ended?.verdict === 'passed';
  return (
    <header class={isPassed ? 'fine' : ''}>
      <p class="title">{title}</p>
      <h1>
        <span aria-hidden="true">{isPassed ? '✓ ' : '✗ '}</span>
        {ended?.text || ended?.rule?.sentence || headingOf(ended?.verdict)}
      </h1>
      {ended?.rule && (
        <p class="seen">
          Rule: {ended.rule.sentence}{' '}
          <small>
            <Cited text={ended.rule.paper} />
          </small>
        </p>
      )}
      <div class="bar">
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
        {children}
      </div>
    </header>
  );
}

function headingOf(verdict: string | undefined): string {
  return verdict === undefined ? 'A run' : capitalized(verdict);
}

export function About({
  about: { story, specification, replay },
  isOfShortest,
}: {
  readonly about: FlightData['about'];
  /** True if the report explains the shortest run, but the whole run is on the screen. */
  readonly isOfShortest: boolean;
}) {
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
          Play it again: <code>{replay}</code>
        </p>
      )}
    </footer>
  );
}
