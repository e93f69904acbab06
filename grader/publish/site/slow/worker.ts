/** The program of a process that does one task of a site after the other. It loads only the code that its tasks need. */
import { serveTasks } from '../../../sandbox/process/task-process.ts';
import { mutantsIn, weakeningsIn } from '../plan.ts';
import { addWhole } from '../whole-files.ts';
import type { Findings } from './awaited.tsx';
import { BUNDLES } from './bundles.ts';
import type { SiteOrder } from './site-process.ts';

serveTasks(perform);

async function perform({ out, plan, work }: SiteOrder): Promise<Findings> {
  switch (work.makes) {
    case 'pages': {
      const { writePages } = await import('../pages.ts');
      await addWhole(out, (folder) => writePages(folder, plan, work.extent));
      return {};
    }
    case 'bundle': {
      const bundle = found(BUNDLES.find(({ title }) => title === work.name));
      await addWhole(out, (folder) => bundle.write(folder, plan));
      return {};
    }
    case 'weakenings': {
      const { recordWeakenings } = await import('./record.ts');
      return recordWeakenings(out, await weakeningsIn(plan));
    }
    case 'mutant': {
      const { recordMutant } = await import('./record.ts');
      return recordMutant(out, found(mutantsIn(plan).find(({ id }) => id === work.name)));
    }
  }
}

function found<Item>(item: Item | undefined): Item {
  if (item === undefined) throw new Error('a task names something that the site does not have');
  return item;
}
