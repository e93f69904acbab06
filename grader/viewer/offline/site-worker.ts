/** The service worker that opens the visited pages of the site without a network. The lab page has its own. */
import { fetchOrVisited } from './visited-cache.ts';

/** The parts of a service worker's types that this file uses. TypeScript cannot have them beside those of a page. */
interface SiteFetchEvent {
  readonly request: Request;
  respondWith(response: Promise<Response>): void;
}
declare const self: {
  addEventListener(type: 'fetch', listener: (event: SiteFetchEvent) => void): void;
};

self.addEventListener('fetch', (event) => {
  if (event.request.method === 'GET') event.respondWith(fetchOrVisited(event.request));
});
