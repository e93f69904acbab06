/** Compares the runs of the solution in Go with those of the reference. */
import { join } from 'node:path';
import type { Lab } from '../../run/lab.ts';
import { play } from '../../run/play.ts';
import type { Scenario } from '../../run/scenario.ts';
import type { Subject } from '../../run/subject.ts';
import { ROOT } from '../../sandbox/root.ts';
import { GO_SOLUTION } from '../../testing/go.test-helper.ts';
import { RunHash } from '../../trace/hash.ts';
import { loadRaft } from '../../worker/load-raft.ts';
import { compile } from '../../worker/local/compile.ts';

let loaded: Promise<readonly Subject[]> | undefined;

/** Returns the verdict and the hash of each scenario's first run: of the solution, and of the reference. */
export async function hashesOfBoth(lab: Lab, scenarios: readonly Scenario[]): Promise<string[][]> {
  loaded ??= Promise.all(
    [GO_SOLUTION, join(ROOT, 'reference')].map(async (folder) => loadRaft(await compile(folder))),
  );
  return (await loaded).map((subject) =>
    scenarios.map((scenario) => {
      const { properties } = lab;
      const { verdict, text, recording } = play({
        scenario,
        seed: 1,
        subject,
        properties,
        record: true,
      });
      const hash = new RunHash();
      for (const event of recording?.events ?? []) hash.add(event);
      return `${scenario.id} ${verdict} ${text} ${hash.digest()}`;
    }),
  );
}
