/** Serves a saved page, and the files beside and below it, to a browser that cannot read this machine's disk. */
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { addressOf, answer, startPageServer, unescaped } from './page-server.ts';

const BROWSER_WAIT_MS = 20_000;

/** Serves until `use` has ended, and the browser has the page or its time is up. */
export async function serveFile(file: string, use: (url: string) => Promise<void>): Promise<void> {
  // Pages have solutions and grades, and other users of this machine can reach the port.
  const secret = randomUUID();
  const anyFreePort = 0;
  const server = await startPageServer(anyFreePort, async ({ url = '' }, response) => {
    // An address is `/<secret>/<path below the file's folder>`. A backslash separates names too, as it does on Windows.
    const withoutQuery = url.replace(/\?.*/, '');
    const [, key, ...names] = unescaped(withoutQuery).split(/[/\\]/);
    const path = join(dirname(file), ...names);
    const isAllowed = key === secret && !names.includes('..');
    const content = isAllowed ? await readFile(path).catch(() => null) : null;
    if (content === null) return answer(response, 404, 'text/plain', 'There is no such page.');
    response.on('close', () => server.emit('served'));
    if (path.endsWith('.gz')) answer(response, 200, 'application/gzip', content);
    else answer(response, 200, path.endsWith('.html') ? 'text/html' : 'text/plain', `${content}`);
  });
  const signal = AbortSignal.timeout(BROWSER_WAIT_MS);
  const servedOrTimedOut = once(server, 'served', { signal }).catch(() => {});
  await Promise.all([
    servedOrTimedOut,
    use(`${addressOf(server)}${secret}/${encodeURIComponent(basename(file))}`),
  ]).finally(() => server.close().closeAllConnections());
}
