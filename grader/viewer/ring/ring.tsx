/** The drawing of the ring: the network at the back, then the servers, then everything that moves. */
import { ClientBox } from './client.tsx';
import { groupsOf, isCut } from './cluster-at.ts';
import type { RingContext } from './context.ts';
import type { RingFrame } from './frame.ts';
import { MessageSamples, MessagesInFlight } from './messages.tsx';
import { RING_RADIUS } from './seating.ts';
import { ServerDisc } from './server-disc.tsx';
import { useSize } from './size.ts';

/**
 * A label has this size on the screen, in pixels, however much the drawing is scaled. But it never exceeds `LABEL_MAX`
 * units of the drawing, because labels would collide.
 */
const [LABEL_PIXELS, LABEL_MAX] = [11.2, 24];

export function Ring({ context }: { readonly context: RingContext }) {
  const { frame, shows } = context;
  const { box, scale } = frame.seating;
  const [svg, width, height] = useSize<SVGSVGElement>();
  const [, , boxWidth, boxHeight] = box;
  const unitsPerPixel = Math.max(boxWidth / width, boxHeight / height);
  const label = Math.min(LABEL_MAX, LABEL_PIXELS * unitsPerPixel);
  return (
    // biome-ignore lint/a11y/useSemanticElements: a drawing cannot be a fieldset
    <svg
      ref={svg}
      class="ring-drawing"
      viewBox={box.join(' ')}
      style={{ '--scale': scale, '--label': label }}
      role="group"
      aria-label="The cluster"
    >
      <Network frame={frame} />
      {frame.cluster.servers.map((one) => (
        <ServerDisc key={one.server} one={one} context={context} />
      ))}
      {shows.includes('client') && <ClientBox context={context} />}
      {frame.motion === 'samples' ? (
        <MessageSamples context={context} />
      ) : (
        <MessagesInFlight context={context} />
      )}
    </svg>
  );
}

/**
 * Draws the circle, and the network's faults. In a partition, a curved line (a fence) separates each group of servers
 * from the largest one. A cut link within a group is a dashed line.
 */
function Network({ frame: { cluster, seating } }: { readonly frame: RingFrame }) {
  const { cut } = cluster;
  const groups = groupsOf(cluster);
  const pairs = groups.flatMap((group) =>
    group.flatMap((one, place) => group.slice(place + 1).map((other) => [one, other] as const)),
  );
  const broken = pairs
    .filter(([one, other]) => isCut(cut, one, other) || isCut(cut, other, one))
    .map((pair) => pair.map((server) => seating.seats.get(server)))
    .map(([from, to]) => `M${from?.x} ${from?.y}L${to?.x} ${to?.y}`)
    .join('');
  const fences = seating.fences
    .map(([start, end]) => `M${start.x} ${start.y}Q0 0 ${end.x} ${end.y}`)
    .join('');
  return (
    <>
      {cluster.servers.length > 1 && <circle class="ring-track" r={RING_RADIUS} />}
      <path class="ring-broken" d={broken} />
      {fences !== '' && (
        // biome-ignore lint/a11y/noInteractiveElementToNoninteractiveRole: a group of shapes is not interactive
        <g
          key={fences}
          class="ring-fence"
          role="img"
          aria-label={`Partition: ${groups.map((group) => group.join(', ')).join(' | ')}`}
        >
          <path d={fences} />
          <path d={fences} />
        </g>
      )}
    </>
  );
}
