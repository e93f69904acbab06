import { describe, expect, it } from 'vitest';
import { lab as lab2A } from '../../labs/2A/lab.ts';
import { lab as lab2B } from '../../labs/2B/lab.ts';
import type { TestSubjects } from '../practice/own-scenarios/test-subjects.ts';
import { play } from '../run/play.ts';
import { load } from '../sandbox/load/load.ts';
import { describeSlow } from '../testing/exam.test-helper.ts';
import { SEED } from '../testing/seed.test-helper.ts';
import { CORRECT_SUBJECTS } from './subject-edits.ts';
import { buildSubjects, ofKind } from './test-subjects.test-helper.ts';

/** The first scenario of labs 2A and 2B that fails on a Raft without the properties of the grader. */
function exposedBy({ bundle }: TestSubjects['rafts'][number]): string | null {
  const subject = load(bundle);
  for (const scenario of [...lab2B.scenarios, ...lab2A.scenarios]) {
    for (let seed = 1; seed <= scenario.seeds; seed += 1) {
      const { verdict } = play({ scenario, seed, subject, properties: [] });
      if (verdict !== 'passed') return scenario.id;
    }
  }
  return null;
}

describeSlow('lab 2T', () => {
  buildSubjects();

  describe('the subjects', () => {
    it('has only wrong Rafts that a scenario can expose by itself', () => {
      const hidden = ofKind('wrong').filter((raft) => exposedBy(raft) === null);
      expect(hidden.map(({ id }) => id)).toEqual([]);
    });

    it.each(Object.keys(CORRECT_SUBJECTS))('%s passes labs 2A and 2B', (id) => {
      const { bundle } = ofKind('right').find((raft) => raft.id === id) ?? expect.fail(id);
      const subject = load(bundle);
      const failures = [lab2A, lab2B].flatMap(({ scenarios, properties }) =>
        scenarios
          .filter(({ search }) => search === undefined)
          .map((scenario) => play({ scenario, seed: SEED, subject, properties }))
          .filter(({ verdict }) => verdict !== 'passed'),
      );
      expect(failures.map(({ scenario, text }) => `${scenario}: ${text}`)).toEqual([]);
    });
  });
});
