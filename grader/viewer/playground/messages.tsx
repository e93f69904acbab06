/** The messages in flight. The reader decides what happens to each. */
import type { SentMessage } from '../../run/in-flight.ts';
import { keyOf } from '../../run/in-flight.ts';
import { nameOf } from '../../trace/server-name.ts';
import { arrowClass, arrowLabel } from '../drawing/labels.ts';
import type { Game } from './playground-state.ts';

/** The number of messages that are always visible. The newest come first, because they matter most for progress. */
const SHOWN = 12;

export function Messages({ game }: { readonly game: Game }) {
  const waiting = game.waiting.value.toReversed();
  const arrived = game.arrived.value.toReversed();
  return (
    <section class="messages" aria-label="Messages">
      <h2>In flight</h2>
      {waiting.length === 0 && <p>{nothingInFlight(game)}</p>}
      <List game={game} messages={waiting.slice(0, SHOWN)} />
      <More name="Older messages" game={game} messages={waiting.slice(SHOWN)} />
      <More name="Deliver a message again" game={game} messages={arrived} />
    </section>
  );
}

function nothingInFlight(game: Game): string {
  const isLoading = game.runView.selection.value.moments.length === 0;
  return isLoading
    ? 'Your Raft is loading.'
    : 'No message is on its way. Let time run, or choose what a server does.';
}

interface ListProps {
  readonly game: Game;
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

function List({ game, messages }: ListProps) {
  return (
    <ul>
      {messages.map((sent) => (
        <li key={keyOf(sent.origin)} class={arrowClass(sent.message)}>
          <Deliver game={game} sent={sent} />
          {game.waiting.value.includes(sent) && <Hold game={game} sent={sent} />}
          <button
            type="button"
            aria-label={`Lose: ${nameOfMessage(sent)}`}
            title="Lose"
            onClick={() => game.take({ does: 'lose', message: sent.origin })}
          >
            ×
          </button>
        </li>
      ))}
    </ul>
  );
}

function Deliver({ game, sent }: { readonly game: Game; readonly sent: SentMessage }) {
  return (
    <button type="button" onClick={() => game.take({ does: 'deliver', message: sent.origin })}>
      {nameOfMessage(sent)}
    </button>
  );
}

/** Holds a message back while time runs. */
function Hold({ game, sent }: { readonly game: Game; readonly sent: SentMessage }) {
  const key = keyOf(sent.origin);
  return (
    <button
      type="button"
      aria-label={`Hold: ${nameOfMessage(sent)}`}
      aria-pressed={game.held.value.has(key)}
      onClick={() => game.toggleHold(key)}
    >
      Hold
    </button>
  );
}

function nameOfMessage({ message }: SentMessage): string {
  return `${nameOf(message.from)} → ${nameOf(message.to)} ${arrowLabel(message)}`;
}
