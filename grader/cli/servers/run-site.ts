/**
 * The work of `raft-lab site`: builds the website into a folder, and serves it if asked.
 *
 * A whole site takes minutes. So `--serve` begins with a draft, in which the slow pages are made when they are opened.
 */
import { rm } from 'node:fs/promises';
import type { Server } from 'node:http';
import { setFlagsFromString } from 'node:v8';
import { publicCourse } from '../../grade/course/public-part.ts';
import type { SiteAudience } from '../../publish/site/guides.ts';
import { SiteMaker } from '../../publish/site/make.ts';
import { SERVE_COMMAND, SITE_ADDRESS, SITE_PORT } from '../../viewer/serving.ts';
import { openCourse } from '../common/course.ts';
import { checkNewFolder } from '../common/files.ts';
import { ProgressLine } from '../common/progress-line.ts';
import { print } from '../common/terminal.ts';
import { addressOf } from './page-server.ts';
import { sitePort } from './site-port.ts';
import { startSiteServer } from './site-server.ts';

const HOW_TO_SERVE = [
  `To serve it, run this in that folder, and open ${SITE_ADDRESS}`,
  `  ${SERVE_COMMAND}`,
  'Without Python, use any server for static files, or build the site with --serve.',
];

interface SiteFlags {
  readonly out?: string;
  readonly for: SiteAudience;
  readonly serve?: boolean;
  readonly port?: number;
  readonly url?: string;
  readonly course?: string;
  readonly jobs?: number;
}

/**
 * Returns the exit code: 1 if a site for students reveals parts of the solution.
 *
 * @param usualFolder - The folder to use without `--out`. Its content is replaced.
 */
export async function runSite(usualFolder: string, flags: SiteFlags): Promise<0 | 1> {
  const { out, for: audience, serve = false, url, jobs } = flags;
  const applied = await openCourse(flags.course);
  const course = applied === null ? undefined : publicCourse(applied);
  // The port is checked before the folder is emptied. If it is in use, another server may be showing that folder.
  // Without --serve, `port` and `warning` are not used.
  const { port = 0, warning = [] } = serve ? await sitePort(SITE_PORT, flags.port) : {};
  if (out === undefined) await rm(usualFolder, { recursive: true, force: true });
  else checkNewFolder(out);
  const folder = out ?? usualFolder;
  // The site shows runs of many mutants. Each is new code that runs only briefly, so inlining costs V8 more time than
  // it saves.
  setFlagsFromString('--max-inlined-bytecode-size-cumulative=200');
  const maker = await SiteMaker.open(folder, audience, { url, course, jobs });

  // A site for students never gets a draft, because it must be searched for parts of the solution before it is served.
  if (!serve || audience === 'students') {
    const code = await finish(maker, folder);
    if (code !== 0) return code;
    if (serve) announce(await startSiteServer(folder, undefined, port), warning);
    else print(HOW_TO_SERVE);
    return 0;
  }

  // Serve a draft at once. Only a site in the folder of --out is then completed.
  print(['Making the home page…']);
  await maker.draft();
  const server = await startSiteServer(folder, maker, port);
  announce(server, warning);
  if (out === undefined) {
    print(['Recorded runs are made when you open them. To publish the site, leave out --serve.']);
    return 0;
  }
  print([`${folder} is not complete yet.`]);
  return finish(maker, folder).catch((error: unknown) => {
    server.close().closeAllConnections();
    throw error;
  });
}

/** Makes all remaining pages, and prints any parts of the solution that were found in them. Returns the exit code. */
async function finish(maker: SiteMaker, folder: string): Promise<0 | 1> {
  const progress = new ProgressLine();
  const leaks = await maker
    .finish((done, all) => progress.show(`Made ${done} of ${all} parts of the site`))
    .finally(() => progress.clear());
  print(leaks.map(({ file, what }) => `${file}: ${what}`));
  if (leaks.length > 0) {
    print([`DO NOT PUBLISH ${folder}. It contains parts that no student may get.`]);
    return 1;
  }
  print([`The site is ${folder}. Its stories, playgrounds and lab page need a web server.`]);
  return 0;
}

function announce(server: Server, warning: readonly string[]): void {
  for (const line of warning) console.error(line);
  print([`It is at ${addressOf(server)} — to stop, press Ctrl-C.`]);
}
