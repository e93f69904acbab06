/** The few steps of a long run that explain a stale read. */
import type { ClientCall } from './call-words.ts';
import { replyStepOf } from './cause.ts';
import type { ServiceMoment } from './moments.ts';

/** The number of the replying server's last steps that are told. */
const DECISIONS_MAX = 5;

/**
 * The write, the read, and how the server came to reply: its steps since the read began, and the steps that sent what it
 * got in them. Also the last election and that server's last crash, because either makes its knowledge old.
 */
export function stepsOfStaleRead(
  read: ClientCall,
  write: ClientCall,
  all: readonly ServiceMoment[],
): readonly ServiceMoment[] {
  const reply = replyStepOf(read, all);
  const before = all.slice(0, reply && all.indexOf(reply) + 1);
  const own = before.filter(({ node, isQuiet }) => node === reply?.node && !isQuiet);
  const decisions = own
    .filter(({ event }) => event.kind === 'service' && event.n > read.calledAt)
    .slice(-DECISIONS_MAX);
  const election = before.findLast(
    ({ event, isQuiet }) => event.kind === 'log' && event.cause.does === 'elect' && !isQuiet,
  );
  const numbers = [
    ...[write, read].flatMap(({ calledAt, answer }) => [calledAt, answer?.at]),
    ...decisions.flatMap(({ event, origin }) => [event.n, origin]),
    election?.event.n,
    own.findLast(({ event }) => event.kind === 'crash')?.event.n,
  ];
  return all.filter(({ event }) => numbers.includes(event.n));
}
