/** The messages in flight. The user decides what happens to each. */

import type { SentMessage } from '../../run/in-flight.ts';
import { keyOf } from '../../run/in-flight.ts';
import { arrowClass } from '../drawing/labels.ts';
import { messageTitle } from '../ring/texts.ts';
import { pastEventOf } from './play-actions.ts';
import type { PlaygroundState } from './playground-state.ts';

/** The number of messages that are always visible. The newest come first, because they matter most for progress. */
const SHOWN = 12;

export function Messages({ playground }: { readonly playground: PlaygroundState }) {
  if (pastEventOf(playground) !== null) {
    return (
      <section class="messages" aria-label="Messages">
        <h2>In flight</h2>
        <p>You are looking at the past. To choose a message, click “Continue from here”.</p>
      </section>
    );
  }
  const waiting = playground.waiting.value.toReversed();
  const arrived = playground.arrived.value.toReversed();
  return (
    <section class="messages" aria-label="Messages">
      <h2>In flight</h2>
      {waiting.length === 0 && <p>{nothingInFlight(playground)}</p>}
      <List playground={playground} messages={waiting.slice(0, SHOWN)} />
      <More name="Older messages" playground={playground} messages={waiting.slice(SHOWN)} />
      <More name="Deliver a message again" playground={playground} messages={arrived} />
    </section>
  );
}

function nothingInFlight(playground: PlaygroundState): string {
  const isLoading = playground.runView.selection.value.moments.length === 0;
  return isLoading
    ? 'Your Raft is loading.'
    : 'No message is on its way. Let time run, or choose what a server does.';
}

interface ListProps {
  readonly playground: PlaygroundState;
  readonly messages: readonly SentMessage[];
}

function More({ name, ...list }: ListProps & { readonly name: string }) {
  const { length } = list.messages;
  if (length === 0) return null;
  return (
    <details>
      <summary>
        {name} ({length})
      </summary>
      <List {...list} />
    </details>
  );
}

function List({ playground, messages }: ListProps) {
  return (
    <ul>
      {messages.map((sent) => (
        <li key={keyOf(sent.origin)} class={arrowClass(sent.message)}>
          <Deliver playground={playground} sent={sent} />
          {playground.waiting.value.some((one) => one === sent) && (
            <Hold playground={playground} sent={sent} />
          )}
          <button
            type="button"
            aria-label={`Lose: ${messageTitle(sent)}`}
            title="Lose"
            onClick={() => playground.take({ does: 'lose', message: sent.origin })}
          >
            ×
          </button>
        </li>
      ))}
    </ul>
  );
}

function Deliver({
  playground,
  sent,
}: {
  readonly playground: PlaygroundState;
  readonly sent: SentMessage;
}) {
  // Old messages often differ only in their terms.
  const showsTerm = playground.arrived.value.includes(sent) && sent.message.type !== 'Custom';
  return (
    <button
      type="button"
      onClick={() => playground.take({ does: 'deliver', message: sent.origin })}
    >
      {messageTitle(sent)}
      {showsTerm && ` (term ${sent.message.term})`}
    </button>
  );
}

/** Holds a message back while time runs. */
function Hold({
  playground,
  sent,
}: {
  readonly playground: PlaygroundState;
  readonly sent: SentMessage;
}) {
  const key = keyOf(sent.origin);
  return (
    <button
      type="button"
      aria-label={`Hold: ${messageTitle(sent)}`}
      aria-pressed={playground.held.value.has(key)}
      onClick={() => playground.toggleHold(key)}
    >
      Hold
    </button>
  );
}
