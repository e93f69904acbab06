export type State = {
  readonly replicated: Replicated;
  readonly lastApplied: number;
  /** For each client that waits for this server, the number of its request. */
  readonly waiting: JsonMap<number>;
};
