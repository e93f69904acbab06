/** A mistake in the solution in Go, for the tests of the commands. */
import type { Edit } from '../../sandbox/compile/bundle.ts';

/** Replaces the statement that begins a new term. */
export function inElection(replace: string): Edit {
  return { file: 'election.go', find: 's.CurrentTerm++', replace };
}
