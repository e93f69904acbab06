/** The runs and inputs on which answers are judged. They depend on the specification alone, and are made on first use. */
import type { Scope } from '../tla/semantics/scope.ts';
import type { Definition, Module } from '../tla/syntax/ast.ts';
import { tupleOf } from '../tla/values/sets.ts';
import type { Func, Value } from '../tla/values/value.ts';
import { largeInputs, smallInputs } from './inputs.ts';
import { allStories } from './invariants.ts';
import type { MoveScript } from './moves.ts';
import { rules } from './rules.ts';
import { SpecRun } from './spec-run.ts';
import { type Callable, type Replacements, SpecStage, scopeOf } from './stage.ts';
import { walks } from './walks.ts';

/** A row of `spec/weakenings/weakenings.json`. */
export interface WeakeningRow {
  readonly name: string;
  /** The wrong operator for each operator of `Raft.tla` that it replaces. */
  readonly breaks: Readonly<Record<string, string>>;
  readonly story: string;
}

/** The parsed specification, see `source.ts`. */
export interface JudgeSource {
  readonly modules: readonly Module[];
  readonly weakenings: readonly WeakeningRow[];
  readonly wrongOperators: readonly Definition[];
}

/** An input of a rule, and the right value. */
interface RuleCase {
  readonly args: readonly Value[];
  readonly right: Value;
}

interface RightRuns {
  readonly told: readonly SpecRun[];
  readonly walked: readonly SpecRun[];
  /** The arguments that each rule gets in these runs. */
  readonly calls: ReadonlyMap<string, ReadonlySet<Func>>;
}

const made = new WeakMap<JudgeSource, Evidence>();

export function evidenceOf(source: JudgeSource): Evidence {
  const evidence = made.get(source) ?? new Evidence(source);
  made.set(source, evidence);
  return evidence;
}

export class Evidence {
  readonly stage: SpecStage;
  readonly #source: JudgeSource;
  readonly #inputs = new Map<string, readonly RuleCase[]>();
  readonly #weakened = new Map<string, Replacements>();
  #right: RightRuns | null = null;

  constructor(source: JudgeSource) {
    const broken = source.weakenings.flatMap(({ breaks }) => Object.keys(breaks));
    this.#source = source;
    this.stage = new SpecStage(source.modules, new Set([...Object.keys(rules), ...broken]));
  }

  /** The names of `Raft.tla`. Compiled code is cached by scope, so each compiler needs its own. */
  freshScope(): Scope {
    return scopeOf(this.#source.modules, 'Raft', []);
  }

  /** Runs of the right Raft: the stories, and random walks. */
  get rightRuns(): readonly SpecRun[] {
    return [...this.#played().told, ...this.walks];
  }

  get walks(): readonly SpecRun[] {
    return this.#played().walked;
  }

  /** The inputs of a rule: all small ones, those of the right runs, and large ones. */
  casesOf(name: string): readonly RuleCase[] {
    const known = this.#inputs.get(name);
    const recipe = rules[name]?.recipe;
    if (known !== undefined || recipe === undefined) return known ?? [];
    const calls = this.#played().calls.get(name) ?? [];
    const listed = (inputs: (readonly Value[])[]) => inputs.map(tupleOf);
    const all = [...listed(smallInputs(recipe)), ...calls, ...listed(largeInputs(recipe))];
    const rule = this.stage.right(name);
    const inputs = [...new Set(all)].map(({ values }) => ({ args: values, right: rule(values) }));
    this.#inputs.set(name, inputs);
    return inputs;
  }

  weakening(name: string): WeakeningRow & { readonly replaced: Replacements } {
    const row = this.#source.weakenings.find((one) => one.name === name);
    if (row === undefined) throw new Error(`there is no weakening ${name}`);
    const replaced =
      this.#weakened.get(name) ??
      Object.fromEntries(
        Object.entries(row.breaks).map(([right, wrong]) => {
          const definition = this.#source.wrongOperators.find((one) => one.name === wrong);
          if (definition === undefined) throw new Error(`there is no operator ${wrong}`);
          return [right, this.stage.compile(definition)];
        }),
      );
    this.#weakened.set(name, replaced);
    return { ...row, replaced };
  }

  play({ initial, moves }: MoveScript, replaced: Replacements = {}): SpecRun {
    return new SpecRun(this.stage, initial, replaced).play(moves);
  }

  #played(): RightRuns {
    if (this.#right !== null) return this.#right;
    const calls = new Map(Object.keys(rules).map((name) => [name, new Set<Func>()]));
    const recorded: Record<string, Callable> = {};
    for (const [name, inputs] of calls) {
      recorded[name] = (args) => {
        inputs.add(tupleOf(args));
        return this.stage.right(name)(args);
      };
    }
    const told = allStories.map((script) => this.play(script, recorded));
    this.#right = { told, walked: walks(this.stage, recorded), calls };
    return this.#right;
  }
}
