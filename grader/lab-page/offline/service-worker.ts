/**
 * Serves the lab page from the browser's cache.
 *
 * Each build has its own worker and its own cache. The worker takes over only when it has all files, so a reload never
 * gets a mix of two builds.
 */

/** The build puts these in: a hash of all files, and the hash of each by its address. */
declare const LAB_BUILD: {
  readonly version: string;
  readonly files: Readonly<Record<string, string>>;
};

/** The parts of a service worker's types that this file uses. TypeScript cannot have them beside those of a page. */
interface OfflineEvent {
  readonly request: Request;
  waitUntil(work: Promise<unknown>): void;
  respondWith(response: Promise<Response>): void;
}
declare const self: {
  readonly registration: { readonly scope: string };
  readonly clients: { claim(): Promise<void> };
  skipWaiting(): Promise<void>;
  addEventListener(type: string, listener: (event: OfflineEvent) => void): void;
};

const { version, files } = LAB_BUILD;
/** Several sites can share an origin, and with it the caches. */
const PREFIX = `raft-lab ${self.registration.scope} `;
const CACHE = PREFIX + version;
const FOLDER = new URL('.', self.registration.scope).href;

self.addEventListener('install', (event) => event.waitUntil(install()));
self.addEventListener('activate', (event) => event.waitUntil(activate()));
self.addEventListener('message', (event) => event.waitUntil(self.clients.claim()));
self.addEventListener('fetch', (event) => {
  const { method, url } = event.request;
  if (method !== 'GET' || !url.startsWith(FOLDER)) return;
  const path = url.slice(FOLDER.length).replace(/[?#].*/, '');
  // Some hosts redirect `lab.html` to `lab`.
  const name = [path, `${path}.html`].find((one) => Object.hasOwn(files, one));
  if (name !== undefined || path.startsWith('lab/'))
    event.respondWith(answer(name ?? path, event.request));
});

async function install(): Promise<void> {
  const isNew = !(await caches.has(CACHE));
  const cache = await caches.open(CACHE);
  const stored = Object.entries(files).map(async ([name, hash]) => {
    // Some hosts add scripts to pages. Any other difference means that the site is being replaced.
    const integrity = name.endsWith('.html') ? '' : hash;
    const response = await fetch(name, { cache: 'no-cache', integrity });
    if (!response.ok) throw new Error(`${name} answers with status ${response.status}`);
    // A copy, because a browser refuses a redirected response for a page.
    await cache.put(name, new Response(response.body, response));
  });
  try {
    await Promise.all(stored);
  } catch (error) {
    // Otherwise the next `activate` would keep this cache instead of the one in use.
    if (isNew) await caches.delete(CACHE);
    throw error;
  }
  await self.skipWaiting();
}

/** The cache before this one stays, because an open page may still load its parts. */
async function activate(): Promise<void> {
  const others = (await caches.keys()).filter((key) => key.startsWith(PREFIX) && key !== CACHE);
  await Promise.all(others.slice(0, -1).map((key) => caches.delete(key)));
  await self.clients.claim();
}

/** A damaged cache must not lock the student out. */
async function answer(name: string, request: Request): Promise<Response> {
  return (await cached(name).catch(() => undefined)) ?? (await fetch(request));
}

async function cached(name: string): Promise<Response | undefined> {
  const own = await caches.match(name, { cacheName: CACHE, ignoreVary: true });
  return own ?? (await caches.match(name, { ignoreVary: true }));
}
