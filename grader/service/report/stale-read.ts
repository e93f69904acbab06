/**
 * Chooses the few steps of a long run that explain a stale read: a read that missed a write that had already returned.
 */
import type { ClientCall } from './call-words.ts';
import { replyStepOf } from './cause.ts';
import type { ServiceMoment } from './moments.ts';

/** The number of the replying server's last steps that are told. */
const LAST_STEPS_MAX = 5;

/**
 * Returns these steps, in the order of the run:
 *
 * - the start and the end of the write and of the read;
 * - the last steps of the server that replied, since the read began, and the steps that caused them;
 * - the last election and that server's last crash, because either can make its knowledge old.
 */
export function stepsOfStaleRead(
  read: ClientCall,
  write: ClientCall,
  all: readonly ServiceMoment[],
): readonly ServiceMoment[] {
  const reply = replyStepOf(read, all);
  const upToReply = reply === undefined ? all : all.slice(0, all.indexOf(reply) + 1);
  const ofServer = upToReply.filter(({ node, isQuiet }) => node === reply?.node && !isQuiet);
  const lastSteps = ofServer
    .filter(({ event }) => event.kind === 'service' && event.n > read.calledAt)
    .slice(-LAST_STEPS_MAX);
  const election = upToReply.findLast(
    ({ event, isQuiet }) => event.kind === 'log' && event.cause.does === 'elect' && !isQuiet,
  );
  const numbers = [
    ...[write, read].flatMap(({ calledAt, answer }) => [calledAt, answer?.at]),
    ...lastSteps.flatMap(({ event, origin }) => [event.n, origin]),
    election?.event.n,
    ofServer.findLast(({ event }) => event.kind === 'crash')?.event.n,
  ];
  return all.filter(({ event }) => numbers.includes(event.n));
}
