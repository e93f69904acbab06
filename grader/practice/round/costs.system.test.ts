import { expect, it } from 'vitest';
import { allLabs } from '../../../labs/optional.ts';
import { LONG_TEXT } from '../../../labs/shared/extremes.ts';
import { isRaftLab, type Lab } from '../../run/lab.ts';
import { play } from '../../run/play.ts';
import { bundle } from '../../sandbox/compile/bundle.ts';
import { load } from '../../sandbox/load/load.ts';
import { ADMINISTRATOR } from '../../trace/administrator.ts';
import { judgedIn } from '../../worker/play-job.ts';
import { raftRuns } from '../../worker/raft-runs.ts';
import { costJob, costsIn, type RunCosts } from './costs.ts';

/** A student waits for these runs, so they are few and short. */
const SCENARIOS_MAX = 8;
const EVENTS_MAX = 3_000;

const SIGNALS = { calling() {}, alive() {}, keepTrace() {} };
const setting = { labs: allLabs, specification: () => null };
const subject = load(await bundle('reference'));

/** The first short scenarios in which all servers run the submission. */
function* comparedIn({ scenarios }: Lab): Generator<string> {
  for (const { id, search, isSpecified } of scenarios) {
    if (search !== undefined || isSpecified) continue;
    const judged = judgedIn({ ...setting, subject }, { scenario: id });
    const { recording, events, messages } = play({ ...judged, subject, seed: 1, record: true });
    const isOfCluster = recording?.run.puppets.every((name) => name === ADMINISTRATOR);
    // One burst of long commands would outweigh the bytes of all other runs.
    const hasLongCommand = recording?.events.some(
      (event) =>
        event.kind === 'step' &&
        event.input.type === 'clientRequest' &&
        event.input.command === LONG_TEXT,
    );
    if (isOfCluster && !hasLongCommand && messages > 0 && events <= EVENTS_MAX) yield id;
  }
}

it('records the costs of the reference in each lab of a Raft', { tags: 'renew' }, async () => {
  const doJob = raftRuns(subject, setting);
  const costs: Record<string, RunCosts | null> = {};
  for (const lab of allLabs.filter(isRaftLab)) {
    const ids = comparedIn(lab).take(SCENARIOS_MAX).toArray();
    expect(ids.length, lab.id).toBeGreaterThanOrEqual(3);
    for (const id of ids) costs[id] = costsIn(doJob(costJob(id), SIGNALS));
  }
  const rows = Object.entries(costs).map(
    ([id, one]) =>
      `  "${id}": { "messages": ${one?.messages}, "bytes": ${one?.bytes}, "writes": ${one?.writes} }`,
  );
  await expect(`{\n${rows.join(',\n')}\n}\n`).toMatchFileSnapshot('reference-costs.json');
});
