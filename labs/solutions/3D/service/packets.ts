/** From a leader to the other servers: "Is my term still the newest one that you know?" */
export type Probe = { readonly type: 'probe'; readonly term: number; readonly round: number };

/** The answer "yes", with the term and the round of the probe. */
export type Confirm = { readonly type: 'confirm'; readonly term: number; readonly round: number };

/** Asks for a value. It needs no session, because a repeated read does no harm. */
export type Read = {
  readonly type: 'read';
  readonly client: string;
  readonly number: number;
  readonly key: string;
};

export type ToServer = Request | Read | Probe | Confirm;
