/** One event in words, with all fields of its message. */

import type { Message } from '../../../skeleton/contract/index.ts';
import { counted } from '../../base/text/words.ts';
import { eventWords } from '../../run/report/story.ts';
import { jsonText, messageName } from '../../run/report/words.ts';
import { isCrash, writeIn } from '../../run/report/writes.ts';
import { type Fold, foldRange, foldWords } from './folds.ts';
import { type FailedMoment, messageOf } from './picture.ts';
import type { RunView } from './run-view.ts';

/** The optional fields of messages. They are listed even if they are not set, because that can be the bug. */
const OPTIONAL: Partial<Record<Message['type'], readonly string[]>> = {
  AppendEntriesResponse: ['conflictIndex', 'conflictTerm'],
};

/** Describes the current event. If that is a closed fold (a hidden stretch of repeated events), describes the fold. */
export function Step({
  runView,
  failure = null,
}: {
  readonly runView: RunView;
  readonly failure?: FailedMoment | null;
}) {
  const moment = runView.current.value;
  if (moment === null) return <section class="step" />;
  const { fold } = runView;
  const { moments, opening } = runView.selection.value;
  const closed = fold !== undefined && runView.isClosed(fold) ? fold : null;
  const { text, details } = closed === null ? eventWords(moment.event) : foldSummary(closed);
  const message = closed === null ? messageOf(moment) : null;
  return (
    <section class="step">
      <div aria-live="polite">
        <h2>
          <small>
            {runView.place + 1} of {moments.length} ·{' '}
            {closed === null ? `event #${moment.event.n}` : `events ${foldRange(closed)}`}
          </small>{' '}
          {text}
        </h2>
        {details.map((line) => (
          <p key={line}>{line}</p>
        ))}
        {closed === null && moment.write !== null && isCrash(moment.event) && (
          <p>write {moment.write} was still in flight, and is lost</p>
        )}
        {moment === failure?.moment && failure.text !== '' && <p class="fault">✗ {failure.text}</p>}
        {moment === opening?.moment && <p class="fault">✗ {opening.text}</p>}
      </div>
      {fold !== undefined && (
        <button
          type="button"
          class="unfold"
          aria-keyshortcuts="U"
          onClick={() => runView.toggle(fold)}
        >
          {closed === null ? 'Fold' : 'Unfold'} {counted(fold.moments.length, 'event')}
        </button>
      )}
      {message !== null && writeIn(message) === null && <MessageFields message={message} />}
    </section>
  );
}

function foldSummary(fold: Fold): ReturnType<typeof eventWords> {
  const [steps, times] = foldWords(fold);
  return {
    text: `${steps} from before, ${times}`,
    details: ['They differ only in their servers, terms, indexes and commands.'],
  };
}

function MessageFields({ message }: { readonly message: Message }) {
  const { type, ...fields } = message;
  const unset = (OPTIONAL[type] ?? []).filter((name) => !(name in fields));
  return (
    <details class="message">
      <summary>All fields of the {messageName(message)}</summary>
      <dl>
        {Object.entries(fields).map(([name, value]) => (
          <div key={name}>
            <dt>{name}</dt>
            <dd>{jsonText(value)}</dd>
          </div>
        ))}
        {unset.map((name) => (
          <div key={name} class="unset">
            <dt>{name}</dt>
            <dd>not set</dd>
          </div>
        ))}
      </dl>
    </details>
  );
}
