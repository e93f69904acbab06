/** Places the lanes and the events of a run of lab 3. Each event gets as much room as its words need. */
import type { ServiceMoment } from '../../service/report/moments.ts';
import { countWhile } from '../drawing/picture.ts';
import { barText, markTexts, remarkOn } from './marks.ts';
import { endOf, type ServiceSelection } from './service-film.ts';

/** Distances in pixels. */
const SPACE = { edge: 44, column: 30, letter: 7, top: 22, client: 64, server: 80 } as const;
/** The height of a call's bar. Its steps are marked on its lower edge. */
export const BAR_HEIGHT = 24;
/** A short run is stretched by at most this factor. */
const STRETCH_MAX = 2.2;
/** If a run has more clients, those involved in the failure move next to the servers, so that they fit one screen. */
const CLIENTS_IN_VIEW = 3;

export interface ServiceColumn {
  readonly moment: ServiceMoment;
  readonly x: number;
  readonly texts: readonly string[];
}

export interface ServiceLayout {
  readonly columns: readonly ServiceColumn[];
  /** The middle of each lane by the name of its node, the clients first. */
  readonly lanes: ReadonlyMap<string, number>;
  /** The line between the clients and the servers. */
  readonly divide: number;
  readonly width: number;
  readonly height: number;
}

export function textWidth(text: string): number {
  return text.length * SPACE.letter;
}

/** The narrowest layout. */
export function serviceLayoutOf(selection: ServiceSelection): ServiceLayout {
  const { film, calls } = selection;
  const { compare } = new Intl.Collator('en', { numeric: true });
  const actors = [
    ...calls.map(({ client }) => client),
    ...selection.moments.flatMap(({ node }) => node ?? []),
  ];
  const clients = [...new Set(actors)].filter((node) => !film.servers.includes(node)).sort(compare);
  if (clients.length > CLIENTS_IN_VIEW) {
    const { call, explanation } = film.failed ?? {};
    // The sort puts these three last, in this order. All others have the index -1, and keep their order.
    const blamed = [explanation?.cause?.call.client, film.fault?.node, call?.client];
    clients.sort((one, other) => blamed.indexOf(one) - blamed.indexOf(other));
  }
  const divide = SPACE.top + clients.length * SPACE.client + 14;
  const lanes = new Map([
    ...clients.map((client, at) => [client, SPACE.top + (at + 0.55) * SPACE.client] as const),
    ...film.servers.map((server, at) => [server, divide + (at + 0.55) * SPACE.server] as const),
  ]);
  const { columns, right } = columnsOf(selection);
  const height = divide + film.servers.length * SPACE.server + 8;
  return { columns, lanes, divide, width: right + SPACE.edge, height };
}

/**
 * Places the events from left to right. Each moves right until its label clears the previous label in its lane, and
 * until the box of a call that it ends is wide enough for its text. `right` is the right edge of everything.
 */
function columnsOf({ film, moments, calls }: ServiceSelection): {
  readonly columns: readonly ServiceColumn[];
  readonly right: number;
} {
  const starts = new Map(calls.map((call) => [call.calledAt, call]));
  /** For each lane, the right edge of its last label. */
  const taken = new Map<string | null, number>();
  /** For each event that ends a call, the least x at which the call's text fits. Open calls have the key infinity. */
  const barEnds = new Map<number, number>();
  let x = SPACE.edge - SPACE.column;
  const columns = moments.map((moment): ServiceColumn => {
    const { node, event } = moment;
    const texts = markTexts(moment);
    const half = Math.max(0, ...texts.map(textWidth)) / 2 + 4;
    const afterLabel = (taken.get(node) ?? 0) + half;
    const afterBar = barEnds.get(event.n) ?? 0;
    x = Math.max(x + SPACE.column, afterLabel, afterBar);
    taken.set(node, x + half);
    const call = starts.get(event.n);
    if (call !== undefined) {
      const words = [barText(call), remarkOn(call, film)?.text ?? ''];
      const end = x + Math.max(...words.map(textWidth)) + 32;
      barEnds.set(endOf(call), Math.max(end, barEnds.get(endOf(call)) ?? 0));
    }
    return { moment, x, texts };
  });
  return { columns, right: Math.max(x, ...taken.values(), barEnds.get(Infinity) ?? 0) };
}

/** Stretches a layout that is narrower than the screen. */
export function stretched(layout: ServiceLayout, room: number): ServiceLayout {
  const factor = Math.min(room / layout.width, STRETCH_MAX);
  if (factor <= 1) return layout;
  const columns = layout.columns.map((column) => ({ ...column, x: column.x * factor }));
  return { ...layout, columns, width: Math.floor(layout.width * factor) };
}

/** The position of event `n`. An event that is not shown lies just before the next one that is. */
export function positionOf({ columns, width }: ServiceLayout, n: number): number {
  const next = columns[countWhile(columns, ({ moment }) => moment.event.n < n)];
  if (next === undefined) return width - 8;
  return next.moment.event.n === n ? next.x : next.x - SPACE.column / 2;
}

/**
 * The y position of the dots in a client's or server's lane; `undefined` if it has no lane. A client's dots are on the
 * lower edge of its calls.
 */
export function markY({ lanes, divide }: ServiceLayout, node: string | null): number | undefined {
  const y = lanes.get(node ?? '');
  return y !== undefined && y < divide ? y + BAR_HEIGHT / 2 : y;
}
