/** Measures labs 3A to 3D: the cost of a grading, and the reference service on all correct Rafts. */
import { allLabs } from '../../../labs/optional.ts';
import { labsOf } from '../../mutants/labs.ts';
import { codeOf } from '../../mutants/mutation-test.ts';
import { variants } from '../../mutants/variants.ts';
import { hasFeature, SERVICE_FILE, serviceLabs } from '../../run/lab.ts';
import { bundle } from '../../sandbox/compile/bundle.ts';
import { load } from '../../sandbox/load/load.ts';
import { loadService } from '../../sandbox/load/load-service.ts';
import { playService } from '../../service/play.ts';
import { isServiceScenario } from '../../service/scenario.ts';
import { onOwnRaft } from '../common/own-raft.ts';
import { inKit } from '../places.ts';
import { gradeReference, line } from './grading.ts';
import { median } from './median.ts';

const ROUNDS = 3;

export async function* measureService(): AsyncGenerator<string> {
  const labs = serviceLabs(allLabs).flatMap(({ id }) => ['--lab', id]);
  const times: number[] = [];
  for (let round = 1; round <= ROUNDS; round++) {
    times.push((await gradeReference(inKit('.'), labs)).processor);
  }
  const time = median(times, (value) => value);
  yield line(
    time,
    `seconds of processor time to grade the reference in lab 3: the median of ${ROUNDS}`,
  );
  yield* playOnRafts();
}

/**
 * Runs the reference service on correct Rafts instead of the ideal log, and yields each failure. On the reference Raft,
 * it runs every scenario that does not need the ideal log. On a variant, it runs only the scenarios that are searches.
 */
async function* playOnRafts(): AsyncGenerator<string> {
  const subject = loadService(await bundle(inKit('reference'), { main: SERVICE_FILE }));
  const all = onOwnRaft(allLabs, ['own']).flatMap((lab) => lab.scenarios.filter(isServiceScenario));
  const searches = all.filter(({ search }) => search !== undefined);
  // A service needs a Raft that survives crashes. The variants for labs 2F to 2H are left out.
  const rafts = variants.filter(
    (raft) =>
      !raft.isExtended &&
      !raft.hasSlowDisk &&
      labsOf(raft).some((lab) => hasFeature(lab, 'crashes')),
  );
  let [runs, failures] = [0, 0];
  for (const [place, variant] of rafts.entries()) {
    const raft = load(await codeOf(variant));
    const takesSnapshots = labsOf(variant).some((lab) => hasFeature(lab, 'snapshots'));
    for (const scenario of variant.id === 'reference' ? all : searches) {
      // From lab 3C on, the service needs snapshots.
      if (!takesSnapshots && scenario.id >= '3C') continue;
      const { verdict, text } = playService({ scenario, seed: place + 1, subject, raft });
      runs += 1;
      if (verdict === 'passed') continue;
      failures += 1;
      yield `${scenario.id} with seed ${place + 1} on ${variant.id}: ${verdict}: ${text}`;
    }
  }
  yield `${failures} of ${runs} runs of the reference service fail on ${rafts.length} correct Rafts.`;
}
