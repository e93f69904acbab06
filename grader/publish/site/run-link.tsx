/** A link to a recorded run. The site's script opens the run in a dialog. */
import { counted } from '../../base/text/words.ts';

export interface RunLinkProps {
  /** The URL, relative to the current page. */
  readonly address: string;
  /** The name of the mistake. */
  readonly title: string;
  /** The number of steps; `null` if the run only shows that nothing happens. */
  readonly steps: number | null;
}

export function RunLink({ address, title, steps }: RunLinkProps) {
  return (
    <a class="run" href={address} title={title}>
      {steps === null ? 'See a run without progress' : `See it happen in ${counted(steps, 'step')}`}
    </a>
  );
}
