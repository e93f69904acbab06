/** The things that happen at one moment: steps, and the packets and entries that they receive. */
import { packetOf, type ServiceMoment, senderOf } from '../../service/report/moments.ts';
import { BAR_HEIGHT, type LanePartProps } from './lane-bars.tsx';
import { packetLabel } from './marks.ts';
import type { ServiceCursor } from './service-cursor.ts';
import { positionOf, type ServiceLayout } from './service-layout.ts';

/** Steps up to this many pixels off screen are drawn, because their words may be partly visible. */
const MARGIN = 160;
/** The distance in pixels between a lane and the labels of the packets that leave it. */
const LABEL_AT = 36;

/** The height of the marks in a lane; `undefined` if the node has none. */
function heightOf({ lanes, divide }: ServiceLayout, node: string | null): number | undefined {
  const y = lanes.get(node ?? '');
  return y !== undefined && y < divide ? y + BAR_HEIGHT / 2 : y;
}

/** The node from which a step gets a packet, or entries of the log. */
function sourceOf({ event }: ServiceMoment): string | undefined {
  if (event.kind !== 'log') return packetOf(event)?.from;
  return 'follower' in event.cause ? event.cause.leader : undefined;
}

export function PacketArrows({
  layout,
  from,
  to,
  current,
}: LanePartProps & { readonly current: ServiceMoment | undefined }) {
  return (
    <>
      {layout.columns.map(({ moment, x }) => {
        const { event, node, isDuplicate } = moment;
        if (x < from) return null;
        const sentAt = senderOf(event);
        const x1 = sentAt === undefined ? x - 14 : positionOf(layout, sentAt);
        const y1 = heightOf(layout, sourceOf(moment) ?? null);
        const y = heightOf(layout, packetOf(event)?.to ?? node);
        if (x1 > to || y1 === undefined || y === undefined) return null;
        const isLost = event.kind === 'lost';
        // An arrow ends beside the mark of its step, or on the way if its packet is lost.
        const share = 1 - 7 / Math.hypot(x - x1, y - y1);
        const x2 = isLost ? x : x1 + share * (x - x1);
        const y2 = y1 + (isLost ? 0.6 : share) * (y - y1);
        // The label lies in the free strip next to the sender's lane.
        const along = Math.min(0.7, LABEL_AT / Math.abs(y2 - y1));
        const isCurrent = moment === current || sentAt === current?.event.n;
        const kind = event.kind === 'log' ? 'copy' : isDuplicate ? 'again' : '';
        return (
          <g key={event.n} class={`arrow packet ${kind} ${isCurrent ? 'current' : ''}`}>
            <line x1={x1} y1={y1} x2={x2} y2={y2} marker-end={isLost ? undefined : 'url(#head)'} />
            {isLost && <path class="lost" d={`M${x2 - 5} ${y2 - 5}l10 10m0 -10l-10 10`} />}
            <text x={x1 + along * (x2 - x1)} y={y1 + along * (y2 - y1) + 4} text-anchor="middle">
              {packetLabel(moment)}
            </text>
          </g>
        );
      })}
    </>
  );
}

export function StepMarks({
  cut: { film },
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
        const y = heightOf(layout, node);
        const isFault = moment === film.fault;
        const below = y === undefined ? 14 : y + (y < layout.divide && !isFault ? 17 : 24);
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
            {y !== undefined && event.n === film.ended.since && !isFault && (
              <ellipse class="tie" cx={x} cy={y} rx="10" ry="10" />
            )}
            {texts.map((text, at) => (
              <text
                key={text}
                class={event.kind === 'service' || event.kind === 'client' ? 'did' : 'cause'}
                x={x}
                y={below + 13 * at}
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
