import { describe, expect, it } from 'vitest';
import { labs } from '../../../labs/index.ts';
import { taskWorkerArgs } from '../../cli/places.ts';
import type { Edit } from '../../sandbox/compile/bundle.ts';
import { raftLab } from '../../testing/run.test-helper.ts';
import { labsOf } from '../labs.ts';
import { change, type Variant, withoutAssertions } from '../mutant.ts';
import { codeOf } from '../mutation-test.ts';
import { testedRaft } from '../tested-rafts.ts';
import { hosts } from './generate.ts';
import { type OutcomeOptions, outcomesOf } from './outcomes.ts';
import { TrialProcess } from './trial-process.ts';
import {
  defaultSeeds,
  hasSearch,
  labsReaching,
  type MutantTrial,
  stagesOf,
  type TrialStage,
} from './trials.ts';

const program = taskWorkerArgs('trials');
const reference: Variant = {
  kind: 'variant',
  id: 'reference',
  story: '',
  edits: [withoutAssertions],
};
const first: MutantTrial = { kind: 'scenario', scenario: '2A.1', seeds: [1] };
const harmless = change.raft('export const raft', '/* the same */ export const raft');
const votesForEverybody = testedRaft('votes-for-everybody').edits[0] ?? harmless;

/** Makes each handler run this code first. */
function startingWith(code: string): Edit {
  const wrap = `(handler) => (...inputs) => { ${code}; return handler(...inputs); }`;
  return change.raft(
    'export const raft: Raft =',
    `export const raft = {}; const wrap = ${wrap};
     const into = { set all(plain) { for (const name in plain) raft[name] = wrap(plain[name]); } };
     into.all =`,
  );
}

/** The outcome and its reason for each edit. One process plays them all. */
async function outcomes(
  edits: readonly Edit[],
  stages: readonly TrialStage[],
  { host = reference, ...options }: Partial<OutcomeOptions> & { readonly host?: Variant } = {},
): Promise<readonly string[]> {
  const place = {
    id: '',
    key: '',
    name: '',
    source: '',
    line: 1,
    column: 1,
    number: 1,
    old: '',
    new: '',
  };
  const mutants = edits.map((edit) => ({ ...place, host, edit }));
  const results = await outcomesOf(mutants, { program, jobs: 1, stages: () => stages, ...options });
  return results.map(({ outcome, text }) => `${outcome}: ${text}`);
}

describe.each(hosts)('the trials of $id', (host) => {
  const stages = stagesOf(host);
  const scenarios = labsReaching(host).flatMap((lab) => lab.scenarios);

  it.each([
    ['caught', scenarios.filter((one) => !hasSearch(one))],
    ['searched', scenarios.filter(hasSearch)],
  ])('have every run of the grade once: %s', (outcome, own) => {
    const played = stages
      .flatMap((stage) => (stage.outcome === outcome ? stage.trials : []))
      .flatMap((one) => ('seeds' in one ? one.seeds.map((seed) => `${one.scenario} ${seed}`) : []));
    const graded = own.flatMap((one) => defaultSeeds(one).map((seed) => `${one.id} ${seed}`));
    expect(played.sort()).toEqual(graded.sort());
  });

  it('refute with a longer search in the last lab, with a new seed', () => {
    const last = labsOf(host).at(-1)?.scenarios.find(hasSearch);
    expect(stages.map(({ outcome }) => outcome)).toEqual([
      'unloadable',
      'caught',
      'searched',
      'earlier',
      'refuted',
      'differs',
    ]);
    const search = { kind: 'search', scenario: last?.id, seeds: [1_001], times: 10 };
    expect(stages.at(-2)?.trials.at(-1)).toEqual(host.lastLab === undefined ? search : undefined);
  });
});

