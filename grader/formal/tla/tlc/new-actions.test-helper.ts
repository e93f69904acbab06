import { edited } from './default-check.test-helper.ts';

/** `Raft.tla` in which a leader may step down at any time. */
export const RESIGNS = edited(
  'Next ==\n',
  String.raw`Resign(i) == LET s == State(i) IN Leads(s) /\ Step(i, BecomeFollower(s), {})

Next ==
    \/ \E i \in Server : Resign(i)
`,
);

/** The same action, but the leader also drops the entries that it has not committed. */
export const DROPS_ENTRIES = edited(
  'Step(i, BecomeFollower(s), {})',
  'Step(i, [BecomeFollower(s) EXCEPT !.log = Entries(s, BaseIndex(s), s.commitIndex)], {})',
  RESIGNS,
);
