/** A client needs a session before its first operation. */
export type Request = { readonly client: string; readonly number: number } & (
  | { readonly type: 'register' }
  | { readonly type: 'request'; readonly sessionId: number; readonly operation: Operation }
);

/** After `expired`, the outcome is unknown: an earlier copy may have been executed before the eviction. */
export type Reply = { readonly number: number } & (
  | { readonly type: 'done'; readonly output: Json }
  | { readonly type: 'notLeader'; readonly leaderId: ServerId | null }
  | { readonly type: 'registered'; readonly sessionId: number }
  | { readonly type: 'expired' }
);
