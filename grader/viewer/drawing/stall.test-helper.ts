import { signal } from '@preact/signals';
import { expect } from 'vitest';
import { failedIn } from '../pictures.test-helper.ts';
import { pictureOf } from './picture.ts';
import { RunView } from './run-view.ts';
import { stalledRun } from './stall.ts';

export async function stalledView(mutant: string, scenario: string) {
  const { verdict, recording } = await failedIn(mutant, scenario);
  expect(verdict).toBe('no progress');
  const run = stalledRun(pictureOf(recording));
  return { events: recording.events, run, runView: new RunView(signal(run)) };
}
