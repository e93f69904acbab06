import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { labs } from '../../labs/index.ts';
import { RunHash } from '../trace/hash.ts';
import { loadSubmission } from '../worker/local/load-submission.ts';
import { play } from './play.ts';
import type { Subject } from './subject.ts';

const REFERENCE = fileURLToPath(new URL('../../reference/', import.meta.url));

/** Ten runs of the reference and the first 16 digits of their hashes. */
const PINNED = {
  '2A.1 seed 1': '7ac0e3776fadea55',
  '2A.3 seed 2': '573c9596bd519522',
  '2A.9 seed 3': '5fed66470f540b69',
  '2A.20 seed 4': '15baaf787af16550',
  '2A.33 seed 5': 'cb3f96ff7032cf39',
  '2B.4 seed 6': '19560e520f9abecc',
  '2B.8 seed 7': '62be89f1fc888aef',
  '2B.27 seed 8': 'dc8f15d8b3c78f86',
  '2B.37 seed 9': 'eb39bf6748889e9e',
  '2B.54 seed 10': '21310ea785f392df',
};

const WHAT_IT_MEANS = `
A run of the reference has another hash than before.
Did you change the reference, a scenario, the simulator, its random numbers, or the fields of an event? Then each seed
now gives another run. If you intended this, copy the received hashes into the table of this file, and say in the commit
message what changed the runs.
Did you change none of these, or do the hashes differ between machines or calls? Then a run depends on something besides
its seed: a clock, a random number without a stream, the order of a Set that was filled elsewhere, or the rounding of a
number. Find the cause before you change the table.
`;

function hashOf(subject: Subject, run: string): string {
  const [id = '', , seed] = run.split(' ');
  for (const { scenarios, properties } of labs) {
    const scenario = scenarios.find((one) => one.id === id);
    if (scenario === undefined) continue;
    const result = play({ scenario, seed: Number(seed), subject, properties, record: true });
    const hash = new RunHash();
    for (const event of result.recording?.events ?? []) hash.add(event);
    return result.verdict === 'passed' ? hash.digest().slice(0, 16) : result.verdict;
  }
  return 'there is no such scenario';
}

it('ten runs of the reference have their known hashes', async () => {
  const { subject } = await loadSubmission(REFERENCE);
  const found = Object.keys(PINNED).map((run) => [run, hashOf(subject, run)]);
  expect(Object.fromEntries(found), WHAT_IT_MEANS).toEqual(PINNED);
});
