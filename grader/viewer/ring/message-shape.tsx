/** The look of a message. Requests are filled, replies are hollow, and entries look as they do in a log. */
import type { LogEntry } from '../../../skeleton/contract/index.ts';
import { shortened } from '../../base/text/shortened.ts';
import { isAdminRequest } from '../../trace/administrator.ts';
import { arrowLabel } from '../drawing/labels.ts';
import { termColour } from '../drawing/terms.ts';
import type { RingDetail } from './details.ts';
import { isReply, type Journey } from './journeys.ts';
import { entryText } from './texts.ts';

/** Draws a heartbeat or its reply (`isIdle`) as a dot, entries as cards, and any other message as a label. */
export function MessageShape({
  journey: { message, isIdle },
  shows,
  isStill,
}: {
  readonly journey: Journey;
  readonly shows: readonly RingDetail[];
  /** True while a story's scene is frozen. Heartbeats are then drawn with a label too. */
  readonly isStill: boolean;
}) {
  const look = isReply(message) ? 'ring-reply' : 'ring-request';
  if (isIdle && !isStill) return <circle class={look} r={isReply(message) ? 4 : 5.5} />;
  if (message.type === 'AppendEntriesRequest' && !isIdle) {
    return <Entries entries={message.entries} hasTerms={shows.includes('terms')} />;
  }
  if (isAdminRequest(message)) return <Pill look={look} text={arrowLabel(message)} />;
  // Only the replies to AppendEntries and InstallSnapshot have a `matchIndex`, and only the former can fail.
  const isRejection = 'success' in message && !message.success;
  const isAck = 'matchIndex' in message && !isRejection;
  return <Pill look={look} text={isAck ? 'ok' : shortened(arrowLabel(message), 12)} />;
}

/** A short text in a rounded box. `look` is its CSS class. */
export function Pill({ look, text }: { readonly look: string; readonly text: string }) {
  const width = widthOf(text);
  return (
    <g class={look}>
      <rect x={-width / 2} y={-9.5} width={width} height={19} rx={9.5} />
      <text>{text}</text>
    </g>
  );
}

/** A stack of cards, with the newest entry on top. */
function Entries({
  entries,
  hasTerms,
}: {
  readonly entries: readonly LogEntry[];
  readonly hasTerms: boolean;
}) {
  const cards = entries.slice(-3);
  const top = entries.at(-1);
  const text = top === undefined ? '' : shortened(entryText(top), 8);
  const width = widthOf(text);
  return (
    <g class="ring-entries">
      {cards.map(({ term }, place) => {
        const depth = (cards.length - 1 - place) * 3.5;
        const fill = hasTerms ? termColour(term) : 'var(--timer)';
        return (
          <rect
            key={depth}
            x={-width / 2 - depth}
            y={-11 - depth}
            width={width}
            height={22}
            rx={5}
            style={{ fill }}
          />
        );
      })}
      <text>{text}</text>
    </g>
  );
}

function widthOf(text: string): number {
  return Math.max(22, 12 + 6.6 * text.length);
}
