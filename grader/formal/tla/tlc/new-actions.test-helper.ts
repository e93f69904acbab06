import { edited, read } from './default-check.test-helper.ts';

const [, example = ''] =
  /## A new action\n[\s\S]*?```text\n([\s\S]*?)```/.exec(read('ideas.md')) ?? [];

/** `Raft.tla` with the example of `spec/ideas.md`. */
export const RESIGNS = edited('Next ==\n', example.replace(/ {4}\\\/ \.\.\.\n$/, ''));

/** The same action, but the leader also drops the entries that it has not committed. */
export const DROPS_ENTRIES = edited(
  'Step(i, BecomeFollower(s), {})',
  'Step(i, [BecomeFollower(s) EXCEPT !.log = Entries(s, BaseIndex(s), s.commitIndex)], {})',
  RESIGNS,
);
