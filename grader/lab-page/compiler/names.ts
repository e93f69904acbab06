/**
 * Names the variables of all modules so that they can share one scope. If two files each declare `log`, the first keeps
 * that name, and the second gets `log2`.
 *
 * Globals keep their names, and no variable gets one of them. If a file forgets to import `log`, its `log` counts as a
 * global. So it stays undefined, and does not find another file's variable by accident.
 */
import type { Variable } from 'eslint-scope';
import type { TopLevel } from './bindings.ts';
import type { GraphModule } from './module-graph.ts';

export class BundleNames {
  /** Every name in the submission, and those that were made up. A made-up name must be none of these. */
  readonly #existing = new Set<string>();
  /** The names of globals, and of the top-level variables so far. Another variable of such a name is renamed. */
  readonly #reserved = new Set<string>();
  /**
   * The chosen names. A variable's key is the identifier that declares it, because eslint-scope has two variables for a
   * class, and both need the same name. A module or a default export is its own key.
   */
  readonly #names = new Map<unknown, string>();

  constructor(modules: readonly GraphModule[]) {
    // `through` has the references that no declaration in the module resolves.
    const globals = modules.flatMap(({ scopes }) => scopes[0]?.through ?? []);
    for (const { identifier } of globals) this.#reserved.add(identifier.name);
    const variables = modules.flatMap(({ scopes }) => scopes.flatMap((scope) => scope.variables));
    for (const name of [...this.#reserved, ...variables.map(({ name }) => name)])
      this.#existing.add(name);
    // An import needs no name of its own, and a variable without a definition, such as `arguments`, keeps its name.
    const declared = variables.filter(({ defs }) => defs[0] && defs[0].type !== 'ImportBinding');
    for (const variable of declared.filter(({ scope }) => scope.type === 'module')) {
      this.#reserved.add(this.#assign(variable));
    }
    // Now the local variables. They must not shadow a top-level one, but can share names with each other.
    for (const variable of declared) this.#assign(variable);
  }

  /** Returns the name of a value in the script. A module or a default export gets one at the first call. */
  of(target: TopLevel): string {
    const isVariable = 'defs' in target;
    if (isVariable) return this.#names.get(target.identifiers[0]) ?? target.name;
    const isModule = 'program' in target;
    const name = this.#names.get(target) ?? this.#numbered(isModule ? 'exports' : 'default');
    this.#names.set(target, name);
    return name;
  }

  /** Chooses the name of a variable, unless it has one already, and returns it. */
  #assign({ name, identifiers: [key] }: Variable): string {
    const assigned = this.#names.get(key);
    if (assigned !== undefined) return assigned;
    const chosen = this.#reserved.has(name) ? this.#numbered(name) : name;
    this.#names.set(key, chosen);
    return chosen;
  }

  /** Makes up a new name: `log2`, or `log3` if that exists. */
  #numbered(name: string): string {
    let number = 2;
    while (this.#existing.has(`${name}${number}`)) number += 1;
    this.#existing.add(`${name}${number}`);
    return `${name}${number}`;
  }
}
