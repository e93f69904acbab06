/** Says what each node has sent to each other one at the end of a stalled run, for a Raft and for a service. */
import { withCommas } from '../../../base/text/with-commas.ts';
import type { Link } from '../../../trace/event.ts';
import { namesOf } from '../../../trace/server-name.ts';
import { type ItemBlock, type RunBlock, sentence } from '../blocks.ts';

/** The stretch at the end of a run that is counted. Two of the longest election timeouts fit into it. */
const STRETCH_MS = 2_000;

/** One message or packet. */
export interface Transmission {
  readonly at: number;
  readonly from: string;
  readonly to: string;
  /** Its kind, in the singular and the plural: `heartbeat` and `heartbeats`. */
  readonly kind: readonly [one: string, many: string];
}

export interface RunTraffic {
  /** The time of the last event. */
  readonly end: number;
  readonly nodes: readonly string[];
  readonly sent: readonly Transmission[];
  /** The links that are cut at the end. */
  readonly cut: readonly Link[];
  /** True if a reader expects messages on a link, as from a leader to its peer. Silence there is worth a word. */
  isExpected(from: string, to: string): boolean;
}

/** The messages on one link, by the plural of their kind. */
type KindCounts = ReadonlyMap<string, readonly Transmission[]>;

interface LinkTraffic {
  readonly to: string;
  readonly isCut: boolean;
  readonly kinds: KindCounts;
}

/** Sorts names as a reader expects them: s2 comes before s10. A run lists its servers in a random order. */
export function byName(one: string, other: string): number {
  return one.length - other.length || Number(one > other) - Number(one < other);
}

/** A heading, and a row for each sender: `s1 sent 20 heartbeats each to s2 and s3; nothing to s4 (link cut)`. */
export function trafficBlocks(traffic: RunTraffic): RunBlock[] {
  const { end, nodes, sent } = traffic;
  const recent = sent.filter(({ at }) => at >= end - STRETCH_MS);
  const bySender = Map.groupBy(recent, ({ from }) => from);
  // The nodes that should send come first, because a small screen cuts off the last rows.
  const rank = (from: string): number => Number(!nodes.some((to) => traffic.isExpected(from, to)));
  const senders = Map.groupBy(
    nodes.toSorted((one, other) => rank(one) - rank(other)),
    (from) => describeLinks(linksOf(from, bySender.get(from) ?? [], traffic)) || 'nothing',
  );
  const facts = [...senders].map(
    ([what, alike]) => `${namesOf(alike)} ${alike.length > 1 ? 'each sent' : 'sent'} ${what}`,
  );
  const stretch = end <= STRETCH_MS ? 'since the start' : `in the last ${STRETCH_MS / 1000} s`;
  return [
    sentence(`Messages ${stretch}:`),
    ...facts.map((text): ItemBlock => ({ kind: 'facts', text })),
  ];
}

/** The links of a sender that it has used, that it should use, or that are cut. */
function linksOf(
  from: string,
  own: readonly Transmission[],
  { nodes, cut, isExpected }: RunTraffic,
): readonly LinkTraffic[] {
  const byReceiver = Map.groupBy(own, ({ to }) => to);
  return [...new Set([...nodes, ...byReceiver.keys()])].flatMap((to) => {
    const isCut = cut.some((link) => link[0] === from && link[1] === to);
    const kinds = Map.groupBy(byReceiver.get(to) ?? [], ({ kind: [, many] }) => many);
    const isTelling = kinds.size > 0 || (to !== from && (isCut || isExpected(from, to)));
    return isTelling ? { to, isCut, kinds } : [];
  });
}

/** Receivers share a clause if they got the same kinds of message, and about as many. Those that got nothing come last. */
function describeLinks(links: readonly LinkTraffic[]): string {
  const totalOf = ({ kinds }: LinkTraffic): number => [...kinds.values()].flat().length;
  const most = Math.max(...links.map(totalOf));
  const keyOf = (link: LinkTraffic): string =>
    JSON.stringify([link.isCut, 2 * totalOf(link) >= most, ...[...link.kinds.keys()].sort()]);
  const ordered = links.toSorted((one, other) => Number(isSilent(one)) - Number(isSilent(other)));
  return [...Map.groupBy(ordered, keyOf).values()].map(describeAlike).join('; ');
}

function isSilent({ kinds }: LinkTraffic): boolean {
  return kinds.size === 0;
}

/** `19–20 heartbeats, 1 snapshot each to s2 and s3 (links cut)` */
function describeAlike(links: readonly LinkTraffic[]): string {
  const [first] = links;
  const amounts = [...(first?.kinds ?? [])].map(([many, [example]]) => {
    const counts = links.map(({ kinds }) => kinds.get(many)?.length ?? 0);
    const [least, most] = [Math.min(...counts), Math.max(...counts)];
    const range = least === most ? withCommas(most) : `${withCommas(least)}–${withCommas(most)}`;
    return `${range} ${most === 1 ? example?.kind[0] : many}`;
  });
  const each = links.length > 1 && amounts.length > 0 ? ' each' : '';
  const receivers = namesOf(links.map(({ to }) => to));
  const cut = links.length > 1 ? ' (links cut)' : ' (link cut)';
  return `${amounts.join(', ') || 'nothing'}${each} to ${receivers}${first?.isCut ? cut : ''}`;
}
