/** The current step in words, with its whole input and the whole state after it. */
import { shortened } from '../../base/text/shortened.ts';
import { wordsOf } from '../../service/report/moment-words.ts';
import type { ServiceCursor } from './service-cursor.ts';

/** The maximum number of changes that are listed, and of the characters of a state. */
const CHANGES_MAX = 12;
const JSON_MAX = 20_000;
/** A value up to this length stays on one line. */
const LINE_MAX = 64;

interface ServiceStepProps {
  readonly cursor: ServiceCursor;
  /** The sentences that the header has already. */
  readonly lead: readonly string[] | undefined;
}

export function ServiceStepText({ cursor, lead }: ServiceStepProps) {
  const moment = cursor.current.value;
  if (moment === undefined) return <section class="step" />;
  const { film, moments } = cursor.selection.value;
  const { event } = moment;
  const { head, received, changes, effects, timer } = wordsOf(moment);
  const lines = [
    ...(received === null ? [] : [received]),
    ...changes.slice(0, CHANGES_MAX),
    ...(changes.length > CHANGES_MAX ? ['…'] : []),
    ...effects,
    ...(timer === null ? [] : [timer]),
  ];
  /** The explanation of a stall, without the sentences that the header has already. */
  const stall = film.stall?.sentences.filter((one) => !lead?.includes(one)).join(' ');
  const isStep = event.kind === 'service' || event.kind === 'client';
  return (
    <section class="step service-step">
      <div aria-live="polite">
        <h2>
          <small>
            {cursor.place + 1} of {moments.length} · event #{event.n}
          </small>{' '}
          {head}
        </h2>
        {lines.map((line, at) => (
          <p key={at}>{line}</p>
        ))}
        {moment === film.fault && <p class="fault">✗ {stall || 'The run fails here.'}</p>}
      </div>
      {'input' in event && <WholeValue name="The whole input" value={event.input} />}
      {isStep && <WholeValue name="All effects" value={event.effects} />}
      {isStep && (
        <WholeValue name={`The state of ${event.node} after this step`} value={event.state} />
      )}
    </section>
  );
}

function WholeValue({ name, value }: { readonly name: string; readonly value: unknown }) {
  return (
    <details class="message">
      <summary>{name}</summary>
      <pre>{shortened(indented(value, ''), JSON_MAX)}</pre>
    </details>
  );
}

/** JSON in which short parts stay on one line. */
function indented(value: unknown, indent: string): string {
  const line = JSON.stringify(value) ?? 'null';
  if (typeof value !== 'object' || value === null || line.length <= LINE_MAX) return line;
  const isList = Array.isArray(value);
  const items = Object.entries(value).map(([name, item]) => {
    const label = isList ? '' : `${JSON.stringify(name)}: `;
    return `${indent}  ${label}${indented(item, `${indent}  `)}`;
  });
  return `${isList ? '[' : '{'}\n${items.join(',\n')}\n${indent}${isList ? ']' : '}'}`;
}
