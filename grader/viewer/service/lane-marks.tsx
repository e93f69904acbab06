/**
 * Draws the things that happen at one moment in the picture of a run of lab 3: a dot for each step, and an arrow for
 * the packet or the entries that it receives.
 */
import { type ServiceMoment, senderOf } from '../../service/report/moments.ts';
import { ArrowLine } from '../drawing/arrow-line.tsx';
import type { LanePartProps } from './lane-bars.tsx';
import { packetArrows } from './packet-arrows.ts';
import type { ServiceCursor } from './service-cursor.ts';
import { markY } from './service-layout.ts';

/** Steps up to this many pixels off screen are drawn, because their words may be partly visible. */
const MARGIN = 160;

export function PacketArrows({
  layout,
  from,
  to,
  current,
}: LanePartProps & { readonly current: ServiceMoment | undefined }) {
  return (
    <>
      {packetArrows(layout, from, to).map(({ moment, start, end, text, textAt }) => {
        const { event } = moment;
        const isLost = event.kind === 'lost';
        const isCurrent = moment === current || senderOf(event) === current?.event.n;
        return (
          <ArrowLine
            key={event.n}
            arrow={{ from: start, to: end, isLost, text, textAt }}
            kind={`packet ${arrowKind(moment)} ${isCurrent ? 'current' : ''}`}
          />
        );
      })}
    </>
  );
}

/** The CSS class for entries that a follower copies, or a packet that arrives again. Other packets have none. */
function arrowKind({ event, isDuplicate }: ServiceMoment): string {
  if (event.kind === 'log') return 'copy';
  return isDuplicate ? 'again' : '';
}

/**
 * Draws each visible step as a dot with its label. The failing step gets a cross, and the earlier step that it
 * contradicts gets a red ring. A change of the network is a vertical line.
 */
export function StepMarks({
  selection: { film },
  layout,
  from,
  to,
  cursor,
}: LanePartProps & { readonly cursor: ServiceCursor }) {
  const visible = layout.columns.filter(({ x }) => x > from - MARGIN && x < to + MARGIN);
  return (
    <>
      {visible.map(({ moment, x, texts }) => {
        const { event, node } = moment;
        const y = markY(layout, node);
        const isFault = moment === film.fault;
        const isContradicted =
          event.n === film.ended.since && film.ended.verdict === 'wrong' && !isFault;
        const labelTop = labelY(y, layout.divide, isFault);
        return (
          // biome-ignore lint/a11y/noStaticElementInteractions: the keys and buttons reach every step
          <g
            key={event.n}
            class={`event ${event.kind === 'world' ? 'network' : ''} ${event.kind === 'log' ? 'puppet' : ''} ${isFault ? 'fault' : ''}`}
            onClick={() => cursor.show(moment)}
          >
            <rect class="target" x={x - 15} width="30" height={layout.height} />
            {event.kind === 'world' && <line x1={x} x2={x} y1="20" y2={layout.height} />}
            {y !== undefined && moment === cursor.current.value && (
              <ellipse class="ring" cx={x} cy={y} rx={isFault ? 12 : 8} ry={isFault ? 12 : 8} />
            )}
            {y !== undefined && <circle cx={x} cy={y} r={isFault ? 9 : 4.5} />}
            {y !== undefined && isFault && (
              <path class="cross" d={`M${x - 4} ${y - 4}l8 8m0 -8l-8 8`} />
            )}
            {y !== undefined && isContradicted && (
              <ellipse class="tie" cx={x} cy={y} rx="10" ry="10" />
            )}
            {texts.map((text, at) => (
              <text
                key={text}
                class={event.kind === 'service' || event.kind === 'client' ? 'did' : 'cause'}
                x={x}
                y={labelTop + 13 * at}
                text-anchor="middle"
              >
                {text}
              </text>
            ))}
          </g>
        );
      })}
    </>
  );
}

/**
 * The baseline of the first line of a label, given the y position of its dot. The label of an event without a lane is
 * at the top. In a client's lane, it is closer to its dot, except for the large dot of the failing step.
 */
function labelY(dotY: number | undefined, divide: number, isFault: boolean): number {
  if (dotY === undefined) return 14;
  const isClient = dotY < divide;
  return dotY + (isClient && !isFault ? 17 : 24);
}
