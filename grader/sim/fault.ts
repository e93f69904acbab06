/** The errors by which a submission ends its run. `run/verdict-of-error.ts` turns them into verdicts. */
import type { ServerId } from '../../skeleton/contract/index.ts';
import { nameOf } from '../trace/server-name.ts';

export { handlerOf, handlerOfMessage } from '../trace/handler.ts';

/** A handler threw an exception, which is the `cause`. */
export class HandlerThrew extends Error {
  readonly server: ServerId;
  readonly handler: string;
  /** The last index in the server's snapshot. */
  readonly snapshotIndex: number;

  constructor(server: ServerId, handler: string, thrown: unknown, snapshotIndex = 0) {
    super(`${handler} on ${nameOf(server)} threw`, { cause: thrown });
    this.snapshotIndex = snapshotIndex;
    this.server = server;
    this.handler = handler;
  }
}

/** A handler broke the contract: it returned invalid data, or changed its arguments. */
export class BadStep extends Error {
  readonly server: ServerId;
  readonly handler: string;
  /** The path of the invalid value in the result. */
  readonly path: readonly string[] | undefined;

  /** @param problem - Completes the sentence "restart on s1 …". */
  constructor(server: ServerId, handler: string, problem: string, path?: readonly string[]) {
    super(`${handler} on ${nameOf(server)} ${problem}`);
    this.path = path;
    this.server = server;
    this.handler = handler;
  }
}

/** The servers send more messages than any Raft needs. */
export class OutOfBudget extends Error {}
