import { expect, it } from 'vitest';
import { shard } from '../../../testing/exam.test-helper.ts';
import { checkModel } from '../check/check.ts';
import { outcomeLine } from '../report.ts';
import { edited, read } from './default-check.test-helper.ts';
import { loadJob } from './embedded.ts';
import { linked } from './linked.ts';
import { type Job, modelJob, readWeakenings, weakeningJob } from './models.ts';

async function verdictOn(job: Job): Promise<string> {
  return outcomeLine(checkModel(await loadJob('spec', job), { walks: null }).outcome, 'holds');
}

it.each(
  shard(
    ['MCFigure8', 'MCTwoRightChanges', 'MCSnapshotOverConflict', 'MCJoint'],
    ['MCSnapshotOverConflict'],
  ),
)('the proved invariant holds in the states of %s', async (model) => {
  const lemmas = [...read('Proof.tla').matchAll(/=>\s+(\w+)'$/gm)].map(([, name]) => `C!${name}`);
  expect(lemmas).toHaveLength(24);
  const withProof = edited('INSTANCE Core', 'INSTANCE Proof', read('Shadow.tla'));
  const shadow = edited(/^====/m, `Lemmas == ${lemmas.join(' /\\ ')}\n====`, withProof);
  const job = linked(await modelJob('spec', model));
  const modules = { ...job.modules, 'Shadow.tla': shadow };
  expect(await verdictOn({ ...job, modules, config: `${job.config}    Lemmas\n` })).toBe('holds');
});

it.each(
  shard([
    ['CommitsOldTerms', 'Commit'],
    ['VotesBlindly', 'Vote'],
    ['ChangesBeforeItsTerm', 'Write'],
  ]),
)('Core cannot keep up with %s: it refuses %s', async (name, step) => {
  const weakening = (await readWeakenings('spec')).find((one) => one.name === name);
  if (weakening === undefined) throw new Error(`there is no weakening ${name}`);
  const verdict = await verdictOn(linked(await weakeningJob('spec', weakening)));
  expect(verdict).toMatch(new RegExp(`CoreKeepsUp does not hold.*step = "${step}"`));
});

it.each([
  ['three votes always win', '> Cardinality(c[k])', '$& \\/ Cardinality(q \\cap c[k]) > 2'],
  ['large groups may differ by two', '<= 1', '$& + Cardinality(c[k] \\cap d[n]) \\div 8'],
  ['a signature is false', 'THEN <<InitialServers>>', 'THEN <<>>'],
])('MCLogs fails if %s', async (_, right, wrong) => {
  const modules = { 'Logs.tla': read('Logs.tla').replace(right, wrong) };
  const job = { ...(await modelJob('spec', 'MCLogs')), modules };
  await expect(verdictOn(job)).rejects.toThrow('this assumption does not hold');
});
