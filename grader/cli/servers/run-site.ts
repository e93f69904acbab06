/**
 * The work of `raft-lab site`: builds the website into a folder, and serves it if asked.
 *
 * A whole site takes minutes. So `--serve` begins with a draft, in which the slow pages are made when they are opened.
 */

import { existsSync, readFileSync } from 'node:fs';
import type { Server } from 'node:http';
import { join } from 'node:path';
import { setFlagsFromString } from 'node:v8';
import { publicCourse } from '../../grade/course/public-part.ts';
import { OutputFolder, writeFiles } from '../../output/folder.ts';
import { GIT_IGNORE, linesThatKeep } from '../../output/git-ignore.ts';
import { replaceOutputIn, SHARED_LIST } from '../../output/shared-folder.ts';
import { filesOf } from '../../publish/handout/files.ts';
import type { SiteAudience } from '../../publish/site/guides.ts';
import { SiteMaker } from '../../publish/site/make.ts';
import { listFolderSync } from '../../sandbox/files/list-folder.ts';
import { temporaryFolder } from '../../sandbox/process/cleanup.ts';
import { SERVE_COMMAND, SITE_ADDRESS, SITE_PORT } from '../../viewer/serving.ts';
import { UsageError } from '../command-line.ts';
import { openCourse } from '../common/course.ts';
import { refuseWorkInSkeleton } from '../common/own-work.ts';
import { ProgressLine } from '../common/progress-line.ts';
import { print } from '../common/terminal.ts';
import { leakRefusal } from '../init.ts';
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
  readonly for?: SiteAudience;
  readonly serve?: boolean;
  readonly port?: number;
  readonly url?: string;
  readonly course?: string;
  readonly jobs?: number;
}

/** A site that is written to a folder is for others, so it has the solution only on request. */
export function audienceOf({ for: named, serve, out }: SiteFlags): SiteAudience {
  const isForOwnReading = serve === true && out === undefined;
  return named ?? (isForOwnReading ? 'everybody' : 'students');
}

/** @param usualFolder - The folder to use without `--out`. An earlier site in it is replaced, and other files stay. */
export async function runSite(usualFolder: string, flags: SiteFlags): Promise<void> {
  const { out, serve = false, url, jobs } = flags;
  const audience = audienceOf(flags);
  if (audience === 'students') await refuseWorkInSkeleton();
  const applied = await openCourse(flags.course);
  const course = applied === null ? undefined : publicCourse(applied);
  // Without --serve, `port` and `warning` are not used.
  const { port = 0, warning = [] } = serve ? await sitePort(SITE_PORT, flags.port) : {};
  const named = out === undefined ? null : new OutputFolder(out, { inputs: [] });
  const folder = out ?? usualFolder;
  // The site shows runs of many mutants. Each is new code that runs only briefly, so inlining costs V8 more time than
  // it saves.
  setFlagsFromString('--max-inlined-bytecode-size-cumulative=200');
  const openMaker = (place: string) => SiteMaker.open(place, audience, { url, course, jobs });
  const serveDraft = async (maker: SiteMaker, place: string): Promise<Server> => {
    print(['Making the home page…']);
    await maker.draft();
    return announce(await startSiteServer(place, maker, port), warning);
  };

  // A site for students is never served early, because it must first be searched for parts of the solution.
  const servesEarly = serve && audience !== 'students';
  if (servesEarly && named === null) {
    const place = temporaryFolder();
    await serveDraft(await openMaker(place), place);
    print(['Recorded runs are made when you open them. To publish a site, leave out --serve.']);
    return;
  }

  if (named === null) checkIsSite(folder);
  let early = null as Server | null;
  const build = async (place: string): Promise<void> => {
    const maker = await openMaker(place);
    if (servesEarly) {
      early = await serveDraft(maker, place);
      print([`${folder} is not complete yet.`]);
    }
    await finish(maker, folder);
    await addGitIgnore(place, folder);
  };
  const built = named === null ? replaceSite(folder, build) : named.fill(build);
  await built.catch((error: unknown) => {
    early?.close().closeAllConnections();
    throw error;
  });
  if (early !== null) {
    // The files have moved, so a new server takes over the address.
    const earlyPort = Number(new URL(addressOf(early)).port);
    early.close().closeAllConnections();
    await startSiteServer(folder, undefined, earlyPort);
  }
  print([`The site is ${folder}. Its stories, playgrounds and lab page need a web server.`]);
  if (flags.for === undefined)
    print(['It is for students. To include the solution, add --for everybody.']);
  if (!serve) print(HOW_TO_SERVE);
  else if (early === null) announce(await startSiteServer(folder, undefined, port), warning);
}

/** The files that the sites of earlier releases have. Those of a site for everybody must not stay in one for students. */
const SITE_FILES = [
  /\.(html|m?js|css|svg|png|jsonl?|gz|wasm|tla|cfg)$/,
  // At the top, such a file is the user's README or robots.txt.
  /\/.*\.(md|txt|ts|go)$/,
  /^(media\/|\.nojekyll$)/,
];

export async function replaceSite(
  folder: string,
  build: (draft: string) => Promise<void>,
): Promise<void> {
  const aside = await replaceOutputIn(folder, build, (path) =>
    SITE_FILES.some((pattern) => pattern.test(path)),
  );
  if (aside !== null)
    print([`Some files of the earlier site may have your changes. They are now in ${aside}.`]);
}

const GIT_HEADING =
  '# Written by raft-lab site. Git must take these files, even if a global gitignore names them.';

/** Keeps the site whole in a repository. A user's own `.gitignore` stays. */
async function addGitIgnore(draft: string, folder: string): Promise<void> {
  const old = join(folder, GIT_IGNORE);
  if (existsSync(old) && !readFileSync(old, 'utf8').startsWith(GIT_HEADING)) return;
  const lines = linesThatKeep(await filesOf(draft));
  await writeFiles(draft, new Map([[GIT_IGNORE, `${GIT_HEADING}\n${lines}`]]));
}

/** Refuses a folder that has pages, unless they are those of a site of the kit. */
export function checkIsSite(folder: string): void {
  if (!existsSync(folder) || existsSync(join(folder, SHARED_LIST))) return;
  if (!listFolderSync(folder, { recursive: true }).some((path) => path.endsWith('.html'))) return;
  if (['prelude.js', 'recorder.js'].every((name) => existsSync(join(folder, 'assets', name))))
    return;
  throw new UsageError(
    `${folder} has files, but no site of the kit. Move or delete it, or name a new folder with --out.`,
  );
}

/**
 * Makes all remaining pages.
 *
 * @throws UsageError if a site for students reveals parts of the solution.
 */
async function finish(maker: SiteMaker, folder: string): Promise<void> {
  const progress = new ProgressLine();
  const leaks = await maker
    .finish((done, all) => progress.show(`Made ${done} of ${all} parts of the site`))
    .finally(() => progress.clear());
  if (leaks.length === 0) return;
  print(leaks.map(({ file, what }) => `${file}: ${what}`));
  throw leakRefusal(folder);
}

function announce(server: Server, warning: readonly string[]): Server {
  for (const line of warning) console.error(line);
  print([`It is at ${addressOf(server)} — to stop, press Ctrl-C.`]);
  return server;
}
