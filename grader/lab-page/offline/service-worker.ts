/**
 * The service worker that serves the lab page from the browser's cache, so that the page works offline.
 *
 * Each build of the site has its own worker and its own cache. The worker takes over only when it has all files, so a
 * reload never gets a mix of two builds.
 */
import { fetchOrVisited } from '../../viewer/offline/visited-cache.ts';

/** The site's build defines this constant: `version` is a hash of all files, and `files` has each file's hash. */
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
// A page that was loaded without this worker sends a message to come under its control, see `keep-offline.ts`.
self.addEventListener('message', (event) => event.waitUntil(self.clients.claim()));
self.addEventListener('fetch', (event) => {
  const { method, url } = event.request;
  if (method !== 'GET' || !url.startsWith(FOLDER)) return;
  // The path within the site, without a query or a fragment.
  const path = url.slice(FOLDER.length).replace(/[?#].*/, '');
  // Some hosts redirect `lab.html` to `lab`.
  const name = [path, `${path}.html`].find((one) => Object.hasOwn(files, one));
  // A file in `lab/` that this build lacks may be in the cache of the previous one.
  if (name !== undefined || path.startsWith('lab/'))
    event.respondWith(answer(name ?? path, event.request));
  // The scope also has the handouts in `labs/`, which the site's own worker then cannot serve.
  else event.respondWith(fetchOrVisited(event.request));
});

/** Downloads all files of this build into its cache. If one fails, the previous worker stays in charge. */
async function install(): Promise<void> {
  const isNew = !(await caches.has(CACHE));
  const cache = await caches.open(CACHE);
  const stored = Object.entries(files).map(async ([name, hash]) => {
    // A file with another hash belongs to another build, and fails the installation. HTML is not checked, because some
    // hosts add scripts to it.
    const integrity = name.endsWith('.html') ? '' : hash;
    const response = await fetch(name, { cache: 'no-cache', integrity });
    if (!response.ok) throw new Error(`${name} answers with status ${response.status}`);
    // A copy, because a browser refuses a redirected response for a page.
    await cache.put(name, new Response(response.body, response));
  });
  try {
    await Promise.all(stored);
  } catch (error) {
    // `activate` keeps the newest of the other caches. That must be the one in use, and not this incomplete one.
    if (isNew) await caches.delete(CACHE);
    throw error;
  }
  await self.skipWaiting();
}

/** Deletes the caches of older builds. The previous one stays, because an open page may still load files from it. */
async function activate(): Promise<void> {
  const others = (await caches.keys()).filter((key) => key.startsWith(PREFIX) && key !== CACHE);
  await Promise.all(others.slice(0, -1).map((key) => caches.delete(key)));
  await self.clients.claim();
}

/** Answers from the cache, or else from the network. So a damaged cache does not lock the student out. */
async function answer(name: string, request: Request): Promise<Response> {
  return (await cached(name).catch(() => undefined)) ?? (await fetch(request));
}

/** Looks in this build's cache, and then in all others, for a page of the previous build. */
async function cached(name: string): Promise<Response | undefined> {
  const ofThisBuild = await caches.match(name, { cacheName: CACHE, ignoreVary: true });
  return ofThisBuild ?? (await caches.match(name, { ignoreVary: true }));
}
