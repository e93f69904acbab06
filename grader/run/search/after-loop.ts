/** Makes endless loops cheap, so that a search can go past as many loops as exceptions. */
import type { Booted } from '../../sim/machine.ts';
import type { Subject } from '../subject.ts';

interface SearchedCode<Self> extends Pick<Subject, 'explain'> {
  boot(...node: never[]): Pick<Booted, 'beginCall'>;
  forRun?(): Self;
}

/**
 * Returns a subject whose new nodes get the short limits once it has explained an endless loop. A later loop may be only
 * a slow call, so it must not become a verdict.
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
