/**
 * Two Rafts in one cluster. Both follow the same paper, so they must work together.
 *
 * A submission that misinterprets a message field can still pass if all servers run its code. In a mixed cluster, it
 * fails.
 */
import type { Subject } from '../run/subject.ts';

/**
 * Returns a Raft whose servers alternate between the submission and the other Raft, starting with the submission.
 * Puppets take up positions too. Neither Raft understands the other's `Custom` messages, so this cannot judge a Raft
 * that depends on them.
 */
export function mixed(submission: Subject, beside: Subject): Subject {
  const both: Subject = {
    boot: (server, name) => (server % 2 === 0 ? submission : beside).boot(server, name),
    explain: (thrown) => submission.explain(thrown),
    forRun: () => mixed(submission.forRun?.() ?? submission, beside.forRun?.() ?? beside),
  };
  // The servers of a WebAssembly module share global variables. The check of determinism uses `apart` to repeat a run
  // with other sharing, and the mixed cluster must offer that too.
  const { apart } = submission;
  if (apart === undefined) return both;
  return {
    ...both,
    apart() {
      const own = apart();
      return { ...mixed(own, beside), cause: own.cause };
    },
  };
}
