/** `raft-lab dist`: builds `dist/`, the content of the package. npm runs it, see `prepare.mjs`. */
import type { CommandUnknownOpts } from '@commander-js/extra-typings';
import { ROOT } from '../sandbox/root.ts';
import { inKit } from './places.ts';

export function addDist(program: CommandUnknownOpts): void {
  program
    .command('dist', { hidden: true })
    .description('Build the content of the package, and search it for parts of the solution.')
    .action(async () => {
      const { replaceKitFolder, writeFiles } = await import('../output/folder.ts');
      const { leaksAmong } = await import('../publish/handout/leaks.ts');
      const { packageContent } = await import('../publish/handout/package.ts');
      const { refuseWorkInSkeleton } = await import('./common/own-work.ts');
      await refuseWorkInSkeleton();
      // Standard output belongs to npm, which prints the name of the tarball there.
      console.error('Building the package, and searching it for parts of the solution.');
      const files = await packageContent();
      const leaks = await leaksAmong(files, ROOT);
      for (const { file, what } of leaks) console.error(`${file}: ${what}`);
      if (leaks.length === 0)
        await replaceKitFolder(inKit('dist'), (draft) => writeFiles(draft, files));
      else process.exitCode = 1;
    });
}
