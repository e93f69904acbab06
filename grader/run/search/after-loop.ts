/**
 * Makes endless loops cheap for a search.
 *
 * A counter stops a handler that loops for ever, but only after many iterations. A search that goes on after failures
 * may meet the same loop hundreds of times. So after the first loop, handlers get a much lower limit.
 */
import type { Booted } from '../../sim/machine.ts';
import type { Subject } from '../subject.ts';

/** The part that a Raft and a service of lab 3 have in common. A node is a server or a client. */
interface SearchedCode<Self> extends Pick<Subject, 'explain'> {
  boot(...node: never[]): Pick<Booted, 'beginCall'>;
  forRun?(): Self;
}

/**
 * Wraps a subject, and watches the exceptions that it explains. After the first endless loop, all nodes that start get
 * the lower limit. A call that exceeds this limit may be merely slow, so the caller must not report it as a verdict.
 *
 * @param seen - Shares the knowledge of a loop with the subjects that `forRun` returns.
 */
export function shortAfterLoop<S extends SearchedCode<S>>(subject: S, seen = { loop: false }): S {
  const { forRun } = subject;
  const changed: SearchedCode<S> = {
    boot(...node) {
      const booted = subject.boot(...node);
      return seen.loop ? { ...booted, beginCall: () => booted.beginCall('short') } : booted;
    },
    explain(thrown) {
      const explained = subject.explain(thrown);
      seen.loop ||= explained.kind === 'endless-loop';
      return explained;
    },
    ...(forRun && { forRun: () => shortAfterLoop(forRun(), seen) }),
  };
  return { ...subject, ...changed };
}
