import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { sample, TEST_ALL } from '../../all-cases.test-helper.ts';
import { checkModel } from '../check/check.ts';
import { openGoals } from '../check/goals.ts';
import { outcomeLine } from '../report.ts';
import { type DefaultJob, defaultModels, raftJobs } from './default-check.ts';
import { loadJob } from './embedded.ts';
import { type Job, modelJob, modelNames, type Weakening, withoutChecks } from './models.ts';
import { safetyWeakenings } from './weakenings.test-helper.ts';

const read = (file: string): string => readFileSync(`spec/${file}`, 'utf8');
const raft = read('Raft.tla');
const jobs = await raftJobs('spec');
const weakenings = await safetyWeakenings();
const usualModels = await defaultModels('spec');
const longModels = (await modelNames('spec')).filter((name) => !usualModels.includes(name));

async function check({ job, walks }: DefaultJob, text = raft) {
  const changed: Job = { ...job, modules: { 'Raft.tla': text } };
  return checkModel(await loadJob('spec', changed), { walks });
}

/** Returns the kind of the first failure. The order does not change the verdict, so a likely model goes first. */
async function firstFailure(text: string, likely: RegExp): Promise<string | null> {
  const isLikely = ({ job }: DefaultJob) => Number(likely.test(job.config));
  for (const one of jobs.toSorted((a, b) => isLikely(b) - isLikely(a))) {
    const { outcome } = await check(one, text);
    if (outcome.kind !== 'holds') return outcome.kind;
  }
  return null;
}

function edited(right: string | RegExp, wrong: string, text = raft): string {
  const changed = text.replace(right, () => wrong);
  expect(changed).not.toBe(text);
  return changed;
}

const definition = (name: string) => new RegExp(`^${name}\\([^)]*\\) +==.*\\n(?: .*\\n)*`, 'm');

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

const NOBODY_WINS = edited('m.lastLogIndex >= LastIndex(s)', 'm.lastLogIndex > LastIndex(s)');

it('every guide is a model of the default check', () => {
  const guides = [...read('Guides.tla').matchAll(/^(\w+) ==\n {4}<</gm)].map(([, name]) => name);
  const played = jobs.flatMap(({ job }) => /Guide <- (\w+)/.exec(job.config)?.[1] ?? []);
  expect(played.sort()).toEqual(guides.sort());
});

it('models that take hours are checked only if they are named', async () => {
  const models = await defaultModels('spec');
  expect(models).not.toContain('MCLarge');
  expect(models).not.toContain('MCReplication');
});

it('the wide model has every step that Trace.tla adds, with the same guards', () => {
  const trace = readFileSync('grader/conformance/Trace.tla', 'utf8');
  const beyond = trace.slice(trace.indexOf('3. BEYOND THE SPECIFICATION'));
  const steps = [...beyond.matchAll(/\\\/ (\w+)\(query/g)].map(([, name = '']) => name);
  const added = steps.filter((name) => definition(name).test(beyond));
  const guards = (text: string, name: string) =>
    definition(name)
      .exec(text)?.[0]
      .split('\n')
      .filter((line) => !/Step\(|Receive\(|query\.|FALSE, 0/.test(line));
  expect(added).toHaveLength(7);
  const wide = read('MCWide.tla');
  for (const name of added) {
    expect(wide).toContain(
      `\\/ ${/^(PreVote|StepDown)$/.test(name) ? '\\E i \\in Server : ' : ''}Wide${name}`,
    );
    if (/^(StepDown|AdoptTerm)$/.test(name)) continue; // They have no guard.
    expect(guards(wide, name)).toEqual(guards(beyond, name));
  }
});

describe('no empty success', () => {
  it('a model fails if its guide stops early, or a witness holds', async () => {
    const job = await modelJob('spec', 'MCFigure8');
    const { outcome } = await check({ job, walks: null }, NOBODY_WINS);
    expect(outcomeLine(outcome, '')).toContain(
      'its guide is not played to the end, and no state refutes NoConflict, NoEntryIsReplaced.',
    );
  });

  it.each(sample(longModels, 1))(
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

  it('every witness is a goal of some model', async () => {
    const all = await Promise.all((await modelNames('spec')).map((name) => modelJob('spec', name)));
    const goals = all.map(({ config }) => config).join('');
    const witnesses = (read('MCRaft.tla') + read('MCService.tla')).match(/(?<=witness = )"No\w+"/g);
    expect(witnesses?.filter((name) => !goals.includes(name))).toEqual([]);
  });

  it('only actions that the model allows are reported', async () => {
    const job = await modelJob('spec', 'MCTwoEarlyChanges');
    const { coverage } = await check({ job, walks: null }, NOBODY_WINS);
    const never = coverage.filter(({ generated }) => generated === 0).map(({ name }) => name);
    expect(never).toContain('MCChangeServers');
    expect(never).not.toContain('MCClientRequest');
    expect(never).not.toContain('MCHandleInstallSnapshotRequest');
    expect(never).not.toContain('WatchGoals');
  });

  it('a search stops when the memory is nearly full', async () => {
    const model = await loadJob('spec', await modelJob('spec', 'MCNewDisk'));
    const { outcome } = checkModel(model, { walks: null, isMemoryFull: () => true });
    expect(outcomeLine(outcome, '')).toMatch(/^The search ran out of memory after 64 states/);
  });
});

describe.runIf(TEST_ALL)('the default check finds', () => {
  it.each(weakenings)('$name', async (weakening) => {
    const { guide, model } = weakening;
    const own = model === 'MCNewcomer' ? /SomebodyCanLead/ : /WideSpec/;
    // A guided model sends too few kinds of requests for a weakening that widens `Replications`.
    const isGuided = guide !== undefined && weakening.breaks['Replications'] === undefined;
    const likely = isGuided ? new RegExp(`Guide <- ${guide}$`, 'm') : own;
    expect(await firstFailure(weakened(weakening), likely)).toMatch(/invariant|step|vacuous/);
  });

  it.each([
    ['m.lastLogTerm = LastTerm(s) /\\ m.lastLogIndex', 'm.lastLogIndex', /LongerIsNotNewer/],
    [
      'm.prevLogIndex + present, missing)',
      'm.prevLogIndex + present, missing) \\o Entries(s, m.prevLogIndex + Len(m.entries), LastIndex(s))',
      /WideSpec/,
    ],
    ['Min({@, index - 1})', 'index - 1', /WideSpec/],
    ['s.votesGranted, Configuration(s)', 's.votesGranted, InitialServers', /WideSpec/],
    ['IF s.role = Leader THEN SUBSET', 'IF TRUE THEN SUBSET', /WideSpec/],
  ])('%s as %s', async (right, wrong, likely) => {
    expect(await firstFailure(edited(right, wrong), likely)).toMatch(/invariant|step/);
  });
});
