/** `raft-lab dist`: builds `dist/`, the content of the package. npm runs it, see `prepare.mjs`. */
import { rm } from 'node:fs/promises';
import type { CommandUnknownOpts } from '@commander-js/extra-typings';
import { ROOT } from '../sandbox/root.ts';
import { inKit } from './places.ts';

export function addDist(program: CommandUnknownOpts): void {
  program
    .command('dist', { hidden: true })
    .description('Build the content of the package, and search it for parts of the solution.')
    .action(async () => {
      const { writeFiles } = await import('../output/folder.ts');
      const { leaksAmong } = await import('../publish/handout/leaks.ts');
      const { packageContent } = await import('../publish/handout/package.ts');
      // Standard output belongs to npm, which prints the name of the tarball there.
      console.error('Building the package, and searching it for parts of the solution.');
      await rm(inKit('dist'), { recursive: true, force: true });
      const files = await packageContent();
      const leaks = await leaksAmong(files, ROOT);
      for (const { file, what } of leaks) console.error(`${file}: ${what}`);
      if (leaks.length === 0) await writeFiles(inKit('dist'), files);
      else process.exitCode = 1;
    });
}
