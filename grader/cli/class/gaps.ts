/** The lines about submissions that still wait for their grades. */

import { plainly } from '../../base/text/visible.ts';
import { print } from '../common/terminal.ts';

/** Names the submissions that have no grade in these results folders. */
export async function printGaps(paths: readonly string[]): Promise<void> {
  const { ResultsDirectory } = await import('../../class/directory.ts');
  const { describeGaps } = await import('../../class/ungraded.ts');
  for (const path of paths) {
    for (const line of await describeGaps(await ResultsDirectory.open(path)))
      print([plainly(line)]);
  }
}