describe('the outcome of a mutant', () => {
  it('is that of its first failure, also if it loops or uses up the memory', async () => {
    const stages: readonly TrialStage[] = [
      { outcome: 'unloadable', trials: [{ kind: 'load' }] },
      { outcome: 'caught', trials: [first] },
      { outcome: 'refuted', trials: [{ kind: 'steps', labs: ['2A'], events: 40 }] },
    ];
    const edits = [
      change.raft('export const raft', 'export const const raft'),
      change.raft('export const raft: Raft =', 'export const raft = {}; type Unused ='),
      startingWith('while (true);'),
      startingWith('const all = []; while (true) all.push(new Array(1e6).fill(0.5))'),
      votesForEverybody,
      harmless,
    ];
    expect(await outcomes(edits, stages, { limits: { heapMb: 200, ms: 100_000 } })).toEqual([
      expect.stringMatching(/^unloadable: raft.ts:\d+: Expected identifier/),
      expect.stringMatching(/^unloadable: .*restart/),
      expect.stringMatching(/^caught: 2A.1 seed 1: endless loop/),
      'caught: 2A.1: needs more than 200 MB',
      expect.stringMatching(/^refuted: the specification, in 2A.\d+ seed 1: allowed-steps/),
      'unrefuted: ',
    ]);
  });

  it('is "differs" if it differs from the specification in a model', async () => {
    const trials = [{ kind: 'model', model: 'Conflicts', states: 300 }] as const;
    expect(await outcomes([votesForEverybody], [{ outcome: 'differs', trials }])).toEqual([
      expect.stringMatching(
        /^differs: .* Conflicts: HandleRequestVoteRequest.*: expected .*, got /,
      ),
    ]);
  });

  it('is "unjudged" if the unchanged host fails too', async () => {
    const host = {
      ...reference,
      edits: [change.timing('export const heartbeat', 'throw 1; export const heartbeat')],
    };
    expect(await outcomes([harmless], [{ outcome: 'caught', trials: [first] }], { host })).toEqual([
      expect.stringMatching(/^unjudged: the unchanged host fails too: /),
    ]);
  });
});

describe('a process that plays trials', () => {
  it.each([
    [
      'process.on("message", () => {})',
      1,
      { kind: 'failed', text: '2A.1: needs more than 0.001 s' },
    ],
    ['process.exit(7)', 100_000, { kind: 'fault', text: 'the process ended with 7.' }],
  ])('is replaced after %s', async (code, ms, result) => {
    const player = new TrialProcess({ program: ['--eval', code], limits: { heapMb: 200, ms } });
    const bundle = await codeOf(reference);
    expect([await player.play(bundle, first), await player.play(bundle, first)]).toEqual([
      result,
      result,
    ]);
    player.close();
  });
});

describe('raft-lab mutants', () => {
  it.each([
    [['--generated', '--variants'], "'--generated' cannot be used with option '--variants'"],
    [['--generated', '--lab', '2S'], 'lab 2S judges Specify.tla'],
    [['--sample', '0'], 'It must be an integer from 1'],
    [['--sample', '5', '--mutant', 'x'], "cannot be used with option '--mutant <id...>'"],
    [['--mutant', 'reference/log.ts:41:7:2'], 'For a generated mutant, add --generated.'],
    [['--search-alone', '--bases', '2'], "cannot be used with option '--bases <count>'"],
  ])('refuses %j', async (args, message) => {
    const { code, text } = await raftLab('mutants', ...args);
    expect(text).toContain(message);
    expect(code).toBe(2);
  });

  it('--generated plays a sample', async () => {
    const { code, text } = await raftLab('mutants', '--sample', '1', '--jobs', '1');
    expect(text).toContain('The grade catches 1 of 1 wrong mutants: 100.00 %.');
    expect(code).toBe(0);
  });

  it('--search-alone counts what the search catches', async () => {
    const { code, text } = await raftLab(
      'mutants',
      '--search-alone',
      '--mutant',
      'votes-for-everybody',
    );
    expect(text).toContain(`steps, ${labs[0]?.scenarios.find(hasSearch)?.id} seed 1: `);
    expect(text).toContain('The search alone catches 1 of 1 mutants.');
    expect(code).toBe(0);
  });
});
