/**
 * Draws the messages between the servers of the ring. `traffic.ts` decides which messages are drawn, and where.
 *
 * A `Journey` is a message with the events that send and receive it. A `Transit` adds its route in the drawing. At the
 * end of a story's scene, the picture is frozen (`isStill`): the scene's messages stay on the screen, each with a
 * trail.
 */
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { prefersStill } from '../drawing/frames.ts';
import { arrowClass } from '../drawing/labels.ts';
import type { RingContext } from './context.ts';
import { TRAVEL } from './frame.ts';
import { isReply, type Journey } from './journeys.ts';
import { menuOwner } from './menu-content.ts';
import { MessageShape } from './message-shape.tsx';
import { along, moveTo, type RingRoute } from './seating.ts';
import { messageTitle } from './texts.ts';
import { lossOf, progressOf, routeOf, samplesOf, type Transit, transitsOf } from './traffic.ts';

/** Draws all messages on their way, the newest on top. */
export function MessagesInFlight({ context }: { readonly context: RingContext }) {
  const transits = transitsOf(context.frame, context.timetable, context.script).toReversed();
  return (
    <g>
      {transits.map(
        (transit) =>
          transit.isStill && (
            <Trail key={transit.journey.key} transit={transit} context={context} />
          ),
      )}
      {transits.map((transit) => (
        <MessageInFlight
          key={`${transit.journey.key} ${transit.isStill}`}
          transit={transit}
          context={context}
        />
      ))}
    </g>
  );
}

/** Draws the trail of a message while the scene is frozen. If the message has arrived, the trail is a whole arrow. */
function Trail({ transit, context }: { readonly transit: Transit; readonly context: RingContext }) {
  const { journey, route } = transit;
  const hasArrived = journey.end?.kind === 'step';
  const part = hasArrived ? 1 : progressOf(transit, context.frame, undefined).part;
  const arrowhead = hasArrived ? 'm-7-4 7 4-7 4' : '';
  const length = Math.hypot(route.to.x - route.from.x, route.to.y - route.from.y) * part;
  return (
    <path
      class={`ring-route ${colourOf(journey)}`}
      d={`M0 0H${length}${arrowhead}`}
      transform={`translate(${route.from.x} ${route.from.y}) rotate(${degreesOf(route)})`}
    />
  );
}

function degreesOf({ from, to }: RingRoute): number {
  return (Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI;
}

/** Draws one message at its current position. A click on it opens its menu. */
function MessageInFlight({
  transit,
  context,
}: {
  readonly transit: Transit;
  readonly context: RingContext;
}) {
  const { frame, now } = context;
  const { journey, route, expected, isStill = false } = transit;
  const { part, isLost } = progressOf(transit, frame, now?.value);
  // True if CSS animates the message's departure from its sender. The first render decides this. Otherwise a message
  // that appeared while the clock ran would depart again when the clock stops.
  const setsOut = useRef(frame.motion === 'steps' && !isStill).current;
  const [menuAttributes, shape] = useMemo(() => {
    const body = (
      <Body key="body" journey={journey} route={route} context={context} isStill={isStill}>
        {expected?.isHeld && <text y={-19}>held</text>}
      </Body>
    );
    return [menuOwner({ kind: 'message', journey }, context), body] as const;
  }, [transit]);
  // For a user who prefers reduced motion, a message does not follow the clock, but waits near its sender.
  const isParked = frame.motion === 'clock' && prefersStill() && !isStill;
  const parkedPart = Math.min(0.3, transit.lostAfter ?? 1);
  const spot = along(route, isParked ? parkedPart : part);
  return (
    <g
      class={`ring-message ${colourOf(journey)}${isLost ? ' is-lost' : ''}${setsOut ? ' sets-out' : ''}`}
      data-still={isStill || undefined}
      style={{ transform: moveTo(spot), '--from': moveTo(route.from) }}
      {...menuAttributes}
    >
      <title>{messageTitle(journey, context.shows)}</title>
      {shape}
    </g>
  );
}

/** The shape of a message, with a tail that shows its direction, and a cross that CSS reveals if it is lost. */
function Body({
  journey,
  route,
  context,
  isStill = false,
  children,
}: {
  readonly journey: Journey;
  readonly route: RingRoute;
  readonly context: RingContext;
  readonly isStill?: boolean;
  readonly children?: ComponentChildren;
}) {
  return (
    <g class="ring-load">
      <circle class="ring-halo" r={19} />
      <g class="ring-body">
        <path
          class="ring-tail"
          d={journey.isIdle ? 'M0-4-22 0 0 4Z' : 'M0-7-38 0 0 7Z'}
          transform={`rotate(${degreesOf(route)})`}
        />
        <MessageShape journey={journey} shows={context.shows} isStill={isStill} />
      </g>
      <path class="ring-cross" d="M-6-6 6 6M6-6-6 6" />
      {children}
    </g>
  );
}

/**
 * Draws the messages of real servers, which are too fast to watch. About once a second, it takes a sample of the newest
 * messages and replays it slowly: first the requests, then the replies.
 */
export function MessageSamples({ context }: { readonly context: RingContext }) {
  const [samples, setSamples] = useState<readonly Journey[]>([]);
  const newest = useRef(context.frame);
  newest.current = context.frame;
  useLayoutEffect(() => {
    let since = newest.current.n;
    let timer: ReturnType<typeof setTimeout>;
    const sample = (): void => {
      const found = samplesOf(newest.current, since);
      since = newest.current.n;
      // If both lists are empty, keeping the old one saves a render.
      setSamples((old) => (old.length + found.length === 0 ? old : found));
      // Waits until the requests and then the replies have flown. If there were none, it looks again soon.
      timer = setTimeout(sample, found.length === 0 ? TRAVEL / 2 : 2.5 * TRAVEL);
    };
    sample();
    return () => clearTimeout(timer);
  }, []);
  return (
    <g>
      {samples.map((journey) => {
        const route = routeOf(journey, context.frame);
        if (route === null) return null;
        const to = along(route, lossOf(journey, route, context.frame) ?? 1);
        return (
          <g
            key={journey.key}
            class={`ring-flyer ${colourOf(journey)}${isReply(journey.message) ? ' is-late' : ''}`}
            style={{ '--from': moveTo(route.from), '--to': moveTo(to) }}
          >
            <Body journey={journey} route={route} context={context} />
          </g>
        );
      })}
    </g>
  );
}

/** The CSS class for a message's colour. Unlike in the lanes, heartbeats have the colour of entries. */
function colourOf({ message, isIdle }: Journey): string {
  if (isIdle) return 'entries';
  const colour = arrowClass(message);
  return colour === 'idle' ? 'yes' : colour;
}
