/** Installs the service worker that keeps the lab page for use without a network. */
import { type ReadonlySignal, signal } from '@preact/signals';
import { firstWorkerStart } from '../engine/watched-worker.ts';
import { LAB_FILES } from '../lab-site.ts';
import { checkSite, watchSite } from './site-reach.ts';

export interface OfflineState {
  /** True once the browser has all files of the page. It stays false on a site without HTTPS. */
  readonly isReady: ReadonlySignal<boolean>;
  /** True if a reload would show a newer version of the page. */
  readonly hasNewer: ReadonlySignal<boolean>;
}

export function keepOffline(): OfflineState {
  const [isReady, hasNewer] = [signal(false), signal(false)];
  async function install(): Promise<void> {
    const { serviceWorker } = navigator;
    // The worker of the other pages has control until the lab's own is installed.
    const hasControl = (): boolean =>
      serviceWorker.controller?.scriptURL.endsWith(LAB_FILES.serviceWorker) === true;
    isReady.value = hasControl();
    serviceWorker.addEventListener('controllerchange', () => {
      if (!hasControl()) return;
      // If a worker had control before, the new one belongs to a newer build.
      hasNewer.value = isReady.value;
      isReady.value = true;
    });
    // The first installation fetches all files, and must not delay the first verdict.
    if (!isReady.value) await firstWorkerStart;
    // The scope is a prefix: it has `lab.html` and `lab/`, and not the home page.
    const registration = await serviceWorker.register(LAB_FILES.serviceWorker, {
      scope: 'lab',
      updateViaCache: 'none',
    });
    // A reload with Shift bypasses the worker, so the page asks it to take control.
    if (!hasControl()) registration.active?.postMessage('claim');
    await registration.update();
  }
  // The page works without the worker, and an update fails whenever there is no network.
  install().catch(checkSite);
  watchSite();
  return { isReady, hasNewer };
}
