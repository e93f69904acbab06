/** The text about the runs of a mistake, with links to them. It is a part of a page one folder below the site's root. */

import { capitalized } from '../../../base/text/words.ts';
import type { Weakening } from '../../../formal/tla/tlc/models.ts';
import type { Mutant } from '../../../mutants/mutant.ts';
import type { RunEnding } from '../../../trace/event.ts';
import { RunLink } from '../run-link.tsx';

/** A run of a mutant that has a page. */
export interface LinkedRun {
  /** The URL, relative to the site's root. */
  readonly address: string;
  /** The number of steps of a shortened run; `null` if only the whole run shows the failure. */
  readonly steps: number | null;
  readonly ended: RunEnding;
}

/** @param loss - A run in which the mutant loses data; `null` if none is known. */
export function mutantFinding({ id, source }: Mutant, run: LinkedRun, loss: LinkedRun | null) {
  const { ended, steps, address } = run;
  return (
    <>
      {ended.rule !== null && (
        <p>
          <b>Breaks:</b> {ended.rule.sentence}
        </p>
      )}
      {ended.text !== '' && (
        <p>
          <b>Seen:</b> {ended.text}
        </p>
      )}
      <p>
        <RunLink address={`../${address}`} title={id} steps={steps} />{' '}
        <small>Source: {source}</small>
      </p>
      {loss !== null && (
        <>
          <p>
            <b>So what?</b> The cluster can lose data: {loss.ended.text.replace(/\.$/, '')}.
          </p>
          <p>
            <RunLink
              address={`../${loss.address}`}
              title={`${id}, until data is lost`}
              steps={loss.steps}
            />
          </p>
        </>
      )}
    </>
  );
}

/** A counterexample that has a page. */
interface LinkedCounterexample {
  readonly address: string;
  /** The steps in words. */
  readonly steps: readonly string[];
}

/** @param run - `null` if no finite run can show the violation. */
export function weakeningFinding({ name, violates }: Weakening, run: LinkedCounterexample | null) {
  if (run === null) {
    return (
      <p>
        Then <code>{violates}</code> fails: something never happens. No finite run can show that.
      </p>
    );
  }
  // A step can have several lines. Its first line begins with its number, such as `#7`.
  const stepCount = run.steps.filter((line) => line.startsWith('#')).length;
  return (
    <>
      <RunLink
        address={`../${run.address}`}
        title={`${inWords(name)}: the shortest run`}
        steps={stepCount}
      />
      <details>
        <summary>In words</summary>
        <pre>{run.steps.join('\n')}</pre>
      </details>
    </>
  );
}

/** `ForgetsItsVote` becomes `Forgets its vote`. */
export function inWords(name: string): string {
  // A capital letter begins a word if it follows a small one, or follows a capital and precedes a small one: `AVote`.
  const wordBoundary = /(?<=[a-z])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])/g;
  const words = name.replace(wordBoundary, ' ');
  return capitalized(words.toLowerCase());
}
