/** Serves a built site on this machine. */
import { readFile } from 'node:fs/promises';
import type { Server } from 'node:http';
import { extname, join } from 'node:path';
import { answer, startPageServer } from './page-server.ts';

const TYPES: ReadonlyMap<string, string> = new Map([
  ['.bin', 'application/octet-stream'],
  ['.css', 'text/css'],
  ['.html', 'text/html'],
  ['.js', 'text/javascript'],
  ['.json', 'application/json'],
  ['.png', 'image/png'],
  ['.svg', 'image/svg+xml'],
  ['.wasm', 'application/wasm'],
]);

/**
 * Serves the files of a folder.
 *
 * @param port - 0 means any free port.
 */
export function startSiteServer(folder: string, port = 0): Promise<Server> {
  return startPageServer(port, async ({ url = '/' }, response) => {
    const { pathname } = new URL(url, 'http://localhost');
    const path = decodeURIComponent(pathname).replace(/\/$/, '/index.html');
    // Refuse paths that could leave the folder.
    const type = path.includes('..') ? undefined : TYPES.get(extname(path));
    const content =
      type === undefined ? null : await readFile(join(folder, path)).catch(() => null);
    if (type === undefined || content === null) {
      answer(response, 404, 'text/plain', 'There is no such page.');
    } else {
      answer(response, 200, type, content);
    }
  });
}
