/** Loads one version of the student's code after another into a worker that outlives them. */
import { compiledOnce, type SpecSource } from '../conformance/spec-query.ts';
import { type LoadedSubmission, loadBundle } from '../grade/local/in-process.ts';
import { fixBuiltIns } from '../sandbox/built-ins.ts';
import type { Bundle } from '../sandbox/bundle.ts';

/** The number of handler calls between two ticks. */
const CALLS_PER_TICK = 16;

export class BundleLoader {
  readonly #specification: SpecSource;
  readonly #tick: () => void;
  /** Undoes all changes that loaded code has made to the built-in objects. */
  readonly restoreBuiltIns: () => void;
  #calls = 0;

  /** @param tick - Called often, before a handler. */
  constructor(specification: SpecSource, tick: () => void) {
    this.#specification = specification;
    this.#tick = tick;
    fixBuiltIns();
    this.restoreBuiltIns = rememberBuiltIns();
  }

  /** @throws SubmissionError if the code cannot be loaded. */
  load(folder: string, bundle: Bundle): LoadedSubmission {
    this.restoreBuiltIns();
    // A specification keeps every value that it has computed, so each bundle gets a new one.
    const loaded = loadBundle(folder, bundle, compiledOnce(this.#specification));
    return { ...loaded, subject: this.ticking(loaded.subject) };
  }

  /** Makes loaded code call `tick`. */
  ticking<Code extends { boot(node: never): { beginCall(): number } }>(code: Code): Code {
    const boot = (node: never): ReturnType<Code['boot']> => {
      const booted = code.boot(node) as ReturnType<Code['boot']>;
      const beginCall = (): number => {
        if (++this.#calls % CALLS_PER_TICK === 0) this.#tick();
        return booted.beginCall();
      };
      return { ...booted, beginCall };
    };
    return { ...code, boot };
  }
}

/** Returns a function that undoes changes such as `Array.prototype.last = …`, so that deleted code leaves no trace. */
function rememberBuiltIns(): () => void {
  const classes = [Object, Array, String, Number, Map, Set, Function];
  const objects: object[] = [Math, JSON, ...classes, ...classes.map(({ prototype }) => prototype)];
  const remembered = objects.map((object) => {
    const keys = Reflect.ownKeys(object);
    return { object, members: new Map(keys.map((key) => [key, memberOf(object, key)])) };
  });
  return () => {
    for (const { object, members } of remembered) {
      for (const key of new Set([...Reflect.ownKeys(object), ...members.keys()])) {
        const member = members.get(key);
        if (member === undefined) Reflect.deleteProperty(object, key);
        else if (!Object.is(member.value, memberOf(object, key)?.value)) {
          Reflect.defineProperty(object, key, member);
        }
      }
    }
  };
}

function memberOf(object: object, key: PropertyKey): PropertyDescriptor | undefined {
  return Reflect.getOwnPropertyDescriptor(object, key);
}
