/**
 * Checks a model with a mistake (a mutant of the specification) in it. To save time, it compiles the model only once
 * for a group of mistakes, each behind a switch (`switchboard.ts`).
 *
 * It can also probe a model: it checks the correct specification, and notes which mistakes would change a value on the
 * way. The other mistakes need no check. All arguments and results are plain data, so the work can run in another
 * process.
 */
import { checkModel, type Walks } from '../check/check.ts';
import { compileModel, type Model } from '../check/model.ts';
import type { CheckResult } from '../check/outcome.ts';
import { SpecError, ValueError } from '../error.ts';
import { outcomeLine } from '../report.ts';
import type { Builtin } from '../semantics/builtin.ts';
import type { Module } from '../syntax/ast.ts';
import { type Config, parseConfig } from '../syntax/config.ts';
import type { Parse } from '../syntax/parse.ts';
import { actionTest, withParents } from './expressions.ts';
import { moduleWith, type SpecMistake, wrongDefinition } from './mistakes.ts';
import { Switchboard } from './switchboard.ts';

/** One of the checks that `raft-lab spec` runs by default, with the texts of all files that it reads. */
export interface TrialModel {
  readonly title: string;
  /** The name of the model's top module. */
  readonly root: string;
  /** The text of its `.cfg` file. */
  readonly config: string;
  /** The random walks that check it; `null` for a search through all states. */
  readonly walks: Walks | null;
  readonly stateLimit: number;
  /** The correct texts, by the names of their modules. */
  readonly modules: Readonly<Record<string, string>>;
  /** The name of the module that gets the mistakes. */
  readonly target: string;
}

/**
 * The result of a model. It is `violated` for a property that does not hold, `vacuous` for a goal that is not reached,
 * and `crashed` if the checker has no verdict: an expression has no value, or the states do not end.
 */
export type ModelVerdict =
  | { readonly kind: 'holds' }
  | { readonly kind: 'violated' | 'vacuous' | 'crashed'; readonly reason: string };

export interface ProbeResult {
  /** The verdict on the correct specification. */
  readonly verdict: ModelVerdict;
  /** The ids of the mistakes that make a difference in the model. */
  readonly differing: readonly string[];
}

/** A model and the mistakes that are tried in it. */
export interface MistakeGroup {
  readonly model: TrialModel;
  readonly mistakes: readonly SpecMistake[];
}

/** A compiled model that contains all mistakes of a group. */
interface WiredModel {
  readonly board: Switchboard;
  /** Checks the model with one mistake, or with none. */
  readonly check: (id: string | null) => ModelVerdict;
}

/** Checks models. It parses each text only once, and compiles the model of a group only once. */
export class MistakeChecker {
  readonly #parse: Parse;
  readonly #parsed = new Map<string, Module>();
  /** The result of the last call of `#wired`, and its group as JSON. */
  #last: { readonly key: string; readonly wired: WiredModel | null } | null = null;

  constructor(parse: Parse) {
    this.#parse = parse;
  }

  /** Checks the correct specification, and finds the mistakes that would make a difference in that check. */
  probe(group: MistakeGroup): ProbeResult {
    const { model, mistakes } = group;
    const wired = this.#wired(group);
    if (wired !== null)
      return { verdict: wired.check(null), differing: [...wired.board.differing] };
    return { verdict: this.checkAlone(model, null), differing: mistakes.map(({ id }) => id) };
  }

  check(group: MistakeGroup, mistake: SpecMistake): ModelVerdict {
    return this.#wired(group)?.check(mistake.id) ?? this.checkAlone(group.model, mistake);
  }

  /** Compiles and checks a model with one mistake, or with none, and without switches. */
  checkAlone(model: TrialModel, mistake: SpecMistake | null): ModelVerdict {
    const right = this.#target(model);
    try {
      const target =
        mistake === null ? right : moduleWith(right, wrongDefinition(right, mistake, this.#parse));
      return verdictOf(checkModel(this.#compiled(model, target), model).outcome);
    } catch (error) {
      if (!(error instanceof SpecError || error instanceof ValueError)) throw error;
      return { kind: 'crashed', reason: error.message };
    }
  }

  /**
   * Returns the compiled model with switches, and keeps it for the next call. Returns `null` if switches would be
   * slower, or if they do not compile, for example because an ASSUME depends on one.
   */
  #wired(group: MistakeGroup): WiredModel | null {
    // Here switches are slower: the service's properties execute the whole log in each state, and a walk has a long
    // log.
    if (group.model.target === 'Service' && group.model.walks !== null) return null;
    const key = JSON.stringify(group);
    try {
      if (this.#last?.key !== key) this.#last = { key, wired: this.#wire(group) };
    } catch (error) {
      if (!(error instanceof SpecError || error instanceof ValueError)) throw error;
      this.#last = { key, wired: null };
    }
    return this.#last.wired;
  }

  #wire({ model, mistakes }: MistakeGroup): WiredModel {
    const right = this.#target(model);
    const wrong = new Map(
      mistakes.map((mistake) => [mistake.id, wrongDefinition(right, mistake, this.#parse)]),
    );
    const replaced = configOf(model).constants.flatMap(({ name, to }) =>
      'definition' in to ? [name] : [],
    );
    const whole = withParents(right, (name) => this.#module(model, name));
    // An operator that the model replaces may be random. It counts as an action, so that no switch evaluates it twice.
    const board = new Switchboard(right, wrong, actionTest(whole, replaced));
    const compiled = this.#compiled(model, board.module, board.builtins);
    const { kept: registers } = compiled.machine;
    const initialRegisters = [...registers];
    const check = (id: string | null): ModelVerdict => {
      // A check notes the goals that it reaches in the registers of `TLCSet`. Restore them, so that each check starts
      // anew.
      registers.clear();
      for (const [key, value] of initialRegisters) registers.set(key, value);
      board.select(id);
      return verdictOf(checkModel(compiled, model).outcome);
    };
    return { board, check };
  }

  #compiled(model: TrialModel, target: Module, builtins: readonly Builtin[] = []): Model {
    const library = (name: string) => (name === model.target ? target : this.#module(model, name));
    return compileModel(library(model.root) ?? target, configOf(model), library, { builtins });
  }

  #target(model: TrialModel): Module {
    const module = this.#module(model, model.target);
    if (module === null) throw new RangeError(`${model.title} does not use ${model.target}`);
    return module;
  }

  #module({ modules }: TrialModel, name: string): Module | null {
    const text = modules[name];
    if (text === undefined) return null;
    const module = this.#parsed.get(text) ?? this.#parse(text, `${name}.tla`);
    this.#parsed.set(text, module);
    return module;
  }
}

function configOf({ config, root }: TrialModel): Config {
  return parseConfig(config, `${root}.cfg`);
}

function verdictOf(outcome: CheckResult): ModelVerdict {
  switch (outcome.kind) {
    case 'holds':
      return outcome;
    case 'vacuous':
      return { kind: 'vacuous', reason: `No state refutes ${outcome.missed.join(', ')}.` };
    case 'error':
    case 'limit':
      return { kind: 'crashed', reason: outcomeLine(outcome, '') };
    case 'deadlock':
      return { kind: 'violated', reason: outcomeLine(outcome, '') };
    default:
      return { kind: 'violated', reason: `${outcome.property} does not hold.` };
  }
}
