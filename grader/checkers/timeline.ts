/**
 * The calls and answers of a history in chronological order. It is a linked list, so the search can remove and reinsert
 * operations in constant time.
 */
import type { TimedOperation } from './history.ts';

/** The start of an operation. */
export interface CallMoment<O> {
  readonly kind: 'call';
  readonly operation: O;
  /** The operation's index in the history, from 0. */
  readonly number: number;
  answer: AnswerMoment<O> | null;
  previous: Moment<O> | null;
  next: Moment<O> | null;
}

/** The end of an operation. */
export interface AnswerMoment<O> {
  readonly kind: 'answer';
  readonly call: CallMoment<O>;
  /** The time of the answer. */
  readonly at: number;
  previous: Moment<O> | null;
  next: Moment<O> | null;
}

export type Moment<O> = CallMoment<O> | AnswerMoment<O>;

/** The moments of all operations that the search has not placed. */
export class Timeline<O extends TimedOperation<unknown>> {
  first: Moment<O> | null = null;
  /** The number of operations in the list that have an answer. */
  answersLeft = 0;

  constructor(operations: readonly O[]) {
    let last: Moment<O> | null = null;
    for (const moment of inOrder(operations)) {
      moment.previous = last;
      if (last === null) this.first = moment;
      else last.next = moment;
      last = moment;
      if (moment.kind === 'answer') this.answersLeft += 1;
    }
  }

  /** Removes an operation. Its moments remember their neighbours. */
  remove(call: CallMoment<O>): void {
    this.#unlink(call);
    if (call.answer === null) return;
    this.#unlink(call.answer);
    this.answersLeft -= 1;
  }

  /** Puts back the operation that was removed last. */
  putBack(call: CallMoment<O>): void {
    if (call.answer !== null) {
      this.#link(call.answer);
      this.answersLeft += 1;
    }
    this.#link(call);
  }

  #unlink({ previous, next }: Moment<O>): void {
    if (previous === null) this.first = next;
    else previous.next = next;
    if (next !== null) next.previous = previous;
  }

  #link(moment: Moment<O>): void {
    if (moment.previous === null) this.first = moment;
    else moment.previous.next = moment;
    if (moment.next !== null) moment.next.previous = moment;
  }
}

function inOrder<O extends TimedOperation<unknown>>(operations: readonly O[]): Moment<O>[] {
  const moments = operations.flatMap((operation, number) => momentsOf(operation, number));
  return moments.sort((one, other) => {
    // At equal times, a call comes before an answer.
    const callsFirst = Number(other.kind === 'call') - Number(one.kind === 'call');
    return timeOf(one) - timeOf(other) || callsFirst;
  });
}

function momentsOf<O extends TimedOperation<unknown>>(operation: O, number: number): Moment<O>[] {
  const call: CallMoment<O> = {
    kind: 'call',
    operation,
    number,
    answer: null,
    previous: null,
    next: null,
  };
  if (operation.answer === null) return [call];
  const { at } = operation.answer;
  if (at < operation.calledAt) throw new RangeError('an operation was answered before its call');
  call.answer = { kind: 'answer', call, at, previous: null, next: null };
  return [call, call.answer];
}

function timeOf<O extends TimedOperation<unknown>>(moment: Moment<O>): number {
  return moment.kind === 'call' ? moment.operation.calledAt : moment.at;
}
