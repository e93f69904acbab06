/**
 * The whole run in a strip: one line for each server, with its terms as colours and leaders as thick bars. A line is
 * underlined in red while its server has no timer.
 */
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { Band, Picture } from './picture.ts';
import type { RunView } from './run-view.ts';
import { termColour } from './terms.ts';

/** The height of a server's line, in pixels. */
const LINE = 9;
const THICKNESS: Readonly<Record<Band['role'], number>> = {
  down: 0,
  learner: 2,
  follower: 2,
  candidate: 4,
  leader: 7,
};

/** A click moves to the event at that time. */
export function Overview({ runView }: { readonly runView: RunView }) {
  const canvas = useRef<HTMLCanvasElement>(null);
  const { picture, moments } = runView.selection.value;
  const room = runView.room.value;
  const eventCount = picture.moments.length;
  useLayoutEffect(() => {
    if (canvas.current !== null) draw(canvas.current, picture);
  }, [picture, room]);
  const { current } = runView;
  const cursorPercent = ((current.value?.event.n ?? eventCount) / eventCount) * 100;
  return (
    <div class="overview" aria-hidden="true">
      <canvas
        ref={canvas}
        style={{ height: `${picture.lanes.length * LINE}px` }}
        onClick={({ offsetX, currentTarget }) => {
          const n = (offsetX / currentTarget.clientWidth) * eventCount;
          runView.show(moments.find(({ event }) => event.n >= n) ?? moments.at(-1));
        }}
      />
      <i style={{ left: `${cursorPercent}%` }} />
    </div>
  );
}

function draw(canvas: HTMLCanvasElement, { lanes, moments }: Picture): void {
  const context = canvas.getContext('2d');
  if (context === null) return;
  const { clientWidth: width, clientHeight: height } = canvas;
  canvas.width = width * devicePixelRatio;
  canvas.height = height * devicePixelRatio;
  context.scale(devicePixelRatio, devicePixelRatio);
  const xOf = (n: number): number => (n / moments.length) * width;
  for (const [line, { bands, gaps }] of lanes.entries()) {
    for (const [at, { from, role, term }] of bands.entries()) {
      const x = xOf(from);
      const end = xOf(bands[at + 1]?.from ?? moments.length);
      const thickness = THICKNESS[role];
      context.fillStyle = resolved(canvas, termColour(term));
      context.fillRect(x, line * LINE + (LINE - thickness) / 2, Math.max(end - x, 1), thickness);
    }
    context.fillStyle = resolved(canvas, 'var(--fault)');
    for (const { from, to } of gaps) {
      const x = xOf(from);
      context.fillRect(x, (line + 1) * LINE - 1, xOf(Math.min(to, moments.length)) - x, 1);
    }
  }
}

/** Resolves variables and `light-dark`, which a canvas does not understand. */
function resolved(canvas: HTMLCanvasElement, colour: string): string {
  canvas.style.color = colour;
  return getComputedStyle(canvas).color;
}
