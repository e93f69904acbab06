/** The graph of all states of a small model, as text for Graphviz. */
import { show } from '../values/print.ts';
import { idOf } from '../values/table.ts';
import type { Value } from '../values/value.ts';
import type { Model } from './model.ts';
import type { TraceState } from './outcome.ts';
import { search } from './search.ts';

/**
 * Returns the graph in the DOT language; `null` if there are more states than the limit. It has all states that satisfy
 * the constraints, including those that SYMMETRY and VIEW merge and those after a violation. Initial states are grey.
 */
export function stateGraph(model: Model, stateLimit: number): string | null {
  const states = new Map<string, readonly Value[]>();
  const steps = new Map<string, readonly TraceState[]>();
  // Without properties, symmetry and view, the search stops at no violation and merges no states.
  const unchecked = { invariants: [], steps: [], initials: [], checkDeadlock: false };
  const { outcome, variables } = search(
    { ...model, ...unchecked, symmetry: [], view: null },
    {
      stateLimit,
      visit: (values, successors) => {
        states.set(keyOf(values), values);
        steps.set(keyOf(values), successors);
      },
    },
  );
  if (outcome.kind === 'error') throw outcome.error;
  if (outcome.kind === 'limit') return null;
  const numbers = new Map([...states.keys()].map((key, index) => [key, index + 1]));
  const initial = initialStates(model);
  const nodes = [...states].map(([key, values]) => {
    const lines = variables.map((name, index) => `${name} = ${show(values[index] ?? false)}`);
    const style = initial.has(key) ? ', style=filled' : '';
    return `  ${numbers.get(key)} [label=${quoted(lines)}${style}]`;
  });
  const edges = [...steps].flatMap(([from, successors]) =>
    successors
      .filter(({ values }) => states.has(keyOf(values)))
      .map(({ action, values }) => {
        const ends = `${numbers.get(from)} -> ${numbers.get(keyOf(values))}`;
        return `  ${ends} [label=${quoted([action ?? ''])}]`;
      }),
  );
  return ['digraph states {', ...nodes, ...new Set(edges), '}', ''].join('\n');
}

function keyOf(values: readonly Value[]): string {
  return values.map(idOf).join();
}

/** Returns the keys of the initial states. `initial()` puts each into `machine.next`, and calls `found` for it. */
function initialStates({ machine, initial, search: hook }: Model): ReadonlySet<string> {
  const keys = new Set<string>();
  hook.found = () => {
    keys.add(keyOf(machine.next.map((value) => value ?? false)));
    // `false` asks for the next state.
    return false;
  };
  initial();
  return keys;
}

/** Returns a DOT string literal with one line for each text. */
function quoted(lines: readonly string[]): string {
  // Puts a backslash before each backslash and each quote.
  const escaped = lines.map((line) => line.replace(/[\\"]/g, '\\$&'));
  return `"${escaped.join('\\n')}"`;
}
