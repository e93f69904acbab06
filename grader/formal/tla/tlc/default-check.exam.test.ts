import { describe, expect, it } from 'vitest';
import { shard } from '../../../testing/exam.test-helper.ts';
import { checkModel } from '../check/check.ts';
import { openGoals } from '../check/goals.ts';
import { check, definition, edited, jobs, raft, read } from './default-check.test-helper.ts';
import { type DefaultJob, defaultModels } from './default-check.ts';
import { loadJob } from './embedded.ts';
import { modelJob, modelNames, type Weakening, withoutChecks } from './models.ts';
import { DROPS_ENTRIES, RESIGNS } from './new-actions.test-helper.ts';
import { safetyWeakenings } from './weakenings.test-helper.ts';

const weakenings = await safetyWeakenings();
const usualModels = await defaultModels('spec');
const longModels = (await modelNames('spec')).filter(
  (name) => name.startsWith('MC') && !/^MC(Logs|Stories)/.test(name) && !usualModels.includes(name),
);

/** Returns the kind of the first failure. The order does not change the verdict, so a likely model goes first. */
async function firstFailure(text: string, likely: RegExp): Promise<string | null> {
  const isLikely = ({ job }: DefaultJob) => Number(likely.test(job.config));
  for (const one of jobs.toSorted((a, b) => isLikely(b) - isLikely(a))) {
    const { outcome } = await check(one, text);
    if (outcome.kind !== 'holds') return outcome.kind;
  }
  return null;
}

/** Returns Raft.tla with the operators of a weakening. Its `Replications` only widens the choices of a model. */
function weakened({ breaks: { Replications: _, ...breaks } }: Weakening): string {
  const wrong = read('weakenings/Weakenings.tla');
  // A weakening of Disk uses NoSnapshot, which must then be defined before it.
  const [noSnapshot = ''] = definition('NoSnapshot').exec(raft) ?? [];
  const early = edited(/^Disk\(i\) ==/m, `${noSnapshot}Disk(i) ==`, edited(noSnapshot, ''));
  return Object.entries(breaks).reduce((text, [of, by]) => {
    const body = definition(by).exec(wrong)?.[0] ?? '';
    return edited(definition(of), body.replace(by, of), text);
  }, early);
}

describe('no empty success', () => {
  it.each(shard(longModels))(
    '%s, which is too long to search, can reach its goals',
    async (name) => {
      const job = await modelJob('spec', name);
      const model = await loadJob('spec', { ...job, config: withoutChecks(job.config) });
      // A model remembers the goals that earlier walks have reached.
      for (let seed = 1; seed <= 100 && openGoals(model).length > 0; seed++) {
        checkModel(model, { walks: { seed, behaviours: 20, depth: 60 } });
      }
      expect(openGoals(model)).toEqual([]);
    },
  );
});

describe('a new action of Next', () => {
  it('fails the default check if it is unsafe', async () => {
    expect(await firstFailure(DROPS_ENTRIES, /WideSpec/)).toBe('invariant');
  });

  it.each(shard(jobs, []))('passes $job.name if it is harmless', async (one) => {
    expect((await check(one, RESIGNS)).outcome.kind).toBe('holds');
  });
});

describe('the default check finds', () => {
  it.each(shard(weakenings))('$name', async (weakening) => {
    const { guide, model } = weakening;
    const own = model === 'MCNewcomer' ? /SomebodyCanLead/ : /WideSpec/;
    // A guided model sends too few kinds of requests for a weakening that widens `Replications`.
    const isGuided = guide !== undefined && weakening.breaks['Replications'] === undefined;
    const likely = isGuided ? new RegExp(`Guide <- ${guide}$`, 'm') : own;
    expect(await firstFailure(weakened(weakening), likely)).toMatch(/invariant|step|vacuous/);
  });

  it.each(
    shard([
      ['m.lastLogTerm = LastTerm(s) /\\ m.lastLogIndex', 'm.lastLogIndex', /LongerIsNotNewer/],
      [
        'm.prevLogIndex + present, missing)',
        'm.prevLogIndex + present, missing) \\o Entries(s, m.prevLogIndex + Len(m.entries), LastIndex(s))',
        /WideSpec/,
      ],
      ['Min({@, index - 1})', 'index - 1', /WideSpec/],
      ['s.votesGranted, Configuration(s)', 's.votesGranted, InitialServers', /WideSpec/],
      ['IF s.role = Leader THEN SUBSET', 'IF TRUE THEN SUBSET', /WideSpec/],
    ] as const),
  )('%s as %s', async (right, wrong, likely) => {
    expect(await firstFailure(edited(right, wrong), likely)).toMatch(/invariant|step/);
  });
});
