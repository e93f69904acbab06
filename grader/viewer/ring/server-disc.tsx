/** A server in the ring: a disc in the colour of its term, with its timer around it and its role beside it. */

import type { ServerState } from '../../../skeleton/contract/index.ts';
import { shortened } from '../../base/text/shortened.ts';
import { configurationAt, majority } from '../../checkers/servers.ts';
import { isExtended } from '../../trace/administrator.ts';
import { lastIndex } from '../../trace/log.ts';
import { standingOf, votersOf } from '../../trace/voters.ts';
import { prefersStill } from '../drawing/frames.ts';
import { termColour } from '../drawing/terms.ts';
import type { Countdown, RingServer } from './cluster-at.ts';
import type { RingContext } from './context.ts';
import { menuOwner } from './menu-content.ts';
import { Pill } from './message-shape.tsx';
import { moveTo } from './seating.ts';
import { machineText, roleText, serverTitle, writeTexts } from './texts.ts';

/** The radius of the disc, and that of the timer's arc around it. */
const [DISC, ARC] = [34, 41];
const CROWN = 'M-6 4.5-7.5-4-3.2-.8 0-6 3.2-.8 7.5-4 6 4.5Z';

export function ServerDisc({
  one,
  context,
}: {
  readonly one: RingServer;
  readonly context: RingContext;
}) {
  const { frame, shows } = context;
  const { server, state, disk, countdown, isPuppet } = one;
  const { seats, scale } = frame.seating;
  const seat = seats.get(server) ?? { x: 0, y: 0 };
  const role = roleText(one, shows);
  const hasTerm = shows.includes('terms') && !isPuppet;
  const { currentTerm } = state ?? disk;
  // Without the table of logs, the state machine has no other place.
  const hasMachine = shows.includes('state machines') && !shows.includes('logs');
  const term = hasTerm ? `term ${currentTerm}` : null;
  const caption = hasMachine ? shortened(machineText(one, frame.picture), 8) : term;
  const writes = frame.picture.run.slowDisks ? writeTexts(one) : [];
  const { members, voters } = frame.cluster;
  // A follower's label says more if it can: that it is a learner, votes in only one half of a joint configuration, or
  // is no member.
  const standing = members.includes(server) ? standingOf(server, members, voters) : 'not a member';
  // The role is on the outer side of the disc: below it in the lower half of the ring, and otherwise above it.
  const isInLowerHalf = seat.y > 1;
  return (
    <g
      class="ring-server"
      data-server={server}
      data-role={role}
      style={{ transform: `${moveTo(seat)} scale(${scale})` }}
      {...menuOwner({ kind: 'server', server }, context)}
    >
      <title>{serverTitle(one, shows)}</title>
      <circle class="ring-base" r={ARC + 3} />
      <circle class="ring-halo" r={ARC + 6} />
      {role === 'leader' && <circle key={currentTerm} class="ring-ripple" r={DISC} />}
      <circle
        class="ring-disc"
        r={DISC}
        style={{ '--term': hasTerm ? termColour(currentTerm) : 'var(--timer)' }}
      />
      {shows.includes('timers') && countdown !== null && (
        <TimerArc key={countdown.timer} one={one} countdown={countdown} context={context} />
      )}
      <text class="ring-name" y={caption === null ? 0 : -7}>
        {shortened(server, 5)}
      </text>
      {caption !== null && (
        <text class="ring-caption" y={13}>
          {caption}
        </text>
      )}
      <g
        class="ring-role"
        style={{ '--side': isInLowerHalf ? 1 : -1, '--outward': isInLowerHalf ? 0 : seat.x / 10 }}
      >
        <RoleTag role={role === 'follower' ? (standing ?? role) : role} />
      </g>
      {writes.length > 0 && (
        <g class="ring-write" style={{ '--side': isInLowerHalf ? -1 : 1 }}>
          <Pill look="ring-reply" text={writes.join(' ')} />
        </g>
      )}
      {role === 'candidate' && state !== null && <Votes dots={dotsOf(state, frame)} />}
    </g>
  );
}

function RoleTag({ role }: { readonly role: string }) {
  if (role !== 'leader') return <text>{role}</text>;
  return (
    <>
      <rect x={-40} y={-11} width={80} height={22} rx={11} />
      <path d={CROWN} transform="translate(-25 0)" />
      <text x={9}>leader</text>
    </>
  );
}

/**
 * A candidate has a dot for each vote that it needs: true if the vote has arrived. In a joint configuration, it needs
 * two majorities, and a `null` leaves a gap between their dots.
 */
type Dots = readonly (boolean | null)[];

function dotsOf(state: ServerState, { picture: { run }, cluster }: RingContext['frame']): Dots {
  const dots = (list: readonly string[], got: readonly string[]): Dots =>
    Array.from({ length: majority(list) }, (_, place) => place < got.length);
  if (!isExtended(run)) return dots(cluster.members, state.votesGranted);
  const voterLists = votersOf(configurationAt(state, lastIndex(state), run.initial), run);
  const groups = voterLists.map((list) => {
    const granted = list.filter((id) => state.votesGranted.includes(id));
    return dots(list, granted);
  });
  // Puts a `null` between each two groups.
  return groups.flatMap((group) => [null, ...group]).slice(1);
}

function Votes({ dots }: { readonly dots: Dots }) {
  return (
    <g class="ring-votes">
      {[...dots.keys()]
        .filter((place) => dots[place] !== null)
        .map((place) => (
          <circle
            key={place}
            class={dots[place] ? 'got' : undefined}
            r={4.5}
            cy={DISC}
            transform={`rotate(${((dots.length - 1) / 2 - place) * 19})`}
          />
        ))}
    </g>
  );
}

/** Draws the time that a timer has left as an arc around the disc. It runs out while the timeout event is animated. */
function TimerArc({
  one,
  countdown: { timer, setAt, due },
  context: { frame, now },
}: {
  readonly one: RingServer;
  readonly countdown: Countdown;
  readonly context: RingContext;
}) {
  const { coming } = frame;
  const isFiring =
    coming?.kind === 'step' &&
    coming.server === one.server &&
    coming.input.type === `${timer}Timeout`;
  const left = isFiring ? 0 : Math.max(0, (due - (now?.value ?? frame.at)) / (due - setAt));
  // The arc shrinks in this many steps. A user who prefers reduced motion sees only a few.
  const notches = frame.motion === 'clock' && prefersStill() ? 4 : 200;
  return (
    <g class={`ring-timer ${timer}`}>
      <circle r={ARC} />
      <circle
        r={ARC}
        pathLength={1}
        transform="rotate(-90)"
        stroke-dashoffset={1 - Math.min(1, Math.ceil(left * notches) / notches)}
      />
    </g>
  );
}
