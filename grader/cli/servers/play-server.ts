/**
 * The server of `raft-lab play`. It serves the playground's page and the student's compiled Raft, which runs in a Web
 * Worker of the browser. It tells the page when the student saves a file, saves the page's runs as tests, and finds
 * the student's lines behind their failures.
 */

import type { IncomingMessage, Server, ServerResponse } from 'node:http';
import { allLabs } from '../../../labs/optional.ts';
import { HttpError } from '../../base/http/http-error.ts';
import type { CodeReport } from '../../run/report/failure-text.ts';
import { readSchedule, ScheduleError } from '../../run/search/file.ts';
import { labsOfSchedule } from '../../run/search/newest-lab.ts';
import { SubmissionError } from '../../run/submission-error.ts';
import type { TimedSchedule } from '../../run/timed-schedule.ts';
import { isExtended } from '../../trace/administrator.ts';
import { recordedStories } from '../../viewer/bundles/recorded-stories.ts';
import { viewerFile } from '../../viewer/bundles/viewer-files.ts';
import { compile } from '../../worker/local/compile.ts';
import { saveSchedule } from '../../worker/local/saved-schedules.ts';
import { watchSaves } from '../watch/saves.ts';
import { answer, bodyOf, openStream, startPageServer } from './page-server.ts';

/** The worker runs the student's code, so this policy allows nothing but computation. */
const WORKER_POLICY = "default-src 'none'; script-src 'self' 'unsafe-eval' blob:";

const NO_RAFT = { problem: 'No Raft is loaded. To watch a story, click "More" and "Stories".' };

export interface PlayServerOptions {
  /** The folder of another Raft that gets the same steps. */
  readonly beside?: string;
  /** The run that the page opens with. */
  readonly run?: TimedSchedule | null;
  /** Loads no Raft. */
  readonly stories?: true;
  /** A free port by default. */
  readonly port?: number;
}

/** Serves the playground for a submission. */
export async function startPlayServer(
  folder: string,
  { beside, stories, run = null, port = 0 }: PlayServerOptions = {},
): Promise<Server> {
  const pages = new Set<ServerResponse>();
  const server = await startPageServer(port, (request, response) =>
    respond({ folder, beside, stories, run, pages }, request, response),
  );
  const stop = watchSaves(folder, (file) => {
    // The page itself saves runs as `schedules/played…`. They do not change the code.
    // The dot in the pattern matches a slash or a backslash.
    if (/^schedules.played/.test(file)) return;
    for (const page of pages) page.write('data: changed\n\n');
  });
  server.on('close', stop);
  return server;
}

interface Served {
  readonly folder: string;
  readonly beside: string | undefined;
  readonly stories: true | undefined;
  readonly run: TimedSchedule | null;
  /** The pages that wait for changes. */
  readonly pages: Set<ServerResponse>;
}

async function respond(
  { folder, beside, stories, run, pages }: Served,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  switch (`${request.method} ${request.url}`) {
    case 'GET /':
      answer(
        response,
        200,
        'text/html',
        await viewerFile('grader/viewer/playground/playground.tsx'),
      );
      break;
    case 'GET /worker.js':
      response.setHeader('content-security-policy', WORKER_POLICY);
      answer(
        response,
        200,
        'text/javascript',
        await viewerFile('grader/viewer/playground/playground-worker.ts'),
      );
      break;
    case 'GET /code':
      answer(
        response,
        200,
        'application/json',
        JSON.stringify(stories ? NO_RAFT : await codeOf(folder)),
      );
      break;
    case 'GET /beside':
      answer(
        response,
        200,
        'application/json',
        JSON.stringify(await codeOf(beside, { isQuoted: false })),
      );
      break;
    case 'GET /run':
      answer(response, 200, 'application/json', JSON.stringify(run));
      break;
    case 'GET /stories':
      answer(response, 200, 'application/json', await recordedStories());
      break;
    case 'GET /changes':
      openStream(response);
      pages.add(response);
      request.on('close', () => pages.delete(response));
      break;
    case 'POST /schedules':
      answer(response, 200, 'text/plain', await save(folder, await bodyOf(request)));
      break;
    case 'POST /locate': {
      const report = await locate(folder, await bodyOf(request));
      answer(response, 200, 'application/json', JSON.stringify(report));
      break;
    }
    default:
      answer(response, 404, 'text/plain', 'There is no such page.');
  }
}

/**
 * Compiles the Raft in a folder, for the page. Returns the bundle, or the reason why there is none.
 *
 * @param options - `isQuoted` includes the source text. The Raft of `--beside` goes without, since it may be a
 *   solution.
 */
async function codeOf(
  folder: string | undefined,
  options = { isQuoted: true },
): Promise<object | null> {
  if (folder === undefined) return null;
  try {
    return { bundle: await compile(folder, options) };
  } catch (error) {
    if (error instanceof SubmissionError) return { problem: error.message };
    throw error;
  }
}

/** Finds the lines behind the failure in a trace. That runs the student's code, so it needs a sandboxed worker. */
async function locate(folder: string, trace: string): Promise<CodeReport> {
  const { buildPrograms } = await import('../../grade/build.ts');
  const { Session } = await import('../../grade/session.ts');
  const session = await Session.open({
    folder,
    programs: await buildPrograms(),
    labs: [],
    seedChoice: { firstSeed: 1 },
    sandbox: 'process',
    jobs: 1,
  });
  try {
    return await session.locate(trace);
  } finally {
    await session.close();
  }
}

/** Saves a run from the page as a schedule in the folder. Returns a sentence that says how to run it as a test. */
async function save(folder: string, text: string): Promise<string> {
  try {
    const schedule = readSchedule(text);
    const file = await saveSchedule(folder, 'played', schedule);
    // A run for labs 2F to 2H needs its lab in the command, because `raft-lab lab` alone runs only 2A to 2E.
    const needsLab = isExtended(schedule) || schedule.slowDisks;
    const labArgument = needsLab ? ` ${labsOfSchedule(allLabs, schedule)[0]?.id}` : '';
    return `Saved as ${file}. \`raft-lab lab${labArgument}\` plays it first.`;
  } catch (error) {
    if (error instanceof ScheduleError) throw new HttpError(400, error.message);
    throw error;
  }
}
