/** Keeps a page of the site, with every file that it loads, for a visit without a network. */
import { storeVisited } from './visited-cache.ts';

export interface OfflineParts {
  /** The address of the site's service worker. A frame can leave it to the page around it. */
  readonly worker?: string | undefined;
  /** The files that the page's Web Workers load, which the page cannot observe. */
  readonly files?: readonly string[] | undefined;
}

/** Does nothing for a file on the disk or without HTTPS. The page works without the cache, so failures do not matter. */
export function keepPage({ worker, files = [] }: OfflineParts): void {
  if (!('serviceWorker' in navigator) || location.protocol === 'file:') return;
  // Storing a file loads it again, and the observer sees that too.
  const seen = new Set<string>();
  const keep = (address: string): void => {
    const { origin, pathname } = new URL(address, location.href);
    if (origin !== location.origin || seen.has(pathname)) return;
    seen.add(pathname);
    storeVisited(origin + pathname).catch(() => {});
  };
  const observer = new PerformanceObserver((list) => {
    for (const { name } of list.getEntries()) keep(name);
  });
  addEventListener('load', () => {
    if (worker !== undefined) navigator.serviceWorker.register(worker).catch(() => {});
    for (const address of [location.href, ...files]) keep(address);
    observer.observe({ type: 'resource', buffered: true });
  });
}
