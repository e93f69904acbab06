/** `raft-lab site`: the annotated reference as a website. */
import { rm } from 'node:fs/promises';
import { setFlagsFromString } from 'node:v8';
import { type CommandUnknownOpts, Option } from '@commander-js/extra-typings';
import { ProgressLine } from './common/progress-line.ts';
import { print } from './common/terminal.ts';
import { inKit } from './places.ts';

export function addSite(program: CommandUnknownOpts): void {
  const folder = inKit('out/site');
  program
    .command('site')
    .description('Build a website of the reference, and of all guides.')
    .option('--out <folder>', `new or empty folder (default: "${folder}", which it replaces)`)
    .addOption(
      new Option('--for <audience>', 'who reads the site; "students" leaves out the solution')
        .choices(['everybody', 'students'])
        .default('everybody' as const),
    )
    .option('--serve', 'serve the site on this machine')
    .addHelpText(
      'after',
      `
Examples:
  npx raft-lab site --serve
  npx raft-lab site --for students --out ../raft-site`,
    )
    .action(async ({ out, for: audience, serve }) => {
      const { makeSite } = await import('../site/make.ts');
      const { checkNewFolder } = await import('./common/files.ts');
      if (out === undefined) await rm(folder, { recursive: true, force: true });
      else checkNewFolder(out);
      const site = out ?? folder;
      // As for `raft-lab spec`: inlining the checker's short functions costs V8 more time than it saves.
      setFlagsFromString('--max-inlined-bytecode-size-cumulative=200');
      const progress = new ProgressLine();
      const leaks = await makeSite(site, audience, { onProgress: (text) => progress.show(text) });
      progress.clear();
      print(leaks.map(({ file, what }) => `${file}: ${what}`));
      if (leaks.length > 0) {
        print([`DO NOT PUBLISH ${site}. It contains parts that no student may get.`]);
        process.exitCode = 1;
        return;
      }
      print([`The site is ${site}. Its first page is index.html.`]);
      if (serve !== true) return;
      const { addressOf } = await import('./servers/page-server.ts');
      const { startSiteServer } = await import('./servers/site-server.ts');
      print([`It is at ${addressOf(await startSiteServer(site))} — to stop, press Ctrl-C.`]);
    });
}
