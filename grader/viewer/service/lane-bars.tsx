/**
 * Draws the things that last for a while in the picture of a run of lab 3: the calls of clients, the roles of servers,
 * and partitions. The picture has a lane for each client and each server.
 */
import type { Role } from '../../../skeleton/contract/index.ts';
import { BAND_HEIGHT } from '../drawing/bands.tsx';
import { termColour } from '../drawing/terms.ts';
import { barText, remarkOn } from './marks.ts';
import { endOf, type ServiceFilm, type ServiceSelection } from './service-film.ts';
import { BAR_HEIGHT, positionOf, type ServiceLayout, textWidth } from './service-layout.ts';

export interface LanePartProps {
  readonly selection: ServiceSelection;
  readonly layout: ServiceLayout;
  /** The visible part, in pixels. */
  readonly from: number;
  readonly to: number;
}

/** A stretch in which a server has one role and one term. `start` and `end` are numbers of events. */
export interface RoleSpan {
  readonly server: string;
  readonly role: Role | 'down';
  readonly term: number;
  readonly start: number;
  end: number;
}

/** Divides each server's run into stretches with one role and one term. */
export function roleSpansOf({ servers, moments }: ServiceFilm): readonly RoleSpan[] {
  const spans = servers.map(
    (server): RoleSpan => ({ server, role: 'follower', term: 0, start: 0, end: Infinity }),
  );
  for (const { event } of moments) {
    if (event.kind !== 'log' && event.kind !== 'crash') continue;
    const last = spans.findLast(({ server }) => server === event.node);
    if (last === undefined) continue;
    const role = event.kind === 'log' ? event.state.role : 'down';
    const term = event.kind === 'log' ? event.state.currentTerm : last.term;
    if (role === last.role && term === last.term) continue;
    last.end = event.n;
    spans.push({ server: event.node, role, term, start: event.n, end: Infinity });
  }
  return spans;
}

/** Draws a bar for each visible stretch. Its height shows the role, and its colour shows the term. */
export function RoleBands({
  layout,
  from,
  to,
  spans,
}: LanePartProps & { readonly spans: readonly RoleSpan[] }) {
  return (
    <>
      <line class="divide" x1={from} x2={to} y1={layout.divide} y2={layout.divide} />
      {spans.map(({ server, role, term, start, end }) => {
        const x = start === 0 ? 0 : positionOf(layout, start);
        const right = positionOf(layout, end);
        const isVisible = right > Math.max(x, from) && x < to;
        if (!isVisible) return null;
        const height = Math.min(BAND_HEIGHT[role], 18);
        const top = (layout.lanes.get(server) ?? 0) - height / 2;
        const text = role === 'down' ? role : `${role}, term ${term}`;
        const textAt = Math.max(x, from) + 8;
        return (
          <g key={`${server} ${start}`}>
            <rect
              class={`band ${role}`}
              x={x}
              y={top}
              width={right - x}
              height={height}
              rx="3"
              fill={role === 'down' ? 'url(#down)' : termColour(term)}
            />
            {textAt + textWidth(text) <= right && (
              <text class="band-text" x={textAt} y={top - 5}>
                {text}
              </text>
            )}
          </g>
        );
      })}
    </>
  );
}

/** Red dashes between neighbouring servers while a link between them is cut. */
export function CutLinks({ selection: { film }, layout }: LanePartProps) {
  const changes = film.moments.flatMap(({ event }) => (event.kind === 'world' ? [event] : []));
  const yOf = (server = ''): number => layout.lanes.get(server) ?? 0;
  const lines = changes.flatMap(({ n, cut }, at) =>
    film.servers.slice(1).flatMap((lower, place) => {
      const upper = film.servers[place];
      const isCut = cut.some((link) => link.every((node) => node === upper || node === lower));
      if (!isCut) return [];
      // The line runs midway between the two lanes, until the next change of the network.
      const end = positionOf(layout, changes[at + 1]?.n ?? Infinity);
      return `M${positionOf(layout, n)} ${(yOf(upper) + yOf(lower)) / 2 + 4}H${end}`;
    }),
  );
  return <path class="cut-links" d={lines.join('')} />;
}

/** Draws each visible call as a box in its client's lane, from its start to its return. */
export function CallBars({ selection, layout, from, to }: LanePartProps) {
  return (
    <>
      {selection.calls.map((call) => {
        const [x, right] = [positionOf(layout, call.calledAt), positionOf(layout, endOf(call))];
        if (right <= from || x >= to) return null;
        const top = (layout.lanes.get(call.client) ?? 0) - BAR_HEIGHT / 2;
        const [text, remark] = [barText(call), remarkOn(call, selection.film)];
        // The words stay on the screen as long as their bar has room for them.
        const xOf = (words: string): number =>
          Math.max(x + 10, Math.min(from + 10, right - textWidth(words) - 18));
        return (
          <g key={call.calledAt} class={`call ${remark?.kind ?? ''} ${call.answer ? '' : 'open'}`}>
            <rect x={x} y={top} width={right - x} height={BAR_HEIGHT} rx="5" />
            <text x={xOf(text)} y={top + 15}>
              {text}
            </text>
            {remark !== null && (
              <text class="remark" x={xOf(remark.text)} y={top - 6}>
                {remark.text}
              </text>
            )}
          </g>
        );
      })}
    </>
  );
}
