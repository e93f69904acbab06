/** A server in the ring: a disc in the colour of its term, with its timer around it and its role beside it. */
import { majority } from '../../checkers/servers.ts';
import { shortened } from '../../run/shortened.ts';
import { prefersStill } from '../drawing/frames.ts';
import { termColour } from '../drawing/terms.ts';
import type { Countdown, RingServer } from './cluster-at.ts';
import { menuOwner } from './menu-content.ts';
import { moveTo } from './seating.ts';
import type { RingStage } from './stage.ts';
import { machineText, roleText, serverTitle } from './texts.ts';

const [DISC, ARC] = [34, 41];
const CROWN = 'M-6 4.5-7.5-4-3.2-.8 0-6 3.2-.8 7.5-4 6 4.5Z';

export function ServerDisc({
  one,
  stage,
}: {
  readonly one: RingServer;
  readonly stage: RingStage;
}) {
  const { frame, shows } = stage;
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
  const isOutside = role === 'follower' && !frame.cluster.members.includes(server);
  return (
    <g
      class="ring-server"
      data-server={server}
      data-role={role}
      style={{ transform: `${moveTo(seat)} scale(${scale})` }}
      {...menuOwner({ kind: 'server', server }, stage)}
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
        <TimerArc key={countdown.timer} one={one} countdown={countdown} stage={stage} />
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
        style={{ '--side': seat.y > 1 ? 1 : -1, '--outward': seat.y > 1 ? 0 : seat.x / 10 }}
      >
        <RoleTag role={isOutside ? 'not a member' : role} />
      </g>
      {role === 'candidate' && (
        <Votes got={state?.votesGranted.length ?? 0} needed={majority(frame.cluster.members)} />
      )}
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

/** A dot for each vote that a candidate needs. It is filled when the vote has arrived. */
function Votes({ got, needed }: { readonly got: number; readonly needed: number }) {
  const places = Array.from({ length: needed }, (_, place) => place);
  return (
    <g class="ring-votes">
      {places.map((place) => (
        <circle
          key={place}
          class={place < got ? 'got' : undefined}
          r={4.5}
          cy={DISC}
          transform={`rotate(${((needed - 1) / 2 - place) * 19})`}
        />
      ))}
    </g>
  );
}

function TimerArc({
  one,
  countdown: { timer, setAt, due },
  stage: { frame, now },
}: {
  readonly one: RingServer;
  readonly countdown: Countdown;
  readonly stage: RingStage;
}) {
  const { coming } = frame;
  const isFiring =
    coming?.kind === 'step' &&
    coming.server === one.server &&
    coming.input.type === `${timer}Timeout`;
  const left = isFiring ? 0 : Math.max(0, (due - (now?.value ?? frame.at)) / (due - setAt));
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
