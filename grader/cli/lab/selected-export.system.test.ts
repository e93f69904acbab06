/** The lab selects the export that a scenario plays, and the files of the run remember it. */
import { beforeAll, expect, it } from 'vitest';
import { aLeader, cluster } from '../../../labs/clusters.ts';
import { allLabs } from '../../../labs/optional.ts';
import { playedIn } from '../../run/lab.ts';
import { play } from '../../run/play.ts';
import type { Scenario } from '../../run/scenario.ts';
import { scenarioOf } from '../../run/scenarios.test-helper.ts';
import { readSchedule, scheduleText } from '../../run/search/file.ts';
import { scheduleOf } from '../../run/search/recorded.ts';
import type { Subject } from '../../run/subject.ts';
import { isExtended } from '../../trace/administrator.ts';
import { readTrace, traceText } from '../../trace/file.ts';
import { loadSubmission } from '../../worker/local/load-submission.ts';

let subject: Subject;
beforeAll(async () => {
  ({ subject } = await loadSubmission('reference'));
});

const servers = ['s1', 's2', 's3'];
const withAdmin = () => ({ servers: [...servers, 'admin'], puppets: ['admin'], initial: servers });

it.each<readonly [string | null, Scenario['setup'], boolean, boolean]>([
  ['2F', cluster(3), true, true],
  ['2G', cluster(3), true, true],
  ['2F', withAdmin, true, false],
  ['2E', withAdmin, false, true],
  ['2E', cluster(3), false, false],
  [null, withAdmin, true, false],
])('lab %s selects the export: %#', (id, setup, extended, isStated) => {
  const lab = allLabs.find((one) => one.id === id);
  const own = scenarioOf((world) => void aLeader(world), { setup });
  const [scenario = own] = lab === undefined ? [] : playedIn(lab, [own]);
  const properties = lab?.properties ?? [];
  const { verdict, recording } = play({ scenario, subject, seed: 1, properties, record: true });
  expect(verdict).toBe('passed');

  const run = recording ?? expect.fail('no recording');
  const trace = traceText({ ...run, ended: null });
  expect(trace.includes('PreVoteRequest')).toBe(extended);
  // The header states the export only if it is not the default.
  expect(trace.split('\n')[0]?.includes('"extended"')).toBe(isStated);
  expect(isExtended(readTrace(trace).run)).toBe(extended);
  expect(isExtended(readSchedule(scheduleText(scheduleOf(run))))).toBe(extended);
});
