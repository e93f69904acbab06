/**
 * Draws the bands in the picture of a whole run. A band is a horizontal bar in a server's lane, and lasts as long as
 * the server keeps one role and one term. Its height shows the role, and its colour shows the term.
 */
import { type Layout, type Row, spaceFor, xOf } from './layout.ts';
import type { Band } from './picture.ts';
import { termColour } from './terms.ts';

export const BAND_HEIGHT: Readonly<Record<Band['role'], number>> = {
  down: 12,
  learner: 6,
  follower: 10,
  candidate: 18,
  leader: 26,
};

export interface BandsProps {
  readonly row: Row;
  readonly layout: Layout;
  readonly part: DrawnPart;
}

/** The part of the picture that is drawn, in pixels. It is a little wider than the screen. */
export interface DrawnPart {
  readonly from: number;
  readonly to: number;
  /** The left edge of the screen. */
  readonly screen: number;
}

/** The bands that are at least partly visible, with their positions. */
function visibleBands({ row: { lane }, layout, part: { from, to } }: BandsProps) {
  return lane.bands.flatMap((band, at) => {
    const x = at === 0 ? 0 : xOf(layout, band.from);
    const end = xOf(layout, lane.bands[at + 1]?.from ?? Number.POSITIVE_INFINITY);
    const isOffScreen = end <= from || x >= to;
    const isEmpty = end <= x;
    return isOffScreen || isEmpty ? [] : [{ ...band, x, end }];
  });
}

/** Draws the bands of one server. A server that the scenario plays (a puppet) gets a plain line. */
export function Bands(props: BandsProps) {
  const { row, layout } = props;
  const { lane, y } = row;
  return (
    <>
      {lane.isPuppet && <line class="puppet-line" x1="0" x2={layout.width} y1={y} y2={y} />}
      {visibleBands(props).map(({ from, role, term, x, end }) => (
        <rect
          key={from}
          class={`band ${role}`}
          x={x}
          y={y - BAND_HEIGHT[role] / 2}
          width={end - x}
          height={BAND_HEIGHT[role]}
          rx="3"
          fill={role === 'down' ? 'url(#down)' : termColour(term)}
        />
      ))}
      <TimerGaps {...props} />
    </>
  );
}

/** The band labels. They are drawn after the arrows, so that no arrow covers them. */
export function BandTexts(props: BandsProps) {
  const { row, part } = props;
  if (!row.isBusy) return null;
  return (
    <>
      {visibleBands(props).map(({ from, role, term, x, end }) => {
        const text = role === 'down' ? 'down' : `${role}, term ${term}`;
        // The label stays at the left edge of the screen while its band scrolls past.
        const start = Math.max(x, part.screen) + 8;
        const textWidth = text.length * 6 + 4;
        if (end - start < textWidth) return null;
        return (
          <text key={from} class="band-text" x={start} y={row.y - BAND_HEIGHT[role] / 2 - 5}>
            {text}
          </text>
        );
      })}
    </>
  );
}

/** Underlines the stretches in which a server has no timer, and so never acts on its own. Adds a label if it fits. */
function TimerGaps({ row: { lane, y, isBusy }, layout, part: { from, to } }: BandsProps) {
  return (
    <>
      {lane.gaps.map((gap) => {
        const [x, end] = [xOf(layout, gap.from), xOf(layout, gap.to)];
        const isTooShort = end - x < 4;
        const isOffScreen = end <= from || x >= to;
        if (isTooShort || isOffScreen) return null;
        const band = lane.bands.findLast((one) => one.from <= gap.from);
        const under = y + BAND_HEIGHT[band?.role ?? 'follower'] / 2 + 4;
        const text = `no timer since #${gap.from}`;
        const right = isBusy ? spaceFor(text, lane.server, gap, layout) : null;
        return (
          <g key={gap.from} class="no-timer">
            <line x1={x} x2={end} y1={under} y2={under} />
            {right !== null && (
              <text x={right} y={under + 12} text-anchor="end">
                {text}
              </text>
            )}
          </g>
        );
      })}
    </>
  );
}
