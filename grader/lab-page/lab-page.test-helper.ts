/** The built lab page on a server, and the steps that a visitor takes on it. */

import { createServer } from 'node:http';
import { extname } from 'node:path';
import type { Browser, Page } from '../../.ci/tools/playwright.ts';
import { addressOf } from '../cli/servers/page-server.ts';
import type { Course } from '../grade/course/course.ts';
import type { FileMap } from '../output/folder.ts';
import { zipped } from '../publish/handout/files.ts';
import { labFiles, withServiceWorker } from '../publish/site/labs.ts';
import type { SourceFiles } from './lab-site.ts';
import { SITE } from './site.test-helper.ts';

const TYPES: Readonly<Record<string, string>> = {
  '.html': 'text/html',
  '.js': 'text/javascript',
  '.css': 'text/css',
  '.svg': 'image/svg+xml',
};
/** The site is below a path, as on GitHub Pages. */
const FOLDER = 'course/raft/';

let built: Promise<FileMap> | null = null;

function builtPage(): Promise<FileMap> {
  built ??= labFiles().then(withServiceWorker);
  return built;
}

export interface LabVisit {
  readonly page: Page;
  /** The files that the server has. A test can replace them. */
  files: FileMap;
  /** The paths that the browser has asked for. */
  readonly requested: readonly string[];
  /** The errors that the page has not caught. */
  readonly errors: readonly string[];
  /** Those errors, the errors of the console, and the failed requests, also of the service worker. */
  readonly problems: readonly string[];
  /** The server never answers a request for these paths. */
  readonly stalled: Set<string>;
  goOffline(): void;
  close(): Promise<void>;
}

/**
 * Opens the page in a new profile, with a server of its own.
 *
 * @param cores - The number of cores that the page sees.
 */
export async function visitLab(browser: Browser, cores = 2, course?: Course): Promise<LabVisit> {
  const requested: string[] = [];
  const errors: string[] = [];
  const problems: string[] = [];
  const server = createServer(({ url = '' }, response) => {
    const path = decodeURIComponent(url.slice(FOLDER.length + 1));
    const content = visit.files.get(path);
    requested.push(path);
    if (visit.stalled.has(path)) return;
    if (content === undefined) problems.push(`${path}: status 404`);
    const headers = {
      'content-type': TYPES[extname(path)] ?? 'text/plain',
      'cache-control': 'no-store',
    };
    response.writeHead(content === undefined ? 404 : 200, headers).end(content);
  });
  const context = await browser.newContext({ viewport: { width: 1366, height: 768 } });
  context.setDefaultTimeout(240_000);
  await context.addInitScript(
    `Object.defineProperty(navigator, 'hardwareConcurrency', { value: ${cores} })`,
  );
  const visit: LabVisit = {
    page: await context.newPage(),
    files: await (course === undefined ? builtPage() : labFiles(course).then(withServiceWorker)),
    requested,
    errors,
    problems,
    stalled: new Set(),
    goOffline: () => server.close().closeAllConnections(),
    async close() {
      await context.close();
      visit.goOffline();
    },
  };
  visit.page.on('pageerror', ({ message }) => errors.push(message));
  visit.page.on('pageerror', ({ stack, message }) => problems.push(stack ?? message));
  context.on('console', (one) => one.type() === 'error' && problems.push(one.text()));
  context.on('requestfailed', (one) => problems.push(`${one.url()}: ${one.failure()?.errorText}`));
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  await visit.page.goto(`${addressOf(server)}${FOLDER}lab.html`);
  return visit;
}

/** Reloads the page, whose worker for TypeScript then fails to start. */
export async function withoutTypes(page: Page): Promise<void> {
  await page.addInitScript(
    "if (self === top) Worker = class extends Worker { constructor() { super('missing.js'); } }",
  );
  await page.reload();
  await page.locator('[data-types="unavailable"]').waitFor();
}

/** Waits for the end of the round, and returns the lab's points. */
export async function pointsOn(page: Page): Promise<number> {
  return Number(await page.locator('[data-points]').getAttribute('data-points'));
}

/** Loads files as a zip, which starts a round. */
export async function loadRaft(page: Page, files: SourceFiles, name = 'raft.zip'): Promise<void> {
  const buffer = Buffer.from(zipped(new Map(Object.entries(files))));
  await page
    .locator('input[type=file]')
    .setInputFiles({ name, mimeType: 'application/zip', buffer });
  await page.getByText(`files from ${name}`).waitFor();
}

/** Replaces the text of a file in the editor. */
export async function typeFile(page: Page, path: string, text: string): Promise<void> {
  await page.getByRole('tab', { name: path, exact: true }).click();
  await page.locator('.cm-content').click();
  await page.keyboard.press('ControlOrMeta+a');
  await page.keyboard.insertText(text);
}

/** A solution of step 1 of lab 2A: the body of each stub, by its file and its name. */
const STEP_1 = [
  [
    'restart.ts',
    'restart',
    `return {
      state: {
        currentTerm: 0, votedFor: null, log: [], snapshot: null, role: 'follower', leaderId: null,
        commitIndex: 0, lastApplied: 0, votesGranted: [], nextIndex: {}, matchIndex: {},
      },
      effects: [{ type: 'setTimer', timer: 'election', ms: 150 + 150 * _env.random() }],
    };`,
  ],
  [
    'election.ts',
    'electionTimeout',
    `const { id, servers } = _env;
    if (servers.length > 1) return notWrittenYet('electionTimeout', '2A');
    return {
      state: { ..._state, currentTerm: _state.currentTerm + 1, votedFor: id, role: 'leader', leaderId: id },
      effects: [{ type: 'setTimer', timer: 'heartbeat', ms: 50 }],
    };`,
  ],
  [
    'replication.ts',
    'heartbeatTimeout',
    "return { state: _state, effects: [{ type: 'setTimer', timer: 'heartbeat', ms: 50 }] };",
  ],
] as const;

export async function typeFirstStep(page: Page): Promise<void> {
  for (const [path, name, body] of STEP_1) {
    const stub = `return notWrittenYet('${name}', '2A');`;
    await typeFile(page, path, SITE.skeleton[path]?.replace(stub, body) ?? '');
  }
}

export async function downloadWork(page: Page, path: string): Promise<void> {
  await page.getByRole('button', { name: 'My work' }).click();
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: /^Download/ }).click();
  await (await download).saveAs(path);
}
