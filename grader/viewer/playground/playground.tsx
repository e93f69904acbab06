/** The page of `raft-lab play`: the playground with the user's own Raft. */
import { signal } from '@preact/signals';
import { render } from 'preact';
import type { Bundle } from '../../grade/sandbox/bundle.ts';
import type { AnyStory } from '../stories/record.ts';
import { Playground } from './playground-app.tsx';
import type { PlaygroundState } from './playground-state.ts';
import type { TimedSchedule } from './protocol.ts';
import { newPlayground } from './worker-runner.ts';

/** The bundled submission, or the reason why bundling failed. */
type CodeVersion = { readonly bundle: Bundle } | { readonly problem: string };

const WORKER = '/worker.js';
const playground = newPlayground(WORKER);
/** Another Raft that gets the same steps. */
const beside = signal<PlaygroundState | null>(null);
let stories: readonly AnyStory[] | null = null;

async function loadStories(): Promise<readonly AnyStory[]> {
  stories ??= await (await fetch('/stories')).json();
  return stories ?? [];
}

/** Saves the steps as a test, without their times. */
async function save(played: TimedSchedule): Promise<string> {
  const schedule = { ...played, steps: played.steps.map(({ at: _, ...step }) => step) };
  const response = await fetch('/schedules', { method: 'POST', body: JSON.stringify(schedule) });
  return response.text();
}

async function loadCode(): Promise<void> {
  const code: CodeVersion = await (await fetch('/code')).json();
  if ('problem' in code) playground.problem.value = code.problem;
  else playground.load(code.bundle);
}

async function loadOther(): Promise<void> {
  const code: CodeVersion | null = await (await fetch('/beside')).json();
  if (code === null || 'problem' in code) return;
  const other = newPlayground(WORKER);
  other.load(code.bundle);
  playground.schedule.subscribe((schedule) => other.follow(schedule));
  beside.value = other;
}

new EventSource('/changes').onmessage = loadCode;
void loadCode();
void loadOther();
render(
  <Playground
    title="Your Raft, step by step"
    playground={playground}
    beside={beside}
    loadStories={loadStories}
    save={save}
  />,
  document.getElementById('app') as HTMLElement,
);
