import { readFileSync } from 'node:fs';
import { expect } from 'vitest';
import { checkModel } from '../check/check.ts';
import { type DefaultJob, raftJobs } from './default-check.ts';
import { loadJob } from './embedded.ts';
import type { Job } from './models.ts';

export const read = (file: string): string => readFileSync(`spec/${file}`, 'utf8');
export const raft = read('Raft.tla');
export const jobs = await raftJobs('spec');

export async function check({ job, walks }: DefaultJob, text = raft) {
  const changed: Job = { ...job, modules: { 'Raft.tla': text } };
  return checkModel(await loadJob('spec', changed), { walks });
}

export function edited(right: string | RegExp, wrong: string, text = raft): string {
  const changed = text.replace(right, () => wrong);
  expect(changed).not.toBe(text);
  return changed;
}

export const definition = (name: string) =>
  new RegExp(`^${name}\\([^)]*\\) +==.*\\n(?: .*\\n)*`, 'm');
