import { describe, expect, it } from 'vitest';
import { tlaParser } from '../load.ts';
import { mistakesOf } from './mistakes.ts';
import { CorrectSpecFails, mistakeOutcomes, type VerdictStore } from './outcomes.ts';
import { ROOM, ROOM_CONFIG, ROOM_MODEL } from './room.test-helper.ts';
import { MistakeChecker, type ModelVerdict, type TrialModel } from './trial.ts';

const parse = await tlaParser();
const checker = new MistakeChecker(parse);
const all = mistakesOf(parse(ROOM, 'Raft.tla'));
const room: TrialModel = {
  title: 'MCRoom',
  root: 'MCRoom',
  config: ROOM_CONFIG,
  walks: null,
  stateLimit: 100,
  modules: { Raft: ROOM, MCRoom: ROOM_MODEL },
  target: 'Raft',
};

function newStore(): VerdictStore {
  const verdicts = new Map<string, ModelVerdict>();
  return {
    get: ({ title }, { id }) => verdicts.get(`${title} ${id}`),
    set: ({ title }, { id }, verdict) => verdicts.set(`${title} ${id}`, verdict),
  };
}

/** Returns the outcomes, and the wrong lines that were checked with their models. */
async function run(models: readonly TrialModel[], store = newStore()) {
  const checked: string[] = [];
  const outcomes = await mistakeOutcomes(all, models, {
    store,
    trials: {
      probe: async (group) => checker.probe(group),
      check: async (group, mistake) => {
        checked.push(`${group.model.title}: ${mistake.wrong}`);
        return checker.check(group, mistake);
      },
    },
  });
  return { outcomes, checked };
}

describe('mistakeOutcomes', () => {
  it('gives each mistake the verdict of a check without switches', async () => {
    const { outcomes } = await run([room]);
    const kinds = all.map((mistake) => outcomes.get(mistake)?.kind ?? 'holds');
    expect(kinds).toEqual(all.map((mistake) => checker.checkAlone(room, mistake).kind));
    expect(new Set(kinds)).toEqual(new Set(['holds', 'violated']));
  });

  it('skips a model in which a mistake is not evaluated, or gives the same values', async () => {
    const { checked } = await run([room]);
    expect(checked).toContain('MCRoom: HasRoom(n) == n < 1');
    expect(checked).not.toContain('MCRoom: Unused(n) == n <= 5');
    expect(checked).not.toContain('MCRoom: IsOccupied(n) == n > 0 /\\ TRUE');
  });

  it('ends at the first model that fails', async () => {
    const { checked } = await run([room, { ...room, title: 'Second' }]);
    expect(checked).toContain('Second: HasRoom(n) == n < 1');
    expect(checked).not.toContain('Second: HasRoom(n) == n < 3');
  });

  it('counts endless states and an expression without a value as crashes', async () => {
    const reasons = async (model: TrialModel) =>
      [...(await run([model])).outcomes.values()].flatMap((outcome) =>
        outcome?.kind === 'crashed' ? [outcome.reason] : [],
      );
    expect(await reasons({ ...room, config: 'INIT Init\nNEXT Next\n' })).toContainEqual(
      expect.stringContaining('limit of 100 states'),
    );
    const MCRoom = ROOM_MODEL.replace('inside \\in 0..2', '<<TRUE, TRUE, TRUE>>[inside + 1]');
    expect(await reasons({ ...room, modules: { Raft: ROOM, MCRoom } })).toContainEqual(
      expect.stringContaining('MCRoom.tla, line 3'),
    );
  });

  it('checks nothing twice', async () => {
    const store = newStore();
    const first = await run([room], store);
    expect(await run([room], store)).toEqual({ outcomes: first.outcomes, checked: [] });
  });

  it('refuses a model that fails without a mistake', async () => {
    const modules = { Raft: ROOM, MCRoom: ROOM_MODEL.replace('0..2', '0..1') };
    await expect(run([{ ...room, modules }])).rejects.toThrow(CorrectSpecFails);
  });
});
