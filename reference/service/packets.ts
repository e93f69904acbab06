/**
 * Chapter 2: the bodies of all packets (dissertation Figure 6.1).
 *
 * The network loses, duplicates, delays and reorders packets. So every reply names the request that it answers.
 *
 * @module
 */
import type { Json, ServerId } from '../../skeleton/contract/index.ts';
import type { Operation } from '../../skeleton/contract/service.ts';

/**
 * The identity of an operation. All its retries have the same one.
 *
 * Paper   §8 "The solution is for clients to assign unique serial numbers to every command"
 */
type Serial = {
  readonly client: string;
  /** 1 for the client's first operation, then one more each time. */
  readonly number: number;
};

/** Asks for a session. Figure 6.1, "RegisterClient RPC". */
export type Register = Serial & { readonly type: 'register' };

/** Asks for an operation that may change the store. Figure 6.1, "ClientRequest RPC". */
export type Write = Serial & {
  readonly type: 'write';
  readonly sessionId: number;
  readonly operation: Operation;
};

/** Asks for a value. It needs no session, because a repeated read does no harm. Figure 6.1, "ClientQuery RPC". */
export type Read = Serial & { readonly type: 'read'; readonly key: string };

/** From a client to a server. */
export type Request = Register | Write | Read;

/** From a server to a client. `number` is that of the request. */
export type Reply = { readonly number: number } & (
  | { readonly type: 'registered'; readonly sessionId: number }
  | { readonly type: 'done'; readonly output: Json }
  /** The session is gone. An earlier copy of the request may have been executed. */
  | { readonly type: 'expired' }
  /** Ask another server. This or an earlier copy of the request may still be executed. */
  | { readonly type: 'notLeader'; readonly leaderId: ServerId | null }
);

/** From a leader to the other servers: "Is my term still the newest one that you know?" */
export type Probe = { readonly type: 'probe'; readonly term: number; readonly round: number };

/** The answer "yes", with the term and the round of the probe. */
export type Confirm = { readonly type: 'confirm'; readonly term: number; readonly round: number };

/** Everything that a server receives. */
export type ToServer = Request | Probe | Confirm;

/** The body of any packet. */
export type Body = ToServer | Reply;
