/**
 * SYMMETRY: states that are equal up to a permutation of model values count as one. For example, "s1 leads and s2
 * follows" becomes "s2 leads and s1 follows" if the two servers are swapped. The result of a permutation is called the
 * image of a value. The least image of a state, in the order of `values/order.ts`, represents all of them.
 *
 * Only the representative is created. The checker compares the other images without creating them. This saves memory:
 * the value table (`values/table.ts`) never frees a value, and five servers have 120 permutations.
 */
import { functionOf } from '../values/functions.ts';
import { compare, kindOf } from '../values/order.ts';
import { NOWHERE, setOf } from '../values/sets.ts';
import { funcOf } from '../values/table.ts';
import { FiniteSet, Func, ModelValue, Text, type Value } from '../values/value.ts';

/** Replaces model values everywhere inside a value. */
export class Permutation {
  /** The image of each model value that changes, and a cache of the images that `apply` has created. */
  readonly #images: Map<Value, Value>;
  /** Caches `#sorted` for sets of names (model values or strings), which are the domains of most functions. */
  readonly #sortedNames = new Map<FiniteSet, Sorted>();

  /** @param images - Maps each model value that changes to its image (its replacement). */
  constructor(images: ReadonlyMap<Value, Value>) {
    this.#images = new Map(images);
  }

  /** Creates the image of a value. */
  readonly apply = (value: Value): Value => {
    if (typeof value !== 'object') return value;
    const known = this.#images.get(value);
    if (known !== undefined) return known;
    const image = this.#create(value);
    this.#images.set(value, image);
    return image;
  };

  #create(value: Value): Value {
    if (value instanceof FiniteSet) return setOf(value.elements.map(this.apply), NOWHERE);
    if (!(value instanceof Func)) return value;
    const { domain, values } = value;
    const keys = domain.elements.map(this.apply);
    if (keys.every((key, index) => key === domain.elements[index])) {
      return funcOf(domain, values.map(this.apply));
    }
    const pairs = keys.map((key, index) => [key, this.apply(values[index] as Value)] as const);
    return functionOf(new Map(pairs), NOWHERE);
  }

  /** Returns the image of a name: a model value or a string. */
  imageOf(name: Value): Value {
    return this.#images.get(name) ?? name;
  }

  /** Returns the indexes of a set's elements in the order of their images. */
  orderOf(set: FiniteSet): readonly number[] {
    return (this.#sortedNames.get(set) ?? this.#sorted(set)).order;
  }

  /** True if a set of names is its own image. */
  mapsToItself(set: FiniteSet): boolean {
    return (this.#sortedNames.get(set) ?? this.#sorted(set)).isOwnImage;
  }

  /** Sorts the elements of a set by their images. Only a set of names is cached, and can count as its own image. */
  #sorted(set: FiniteSet): Sorted {
    const { elements } = set;
    const order = elements
      .map((_, index) => index)
      .sort((a, b) => compareImages(this, elements[a] as Value, this, elements[b] as Value));
    if (!elements.every(isName)) return { order, isOwnImage: false };
    const isOwnImage = elements.every((name) => set.indexOf(this.imageOf(name)) >= 0);
    this.#sortedNames.set(set, { order, isOwnImage });
    return { order, isOwnImage };
  }
}

interface Sorted {
  readonly order: readonly number[];
  readonly isOwnImage: boolean;
}

function isName(value: Value): boolean {
  return value instanceof ModelValue || value instanceof Text;
}

/** Compares the image of `one` under `p` with that of `other` under `q`, as `compare` would. Creates neither. */
function compareImages(p: Permutation, one: Value, q: Permutation, other: Value): number {
  if (typeof one === 'number' && typeof other === 'number') return one - other;
  const kinds = kindOf(one) - kindOf(other);
  if (kinds !== 0) return kinds;
  if (one instanceof Func && other instanceof Func) {
    const { domain } = one;
    const [first, second] = [p.orderOf(domain), q.orderOf(other.domain)];
    // The domains decide first. The values decide only if both images have the same domain.
    const areDomainsSurelyEqual =
      domain === other.domain && p.mapsToItself(domain) && q.mapsToItself(domain);
    if (!areDomainsSurelyEqual) {
      const byKeys = compareLists(p, [domain.elements, first], q, [other.domain.elements, second]);
      if (byKeys !== 0) return byKeys;
    }
    return compareLists(p, [one.values, first], q, [other.values, second]);
  }
  if (one instanceof FiniteSet && other instanceof FiniteSet) {
    if (one.size !== other.size) return one.size - other.size;
    return compareLists(p, [one.elements, p.orderOf(one)], q, [other.elements, q.orderOf(other)]);
  }
  return compare(p.imageOf(one), q.imageOf(other));
}

/** Values, and the order in which to compare them. */
type Ordered = readonly [values: readonly Value[], order: readonly number[]];

/** Compares the images of two lists: first their lengths, and then item by item. */
function compareLists(
  p: Permutation,
  [ones, first]: Ordered,
  q: Permutation,
  [others, second]: Ordered,
): number {
  if (first.length !== second.length) return first.length - second.length;
  for (let index = 0; index < first.length; index += 1) {
    const one = ones[first[index] as number] as Value;
    const other = others[second[index] as number] as Value;
    const difference = compareImages(p, one, q, other);
    if (difference !== 0) return difference;
  }
  return 0;
}

/** Returns all permutations that result from applying the given ones after each other, except the identity. */
export function permutationGroup(permutations: readonly Func[]): Permutation[] {
  const moved = [...new Set(permutations.flatMap(({ domain }) => domain.elements))];
  // Extends each permutation to all moved values, so that any two can be composed.
  const generators = permutations.map((func) =>
    functionOf(new Map(moved.map((value) => [value, imageOf(func, value)])), NOWHERE),
  );
  const all = new Set<Func>(generators);
  // The loop also visits the functions that it adds, so it ends when no composition is new.
  for (const func of all) {
    for (const generator of generators) {
      const composed = func.values.map((value) => imageOf(generator, value));
      all.add(funcOf(func.domain, composed));
    }
  }
  return [...all]
    .map(({ domain, values }) => {
      const pairs = domain.elements.map((value, index) => [value, values[index] as Value] as const);
      return pairs.filter(([value, image]) => image !== value);
    })
    .filter((moves) => moves.length > 0)
    .map((moves) => new Permutation(new Map(moves)));
}

function imageOf(func: Func, value: Value): Value {
  return func.values[func.domain.indexOf(value)] ?? value;
}

const IDENTITY = new Permutation(new Map());

/** Returns the least image of a state. `row` holds the values of its variables, which are compared in order. */
export function representative(
  row: readonly Value[],
  permutations: readonly Permutation[],
): readonly Value[] {
  let best = IDENTITY;
  for (const permutation of permutations) {
    // The first variable whose two images differ decides which permutation gives the smaller state.
    for (const value of row) {
      const difference = compareImages(permutation, value, best, value);
      if (difference > 0) break;
      if (difference < 0) {
        best = permutation;
        break;
      }
    }
  }
  return best === IDENTITY ? row : row.map(best.apply);
}
