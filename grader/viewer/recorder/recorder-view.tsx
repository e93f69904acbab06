/** The flight recorder: shows why a run failed. */
import { computed, useSignal } from '@preact/signals';
import { useEffect, useMemo, useRef } from 'preact/hooks';
import { capitalized } from '../../report/words.ts';
import { type Recorded, recordedIn, type TraceLine } from '../../trace/lines.ts';
import { Help } from '../drawing/help.tsx';
import { moveByKey, onKey, RUN_KEYS } from '../drawing/keys.ts';
import { Lanes } from '../drawing/lanes.tsx';
import { Moves } from '../drawing/moves.tsx';
import { Overview } from '../drawing/overview.tsx';
import { type FailedMoment, type Picture, pictureOf } from '../drawing/picture.ts';
import { RunView } from '../drawing/run-view.ts';
import { Servers } from '../drawing/servers.tsx';
import { Step } from '../drawing/step.tsx';
import { momentsOf, type ViewName, withoutStarts } from '../drawing/views.ts';
import { StepRules } from '../spec/step-rules.tsx';
import type { FlightData } from './flight.ts';

type AboutRun = FlightData['about'];

/** A run with its picture. */
interface Film {
  readonly recorded: Recorded;
  readonly picture: Picture;
}

/** A view that the user can select: a run, and how much of it to show. */
interface Choice {
  readonly name: string;
  readonly film: Film;
  readonly view: ViewName;
}

const KEYS = [
  ...RUN_KEYS,
  ['/', 'find a text, such as “commits 3”'],
  ['1 – 4', 'choose how much of the run to show'],
  ['?', 'this help'],
] as const;

/** Shows one flight. For another flight, give it another `key`. */
export function Recorder({ data }: { readonly data: FlightData }) {
  const { about } = data;
  const films = useMemo(() => ({ shortest: filmOf(data.shortest), whole: filmOf(data.whole) }), []);
  const choices = useMemo(() => choicesOf(films), [films]);
  const choice = useSignal(choices[0] as Choice);
  const runView = useMemo(() => {
    const selection = computed(() => {
      const { film, view } = choice.value;
      return { picture: film.picture, moments: withoutStarts(momentsOf(film.picture, view)) };
    });
    return new RunView(selection);
  }, [choice]);
  const help = useRef<HTMLDialogElement>(null);
  useEffect(
    () =>
      onKey((event) => {
        const chosen = choices[Number(event.key) - 1];
        if (chosen !== undefined) choice.value = chosen;
        else if (event.key === '?') help.current?.showModal();
        else if (event.key === '/') document.getElementById('find')?.focus();
        else return moveByKey(runView, event);
        return true;
      }),
    [],
  );
  const { film } = choice.value;
  const { ended } = film.recorded;
  const failure = failureOf(film);
  const isPassed = ended?.verdict === 'passed';
  return (
    <>
      <header class={isPassed ? 'fine' : ''}>
        <p class="title">{about.title}</p>
        <h1>
          <span aria-hidden="true">{isPassed ? '✓ ' : '✗ '}</span>
          {ended?.text || ended?.rule?.sentence || headingOf(ended?.verdict)}
        </h1>
        {ended?.rule && (
          <p class="seen">
            Rule: {ended.rule.sentence} <small>{ended.rule.paper}</small>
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
          <Moves runView={runView} onHelp={() => help.current?.showModal()} />
        </div>
      </header>
      <main>
        {choice.value.film === films.whole && <Overview runView={runView} />}
        <Lanes runView={runView} failure={failure} />
        <div class="below">
          <Step runView={runView} failure={failure} />
          <Servers runView={runView} now={film === films.whole ? runView.now : undefined} />
        </div>
        <StepRules runView={runView} rulesOf={({ n }) => about.rules?.[n] ?? []} />
        <About about={about} isOfShortest={films.shortest !== null && film === films.whole} />
      </main>
      <Help dialog={help} keys={KEYS} />
    </>
  );
}

interface Films {
  readonly shortest: Film | null;
  readonly whole: Film | null;
}

function choicesOf({ shortest, whole }: Films): readonly Choice[] {
  const count = shortest === null ? 0 : withoutStarts(shortest.picture.moments).length;
  return [
    ...(shortest === null
      ? []
      : [{ name: `Shortest run: ${count} steps`, film: shortest, view: 'all' } as const]),
    ...(whole === null
      ? []
      : ([
          ...(whole.recorded.ended?.verdict === 'passed'
            ? []
            : [{ name: 'What led to it', film: whole, view: 'causes' } as const]),
          { name: 'Without heartbeats', film: whole, view: 'busy' },
          { name: `All ${whole.picture.moments.length} events`, film: whole, view: 'all' },
        ] as const)),
  ];
}

function failureOf({ picture: { moments }, recorded: { ended } }: Film): FailedMoment | null {
  const moment = moments.at(-1);
  if (moment === undefined || ended === null || ended.verdict === 'passed') return null;
  if (ended.verdict === 'no progress') return null;
  const since = ended.since === null ? null : (moments[ended.since - 1] ?? null);
  return { moment, since, text: ended.text };
}

function headingOf(verdict: string | undefined): string {
  return verdict === undefined ? 'A run' : capitalized(verdict);
}

function About({
  about: { story, specification, replay },
  isOfShortest,
}: {
  readonly about: AboutRun;
  /** True if the specification explains the shortest run, but the whole run is on the screen. */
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

function filmOf(lines: readonly TraceLine[] | null): Film | null {
  if (lines === null) return null;
  const recorded = recordedIn(lines);
  return { recorded, picture: pictureOf(recorded) };
}
