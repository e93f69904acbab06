/** One check that this server still leads, for all reads that arrived before it began. */
export type Round = {
  readonly term: number;
  readonly number: number;
  /** The `commitIndex` when the round began. */
  readonly readIndex: number;
  /** Each server is in the list once, this one included. */
  readonly confirmedBy: readonly ServerId[];
  readonly reads: readonly Read[];
};

export type State = {
  readonly replicated: Replicated;
  readonly lastApplied: number;
  /** For each client that waits for this server, the number of its request. */
  readonly waiting: JsonMap<number>;
  /** The term of the last entry that `apply` got. */
  readonly appliedTerm: number;
  /** The last term in which this server proposed an empty command. */
  readonly proposedTerm: number;
  /** The open round, or `null`. */
  readonly round: Round | null;
  /** The reads that wait for the next round, at most one for each client. */
  readonly nextReads: readonly Read[];
  /** The number of rounds since the server started. */
  readonly rounds: number;
};
