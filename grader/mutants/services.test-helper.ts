import { allLabs } from '../../labs/optional.ts';
import { serviceLabs } from '../run/lab.ts';
import { pageOf, rowsOf } from './rafts.test-helper.ts';

export const page = pageOf('docs/wrong-services.md');
export const rows = rowsOf(page).filter(([name]) => name?.startsWith('`'));
export const scenarios = serviceLabs(allLabs).flatMap((lab) => lab.scenarios);

/** The scenarios that kill a wrong service, as the page lists them. */
export function killersOf(id: string): readonly string[] {
  return (
    rows
      .find(([name]) => name === `\`${id}\``)
      ?.at(-1)
      ?.split(' ') ?? []
  );
}
