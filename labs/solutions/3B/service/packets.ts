/** After `notLeader`, an earlier copy of the request may still be executed. So the retry keeps its number. */
export type Reply = { readonly number: number } & (
  | { readonly type: 'done'; readonly output: Json }
  | { readonly type: 'notLeader'; readonly leaderId: ServerId | null }
);
