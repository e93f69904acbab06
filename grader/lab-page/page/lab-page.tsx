/**
 * The main script of the lab page, on which a student does the labs in a browser. It loads the site's data, and draws
 * the three panes: the guide, the code and the result. The address can name a lab, as in `lab.html#2B`,
 * and it keeps the view of the playground and of a story.
 */

import { computed, effect } from '@preact/signals';
import { render } from 'preact';
import { visible } from '../../base/text/visible.ts';
import { readAddress, writeAddress } from '../../viewer/address.ts';
import { loadReportProgram } from '../engine/watched-worker.ts';
import { changedPaths } from '../files/changes.ts';
import { loadLabSite } from '../lab-site.ts';
import { keepOffline } from '../offline/keep-offline.ts';
import { TypesClient } from '../types/types-client.ts';
import { CodePane } from './code-pane.tsx';
import { Guide } from './guide.tsx';
import { keepFocusIn } from './keep-focus.ts';
import { ResultPane } from './result-pane.tsx';
import { TopBar } from './top-bar.tsx';
import { keepDialogsInAddress, PlaygroundDialog, StoryDialog } from './viewer-dialog.tsx';
import { Workbench } from './workbench.ts';

const PANES = [
  ['guide', 'Guide'],
  ['code', 'Code'],
  ['result', 'Result'],
] as const;

const app = document.getElementById('app') as HTMLElement;
// `start-guard.ts` reports any error before the page is drawn.
const site = await loadLabSite();
const bench = new Workbench(site);
await bench.begin(bench.labWith(labInAddress()));
const types = new TypesClient();
const offline = keepOffline();
keepFocusIn(app);

function labInAddress(): string {
  return readAddress().name.toUpperCase();
}

/**
 * The page asks the browser never to evict its storage. Firefox passes that question on to the user, so the page asks
 * only once, and only when there is work to lose.
 */
let hasAskedToKeep = false;

function run(): void {
  if (!hasAskedToKeep && bench.work.needsDownload.value) {
    hasAskedToKeep = true;
    // A page without HTTPS has no `storage`.
    navigator.storage?.persist().catch(() => {});
  }
  bench.run();
  bench.pane.value = 'result';
}

function LabPage() {
  return (
    <div
      class="lab"
      data-pane={bench.pane}
      data-offline={offline.isReady.value ? 'ready' : undefined}
    >
      <TopBar bench={bench} onRun={run} />
      <main>
        <Notices />
        <Guide bench={bench} />
        <CodePane bench={bench} types={types} />
        <ResultPane bench={bench} />
      </main>
      <nav class="panes" aria-label="Parts of the page">
        {PANES.map(([pane, name]) => (
          <button
            key={pane}
            type="button"
            aria-current={bench.pane.value === pane}
            onClick={() => {
              bench.pane.value = pane;
            }}
          >
            {name}
          </button>
        ))}
      </nav>
      <PlaygroundDialog bench={bench} />
      <StoryDialog bench={bench} />
    </div>
  );
}

function Notices() {
  const { message, work } = bench;
  return (
    <div class="notices" role="status">
      {work.notice.value !== null && <p>{visible(work.notice.value)}</p>}
      {offline.hasNewer.value && <p>There is a newer version of this page. Reload to get it.</p>}
      {message.value !== '' && (
        <p>
          {message}
          <button
            type="button"
            onClick={() => {
              message.value = '';
            }}
          >
            Dismiss
          </button>
        </p>
      )}
    </div>
  );
}

addEventListener('hashchange', () => {
  const lab = bench.labWith(labInAddress());
  writeAddress({ name: lab.id });
  bench.begin(lab).catch(() => {
    bench.reportOffline(`Lab ${lab.id}`);
    writeAddress({ name: bench.lab.value.id });
  });
});
// Ctrl+S and Ctrl+Enter run the lab.
addEventListener(
  'keydown',
  (event) => {
    const isCommand = (event.ctrlKey || event.metaKey) && !event.altKey && !event.shiftKey;
    if (!isCommand || !['s', 'enter'].includes(event.key.toLowerCase())) return;
    event.preventDefault();
    event.stopPropagation();
    run();
  },
  // The editor has its own meaning for Ctrl+Enter.
  { capture: true },
);
effect(() => {
  document.title = `Lab ${bench.lab.value.id}: ${bench.lab.value.title}`;
  // Each tab keeps its own lab, also after a reload.
  writeAddress({ name: bench.lab.value.id });
});
// The code for reports is large. It loads as soon as there is work that can fail, or else when a report needs it.
effect(() => {
  if (changedPaths(bench.work.files.value, site.skeleton).length > 0)
    loadReportProgram().catch(() => {});
});
keepDialogsInAddress(bench);
render(<LabPage />, app);

// TypeScript is several times as large as the page, so it waits for the first verdict on a Raft.
const hasVerdict = computed(() => {
  const results = bench.tla.value === null ? bench.results.value : null;
  return results !== null && (results.grades.size > 0 || !results.isPlaying);
});
await new Promise((resolve) =>
  hasVerdict.subscribe((has) => {
    if (has) resolve(null);
  }),
);
await types.load(site.compilerOptions);
