/** The messages between the servers of the ring. */
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { prefersStill } from '../drawing/frames.ts';
import { arrowClass } from '../drawing/labels.ts';
import { TRAVEL } from './frame.ts';
import { isReply, type Journey } from './journeys.ts';
import { menuOwner } from './menu-content.ts';
import { MessageShape } from './message-shape.tsx';
import { along, moveTo, type RingWay } from './seating.ts';
import type { RingStage } from './stage.ts';
import { messageTitle } from './texts.ts';
import { lossOf, progressOf, samplesOf, type Transit, transitsOf, wayOf } from './traffic.ts';

export function MessagesInFlight({ stage }: { readonly stage: RingStage }) {
  const transits = transitsOf(stage.frame, stage.timetable, stage.script).toReversed();
  return (
    <g>
      {transits.map(
        (transit) =>
          transit.isStill && <Route key={transit.journey.key} transit={transit} stage={stage} />,
      )}
      {transits.map((transit) => (
        <MessageInFlight
          key={`${transit.journey.key} ${transit.isStill}`}
          transit={transit}
          stage={stage}
        />
      ))}
    </g>
  );
}

/** The way that a message in a still has behind it. It is an arrow if the message has arrived. */
function Route({ transit, stage }: { readonly transit: Transit; readonly stage: RingStage }) {
  const { journey, way } = transit;
  const hasArrived = journey.end?.kind === 'step';
  const part = hasArrived ? 1 : progressOf(transit, stage.frame, undefined).part;
  const length = Math.hypot(way.to.x - way.from.x, way.to.y - way.from.y) * part;
  return (
    <path
      class={`ring-route ${colourOf(journey)}`}
      d={`M0 0H${length}${hasArrived ? 'm-7-4 7 4-7 4' : ''}`}
      transform={`translate(${way.from.x} ${way.from.y}) rotate(${degreesOf(way)})`}
    />
  );
}

function degreesOf({ from, to }: RingWay): number {
  return (Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI;
}

function MessageInFlight({
  transit,
  stage,
}: {
  readonly transit: Transit;
  readonly stage: RingStage;
}) {
  const { frame, now } = stage;
  const { journey, way, expected, isStill = false } = transit;
  const { part, isLost } = progressOf(transit, frame, now?.value);
  // A message that appeared while the clock ran must not set out again when the clock stops.
  const setsOut = useRef(frame.motion === 'steps' && !isStill).current;
  const [owner, shape] = useMemo(() => {
    const body = (
      <Body key="body" journey={journey} way={way} stage={stage} isStill={isStill}>
        {expected?.isHeld && <text y={-19}>held</text>}
      </Body>
    );
    return [menuOwner({ kind: 'message', journey }, stage), body] as const;
  }, [transit]);
  const spot = along(
    way,
    frame.motion === 'clock' && prefersStill() && !isStill
      ? Math.min(0.3, transit.lostAfter ?? 1)
      : part,
  );
  return (
    <g
      class={`ring-message ${colourOf(journey)}${isLost ? ' is-lost' : ''}${setsOut ? ' sets-out' : ''}`}
      data-still={isStill || undefined}
      style={{ transform: moveTo(spot), '--from': moveTo(way.from) }}
      {...owner}
    >
      <title>{messageTitle(journey, stage.shows)}</title>
      {shape}
    </g>
  );
}

function Body({
  journey,
  way,
  stage,
  isStill = false,
  children,
}: {
  readonly journey: Journey;
  readonly way: RingWay;
  readonly stage: RingStage;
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
          transform={`rotate(${degreesOf(way)})`}
        />
        <MessageShape journey={journey} shows={stage.shows} isStill={isStill} />
      </g>
      <path class="ring-cross" d="M-6-6 6 6M6-6-6 6" />
      {children}
    </g>
  );
}

/** Repeats some of the newest messages slowly: first the requests, then the replies. */
export function MessageSamples({ stage }: { readonly stage: RingStage }) {
  const [samples, setSamples] = useState<readonly Journey[]>([]);
  const newest = useRef(stage.frame);
  newest.current = stage.frame;
  useLayoutEffect(() => {
    let since = newest.current.n;
    let timer: ReturnType<typeof setTimeout>;
    const sample = (): void => {
      const found = samplesOf(newest.current, since);
      since = newest.current.n;
      setSamples((old) => (old.length + found.length === 0 ? old : found));
      timer = setTimeout(sample, found.length === 0 ? TRAVEL / 2 : 2.5 * TRAVEL);
    };
    sample();
    return () => clearTimeout(timer);
  }, []);
  return (
    <g>
      {samples.map((journey) => {
        const way = wayOf(journey, stage.frame);
        if (way === null) return null;
        const to = along(way, lossOf(journey, way, stage.frame) ?? 1);
        return (
          <g
            key={journey.key}
            class={`ring-flyer ${colourOf(journey)}${isReply(journey.message) ? ' is-late' : ''}`}
            style={{ '--from': moveTo(way.from), '--to': moveTo(to) }}
          >
            <Body journey={journey} way={way} stage={stage} />
          </g>
        );
      })}
    </g>
  );
}

function colourOf({ message, isIdle }: Journey): string {
  if (isIdle) return 'entries';
  const colour = arrowClass(message);
  return colour === 'idle' ? 'yes' : colour;
}
