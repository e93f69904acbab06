import { beforeAll, describe, expect, it } from 'vitest';
import { traceOf } from '../../formal/conformance/counterexample.ts';
import { specStates } from '../../formal/conformance/spec-state.ts';
import { compileModel } from '../../formal/tla/check/model.ts';
import { type Report, search } from '../../formal/tla/check/search.ts';
import { tlaParser } from '../../formal/tla/load.ts';
import type { Module } from '../../formal/tla/syntax/ast.ts';
import { parseConfig } from '../../formal/tla/syntax/config.ts';
import type { Parse } from '../../formal/tla/syntax/parse.ts';
import { shard } from '../../testing/exam.test-helper.ts';
import { changedText } from '../spec/definitions.ts';
import type { SmallModel, SpecExamples } from '../spec/protocol.ts';
import { buildSpecPlayground } from './spec-playground.ts';

/** A browser visits this many states in a few seconds. */
const STATES_MAX = 20_000;

describe('the examples of the playground', () => {
  let examples: SpecExamples;
  let modules: Readonly<Record<string, Module>>;
  let parse: Parse;
  beforeAll(async () => {
    const files = await buildSpecPlayground();
    examples = JSON.parse(`${files.get('examples.json')}`);
    modules = JSON.parse(`${files.get('modules.json')}`);
    parse = await tlaParser();
  });
  const check = (raft: string, { root, config }: SmallModel): Report => {
    const all: typeof modules = { ...modules, Raft: parse(raft, 'Raft.tla') };
    const module = all[root];
    if (module === undefined) expect.fail(`there is no module ${root}`);
    const model = compileModel(module, parseConfig(config, 'M.cfg'), (name) => all[name] ?? null);
    return search(model, { stateLimit: STATES_MAX });
  };

  it('are small models, in which all properties hold', () => {
    for (const model of shard(examples.models)) {
      expect(check(examples.raft, model).outcome, model.title).toEqual({ kind: 'holds' });
    }
  });

  it('are changes that break a property, with a run that the viewer can draw', () => {
    for (const change of shard(examples.changes)) {
      const model = examples.models.find(({ title }) => title === change.model);
      if (model === undefined) expect.fail(`there is no model ${change.model}`);
      const text = changedText(examples.raft, change.definitions);
      const { outcome, variables } = check(text, model);
      if (!('property' in outcome)) expect.fail(`${change.name}: ${outcome.kind}`);
      const { events } = traceOf(change.name, specStates(outcome.trace, variables));
      expect(events.length).toBeGreaterThanOrEqual(outcome.trace.length);
    }
  });
});
