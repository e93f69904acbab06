/**
 * All retries of an operation have the same `client` and `number`.
 *
 * Lab 3C: a client asks for a session.
 */
export type Request = {
  readonly type: 'request';
  readonly client: string;
  readonly number: number;
  readonly operation: Operation;
};

/**
 * `number` is that of the request.
 *
 * Lab 3B: a server says that it is not the leader.
 * Lab 3C: a session is open, or has expired.
 */
export type Reply = { readonly type: 'done'; readonly number: number; readonly output: Json };
