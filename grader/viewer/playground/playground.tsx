/** The page of `raft-lab play`: the playground with the user's own Raft. */
import { signal } from '@preact/signals';
import { render } from 'preact';
import type { CodeReport } from '../../run/report/failure-text.ts';
import { type TimedSchedule, withoutTimes } from '../../run/timed-schedule.ts';
import type { CompiledCode } from '../../sandbox/compiled-code.ts';
import { type Recorded, traceText } from '../../trace/file.ts';
import { readAddress } from '../address.ts';
import type { AnyStory } from '../stories/record.ts';
import { Playground } from './playground-app.tsx';
import type { PlaygroundState } from './playground-state.ts';
import { newPlayground } from './worker-runner.ts';

/** The built submission, or the reason why the build failed. */
type CodeVersion = { readonly bundle: CompiledCode } | { readonly problem: string };

const WORKER = '/worker.js';
const NO_SERVER = '`raft-lab play` does not answer. Start it again.';
const playground = newPlayground(WORKER);
/** Another Raft that gets the same steps. */
const beside = signal<PlaygroundState | null>(null);
const warning = signal('');
let stories: readonly AnyStory[] | null = null;

async function loadStories(): Promise<readonly AnyStory[]> {
  stories ??= await (await fetch('/stories')).json();
  return stories ?? [];
}

/** Saves the steps as a test, without their times. */
async function save(played: TimedSchedule): Promise<string> {
  const body = JSON.stringify(withoutTimes(played));
  const response = await fetch('/schedules', { method: 'POST', body });
  return response.text();
}

/** Asks the server, which has the diagnosis, for the lines behind a failure. */
async function locate(run: Recorded): Promise<CodeReport> {
  const response = await fetch('/locate', { method: 'POST', body: traceText(run) }).catch(() => {
    throw new Error(NO_SERVER);
  });
  if (!response.ok) throw new Error(await response.text());
  return response.json();
}

/** Fetches a built Raft. `Missing` is the type of the server's answer if it has none; `never` if it always has one. */
async function codeAt<Missing>(path: string): Promise<Missing | CodeVersion> {
  try {
    const response = await fetch(path);
    return response.ok ? await response.json() : { problem: await response.text() };
  } catch {
    return { problem: NO_SERVER };
  }
}

/** True if a file was saved after the last build began. */
let isStale = false;

/** Asks for one build at a time, so that a slow one never replaces a newer one. */
async function loadCode(): Promise<void> {
  isStale = true;
  if (playground.isBuilding.value) return;
  playground.isBuilding.value = true;
  let code: CodeVersion;
  do {
    isStale = false;
    code = await codeAt<never>('/code');
  } while (isStale);
  playground.isBuilding.value = false;
  if ('problem' in code) playground.problem.value = code.problem;
  else playground.load(code.bundle);
}

/** Loads the other Raft, if there is one, and lets it follow the user's steps. */
async function loadOther(): Promise<void> {
  const code = await codeAt<null>('/beside');
  if (code === null) return;
  if ('problem' in code) {
    warning.value = `The other Raft cannot run: ${code.problem}`;
    return;
  }
  const other = newPlayground(WORKER);
  other.load(code.bundle);
  playground.schedule.subscribe((schedule) => other.follow(schedule));
  beside.value = other;
}

/** Fetches the run that the command line has named. Once the address has a run, that one counts. */
async function loadRun(): Promise<TimedSchedule | null> {
  return readAddress().fields['run'] === undefined ? (await fetch('/run')).json() : null;
}

const run = await loadRun();
new EventSource('/changes').onmessage = loadCode;
void loadCode();
void loadOther();
render(
  <Playground
    title="Your Raft, step by step"
    playground={playground}
    beside={beside}
    warning={warning}
    run={run}
    loadStories={loadStories}
    save={save}
    locate={locate}
  />,
  document.getElementById('app') as HTMLElement,
);
