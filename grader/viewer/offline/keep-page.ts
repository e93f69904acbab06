/** Keeps a page of the site, with every file that it loads, for a visit without a network. */
import { storeVisited } from './visited-cache.ts';

/** A file on the disk needs no cache, and a page without HTTPS cannot have one. */
const CAN_KEEP = 'serviceWorker' in navigator && location.protocol !== 'file:';

/** The paths of the kept files. Storing a file loads it again, which must not store it once more. */
const kept = new Set<string>();

/** @param worker - The address of the site's service worker. A frame can leave it to the page around it. */
export function keepPage(worker?: string): void {
  if (!CAN_KEEP) return;
  const observer = new PerformanceObserver((list) => {
    for (const { name } of list.getEntries()) keepFile(name);
  });
  addEventListener('load', () => {
    if (worker !== undefined) navigator.serviceWorker.register(worker).catch(() => {});
    keepFile(location.href);
    observer.observe({ type: 'resource', buffered: true });
  });
}

/** Keeps one file of the site. The page works without the cache, so a failure does not matter. */
export function keepFile(address: string): void {
  const { origin, pathname } = new URL(address);
  if (!CAN_KEEP || origin !== location.origin || kept.has(pathname)) return;
  kept.add(pathname);
  storeVisited(origin + pathname).catch(() => {});
}
