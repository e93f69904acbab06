/**
 * Knows whether the site can be reached. The browser keeps the whole lab page for use offline, but of the other pages
 * only the visited ones. `navigator.onLine` cannot tell: it is true on any network, and false although `localhost` works.
 */
import { type ReadonlySignal, signal } from '@preact/signals';
import { LAB_FILES } from '../lab-site.ts';

/** A site that takes longer than this counts as slow, and not as gone. Later, a browser would block a new tab. */
const PATIENCE_MS = 800;

const isReached = signal(true);
/** The result of the last {@link checkSite}. */
export const isSiteReachable: ReadonlySignal<boolean> = isReached;

export async function checkSite(): Promise<boolean> {
  // The service worker answers only GET, so this request goes to the network.
  const request = fetch(LAB_FILES.page, { method: 'HEAD', cache: 'no-store' }).then(
    () => true,
    () => false,
  );
  const noted = request.then((hasAnswered) => {
    isReached.value = hasAnswered;
    return hasAnswered;
  });
  return Promise.race([
    noted,
    new Promise<true>((resolve) => setTimeout(resolve, PATIENCE_MS, true)),
  ]);
}

/** Checks the site whenever the browser sees a change of the network, and at each return to the tab while it is gone. */
export function watchSite(): void {
  for (const event of ['online', 'offline']) addEventListener(event, () => void checkSite());
  addEventListener('focus', () => {
    if (!isReached.value) void checkSite();
  });
}
