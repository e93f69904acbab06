/**
 * Draws the client beside the ring of servers: a small computer that shows its newest command, and what became of it.
 * The request and its answer fly between the client and the server.
 */
import { shortened } from '../../base/text/shortened.ts';
import type { TraceEvent } from '../../trace/event.ts';
import type { RingContext } from './context.ts';
import { menuOwner } from './menu-content.ts';
import { Pill } from './message-shape.tsx';
import { type RequestAtEvent, requestAt } from './request-at.ts';
import { moveTo, type RingPoint, routeBetween } from './seating.ts';
import { commandText } from './texts.ts';

const OUTCOMES = { waiting: 'waits', done: '✓ done', refused: 'refused', unknown: 'no answer' };
/**
 * While time runs, a request or an answer is drawn if it is at most this old, in virtual milliseconds. The limit
 * depends on the ring's motion: `clock` for a simulation, and `samples` for real servers.
 */
const FRESH = { clock: 40, samples: 1_000 };
/** The request's route keeps the same distance from both ends as from a server of this size. */
const ROUTE_SCALE = 0.75;

export function ClientBox({ context }: { readonly context: RingContext }) {
  const { picture, n, coming, seating } = context.frame;
  // `n` is the last event that has taken effect, and `coming` is the next one while its cause is animated. If that is a
  // request, it is on its way to the server: it is shown already, but without its outcome.
  const isAsking = coming?.kind === 'step' && coming.input.type === 'clientRequest';
  const found = requestAt(picture, isAsking ? coming.n : n);
  const request: RequestAtEvent | null =
    found !== null && isAsking ? { ...found, outcome: 'waiting', answered: null } : found;
  const command = request === null ? '' : shortened(commandText(request.command), 7);
  const status = request === null ? '' : OUTCOMES[request.outcome];
  const title = request === null ? 'client' : `client: ${command} ${status}`;
  return (
    <>
      <g
        class="ring-client"
        data-client
        data-outcome={request?.outcome}
        style={{ '--place': moveTo(seating.client) }}
        {...menuOwner({ kind: 'client' }, context)}
      >
        <title>{title}</title>
        <rect class="ring-halo" x={-42} y={-36} width={84} height={74} rx={12} />
        <text class="ring-status" y={-26}>
          client
        </text>
        <rect class="ring-screen" x={-30} y={-15} width={60} height={28} rx={5} />
        <path d="M-36 17H36" />
        <text y={-1}>{command === '' ? '›_' : command}</text>
        <text class="ring-status is-outcome" y={29}>
          {status}
        </text>
      </g>
      {request !== null && <Exchange request={request} command={command} context={context} />}
    </>
  );
}

/** The request on its way to the server, and the answer on its way back. */
function Exchange({
  request: { server, asked, answered, outcome },
  command,
  context: { frame },
}: {
  readonly request: RequestAtEvent;
  readonly command: string;
  readonly context: RingContext;
}) {
  const { n, at, coming, motion, seating } = frame;
  const { client, seats } = seating;
  const seat = seats.get(server) ?? client;
  /** True if the event is to be animated now. When the user steps through a run, it must be event number `step`. */
  const isFresh = (event: TraceEvent, step: number | undefined): boolean =>
    motion === 'steps' ? event.n === step : at - event.at < FRESH[motion];
  /** The CSS variables for an animation from one point to another. */
  const flight = (start: RingPoint, end: RingPoint) => {
    const { from, to } = routeBetween(start, end, ROUTE_SCALE);
    return { '--from': moveTo(from), '--to': moveTo(to) };
  };
  const isDone = outcome === 'done';
  // If the request and its answer appear together, the answer's animation waits until the request has arrived.
  const isAnswerDelayed = motion === 'samples' || (motion === 'clock' && answered === asked);
  return (
    <>
      {isFresh(asked, coming?.n) && (
        <g key={`asks ${asked.n}`} class="ring-flyer entries" style={flight(client, seat)}>
          <g class="ring-load">
            <Pill look="ring-request" text={command} />
          </g>
        </g>
      )}
      {answered !== null && outcome !== 'unknown' && isFresh(answered, n) && (
        <g
          key={`answer ${answered.n}`}
          class={`ring-flyer ${isDone ? 'yes' : 'no'}${isAnswerDelayed ? ' is-late' : ''}`}
          style={flight(seat, client)}
        >
          <g class="ring-load">
            <Pill look="ring-reply" text={isDone ? 'done' : 'refused'} />
          </g>
        </g>
      )}
    </>
  );
}
