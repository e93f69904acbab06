import { describe, expect, it } from 'vitest';
import { SPEC } from '../../formal/spec-folder.ts';
import { readWeakenings } from '../../formal/tla/tlc/models.ts';
import { temporaryFolder } from '../../sandbox/process/cleanup.ts';
import { counterexampleFor } from './weakenings.ts';

const weakenings = await readWeakenings(SPEC);
const modules = temporaryFolder();

async function found(name: string, scheduleOf = name) {
  const weakening = weakenings.find((one) => one.name === name) ?? expect.fail(name);
  return counterexampleFor({ ...weakening, name: scheduleOf }, modules);
}

describe('the counterexample of a weakening', () => {
  it.each(['ForgetsItsVote', 'KeepsMatchIndex', 'InstallsOldSnapshots', 'LosesACommittedChange'])(
    'follows the known schedule, and is as short as a search finds it: %s',
    async (name) => {
      const run = await found(name);
      expect(run?.wasKnown).toBe(true);
      const steps = run?.steps.filter((line) => /^#\d+ (?!.*crash)/.test(line));
      expect(steps).toHaveLength(weakenings.find((one) => one.name === name)?.steps ?? 0);
    },
  );

  it.each(['HalfIsEnough', 'NoSuchSchedule'])(
    'is searched for if the schedule does not lead to it: %s',
    async (schedule) => {
      const run = await found('ForgetsItsVote', schedule);
      expect(run?.wasKnown).toBe(false);
      expect(run?.trace).toContain('OneVoteATerm');
    },
  );
});
