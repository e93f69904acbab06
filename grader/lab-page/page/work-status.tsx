/** Says where the work is, and when it was last downloaded. A browser can delete it, so the page asks for a copy. */
import { saveFile } from '../../viewer/save-file.ts';
import type { BenchProps, Workbench } from './workbench.ts';

export const TIME = new Intl.DateTimeFormat('en-GB', { dateStyle: 'medium', timeStyle: 'medium' });

export function WorkStatus({ bench }: BenchProps) {
  return (
    <p class="work-status">
      Your work is only in this browser. {lastDownloadText(bench)}{' '}
      {bench.work.needsDownload.value && (
        <button type="button" onClick={() => download(bench)}>
          Save a copy
        </button>
      )}
    </p>
  );
}

export function lastDownloadText({ work }: Workbench): string {
  const last = work.downloaded.value;
  if (last === null) return 'Not downloaded yet.';
  const state = work.needsDownload.value ? 'Changed since the download of' : 'Downloaded on';
  return `${state} ${TIME.format(last.time)}.`;
}

export function download({ work }: Workbench): void {
  saveFile(work.download());
}
