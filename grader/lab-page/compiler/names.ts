/** Names the variables of all modules so that they can share one scope. A name that is taken gets a number. */
import type { Variable } from 'eslint-scope';
import type { TopLevel } from './bindings.ts';
import type { GraphModule } from './module-graph.ts';

export class BundleNames {
  /** Every name in the submission, and those that were made up. */
  readonly #all = new Set<string>();
  /** The names of globals, and of top-level values. A name that a file forgets to import must stay undefined. */
  readonly #taken = new Set<string>();
  /** By the identifier that declares it, because a class is a variable in two scopes. */
  readonly #names = new Map<unknown, string>();

  constructor(modules: readonly GraphModule[]) {
    const globals = modules.flatMap(({ scopes }) => scopes[0]?.through ?? []);
    for (const { identifier } of globals) this.#taken.add(identifier.name);
    const variables = modules.flatMap(({ scopes }) => scopes.flatMap((scope) => scope.variables));
    for (const name of [...this.#taken, ...variables.map(({ name }) => name)]) this.#all.add(name);
    const declared = variables.filter(({ defs }) => defs[0] && defs[0].type !== 'ImportBinding');
    for (const variable of declared.filter(({ scope }) => scope.type === 'module')) {
      this.#taken.add(this.#assign(variable));
    }
    for (const variable of declared) this.#assign(variable);
  }

  of(target: TopLevel): string {
    if ('defs' in target) return this.#names.get(target.identifiers[0]) ?? target.name;
    const name =
      this.#names.get(target) ?? this.#fresh('program' in target ? 'exports' : 'default');
    this.#names.set(target, name);
    return name;
  }

  #assign({ name, identifiers: [key] }: Variable): string {
    const chosen = this.#names.get(key) ?? (this.#taken.has(name) ? this.#fresh(name) : name);
    this.#names.set(key, chosen);
    return chosen;
  }

  #fresh(name: string): string {
    let number = 2;
    while (this.#all.has(`${name}${number}`)) number += 1;
    this.#all.add(`${name}${number}`);
    return `${name}${number}`;
  }
}
