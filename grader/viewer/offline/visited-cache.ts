/**
 * The cache of the pages that a reader has visited. Pages fill it, and a service worker uses it only if the network
 * fails. So a reader with a connection always gets the newest site.
 */

/** Its keys are whole addresses, so all sites of an origin can share it. */
const CACHE = 'raft-lab-visited';

/** The service worker of the site. It lies in the site's root, because a worker serves only its own folder. */
export const OFFLINE_WORKER = 'offline.js';

const NOT_VISITED = `<!doctype html>
<html lang="en">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>No connection</title>
<main style="margin: 24px; font: 17px/1.5 system-ui, sans-serif">
<h1 style="font-size: 1.4rem">No connection</h1>
<p>The site cannot be reached. Only the pages that you have opened before work offline.</p>
</main>
</html>
`;

/** Stores a file that the page has loaded. The browser usually still has it, so this needs no second download. */
export async function storeVisited(address: string): Promise<void> {
  const response = await fetch(address, { cache: 'force-cache', priority: 'low' });
  if (response.status !== 200) return;
  // A copy, because a browser refuses a redirected response for a page.
  await (await caches.open(CACHE)).put(keyOf(address), new Response(response.body, response));
}

/** Answers a request from the network, or else from the cache. */
export async function fetchOrVisited(request: Request): Promise<Response> {
  try {
    return await fetch(request);
  } catch (error) {
    const stored = await caches.match(keyOf(request.url), { cacheName: CACHE, ignoreVary: true });
    if (stored !== undefined) return stored;
    if (request.mode !== 'navigate') throw error;
    return new Response(NOT_VISITED, { status: 503, headers: { 'content-type': 'text/html' } });
  }
}

/** Gives all addresses of a file one key: `raft/`, `raft/index.html` and `raft/index?x` are the same page. */
function keyOf(address: string): string {
  const { origin, pathname } = new URL(address);
  return origin + pathname.replace(/(index)?(\.html)?$/, '');
}
