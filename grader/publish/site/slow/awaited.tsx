/**
 * Placeholders for findings. A "finding" is the HTML that says what goes wrong with a mutant or a weakened
 * specification, with links to the recorded runs.
 *
 * Recording takes long, so pages are written with placeholders. A build then replaces each with its finding. Under
 * `--serve`, the page fetches the finding instead (`viewer/site.ts`).
 */
import type { VNode } from 'preact';

/** The HTML of findings, by name: `mutants/falsy-vote`, `without/ForgetsItsVote`. */
export type Findings = Readonly<Record<string, string>>;

/** The HTML of {@link awaitedFinding}. The group is the name of the finding. */
const AWAITED = /<div class="finding" data-awaited="\.\.\/findings\/([^"]+)\.html">.*?<\/div>/g;

export function findingAddress(name: string): string {
  return `findings/${name}.html`;
}

/** Returns the placeholder of a finding. Its page must lie one folder below the site's root. */
export function awaitedFinding(name: string): VNode {
  return (
    <div class="finding" data-awaited={`../${findingAddress(name)}`}>
      <p>
        <label>
          <progress /> Recording the run…
        </label>
      </p>
    </div>
  );
}

/** Puts the findings into their places in the HTML of a page. */
export function withFindings(page: string, findings: Findings): string {
  return page.replaceAll(AWAITED, (_, name: string) => {
    if (findings[name] === undefined) throw new Error(`nothing has recorded ${name}`);
    return `<div class="finding">${findings[name]}</div>`;
  });
}
