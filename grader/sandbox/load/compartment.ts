/**
 * The sandbox of level `ses`: frozen built-in objects, and a compartment for the submission.
 *
 * `lockDown` freezes every built-in object of this process for good, so that no code can replace `JSON.stringify`, for
 * example. The compartment has its own global names. None of them gives access to a clock, to random numbers, to other
 * servers or to the machine.
 *
 * Hardened JavaScript (SES) does not stop endless loops, memory bombs or stack overflows. The counter in
 * `instrument.ts` and the process limits handle those. The engine processes a step only after the handler has returned,
 * so a submission's stack overflow cannot interrupt that work halfway.
 */

import type { Bundle } from '../compile/bundle.ts';
import type { Guarded } from '../compile/instrument.ts';
import { GLOBAL_NAMES } from './built-in-names.ts';
import { fixBuiltIns, ownGlobals, restoreProvided, scoped } from './built-ins.ts';
import { clone } from './clone.ts';
import { consoleWith } from './console.ts';
import { SCRIPT_NAME } from './explain.ts';

type OwnGlobals = Readonly<Record<string, unknown>>;

/** The globals that all compartments of this process get; `null` before {@link lockDown}. */
let provided: OwnGlobals | null = null;

/**
 * Freezes all built-in objects of this process. Code that changes them must run first.
 *
 * @param globals - Replacements for globals of the compartments, such as a console that prints.
 */
export async function lockDown(globals: OwnGlobals = {}): Promise<void> {
  if (provided !== null) return;
  provided = { console: consoleWith(() => {}), structuredClone: clone, ...globals };
  const { SuppressedError } = fixBuiltIns();
  // SES replaces the global `Error`.
  const RealError = Error;
  await import('ses');
  repairIntrinsics({
    // Failure reports need the stacks.
    errorTaming: 'unsafe',
    stackFiltering: 'verbose',
    // Keeps assignments such as `error.name = ...` working on the submission's own objects.
    overrideTaming: 'severe',
    consoleTaming: 'unsafe',
    errorTrapping: 'none',
    unhandledRejectionTrapping: 'none',
    reporting: 'none',
  });
  // SES has removed the polyfills that it does not know. Restore them, also in the built-ins that compartments share.
  const shared = new Compartment().globalThis;
  for (const global of [globalThis, shared]) restoreProvided(global);
  // The polyfill `SuppressedError` inherits from the real `Error`, through which code could read all stacks.
  Object.setPrototypeOf(SuppressedError, shared['Error']);
  hardenIntrinsics();
  RealError.prepareStackTrace = ownStack;
}

/** The complete stacks of errors, for reporting bugs in the kit. */
const stacks = new WeakMap<object, string>();

/** Returns all frames of an error, as `error.stack` had them before `lockDown`. */
export function completeStack(error: Error): string | undefined {
  // V8 may call `ownStack` only when `stack` is first read, so read it before the look-up.
  const { stack } = error;
  return stacks.get(error) ?? stack;
}

/**
 * Formats an error's stack with only the submission's frames. The other frames contain the random name of a temporary
 * folder, and show what the engine is doing. Code that reads them could behave differently in each grading.
 */
function ownStack(error: Error, frames: readonly NodeJS.CallSite[]): string {
  const text = (shown: readonly NodeJS.CallSite[]): string =>
    [`${error}`, ...shown].join('\n    at ');
  stacks.set(error, text(frames));
  return text(frames.filter((frame) => frame.getScriptNameOrSourceURL() === SCRIPT_NAME));
}

/** A compiled bundle. */
export interface Confined {
  /** Runs the submission's modules afresh. */
  readonly factory: () => Guarded;
  /** The bundle, with `insertions` adjusted to match the code that runs. */
  readonly bundle: Bundle;
}

/**
 * Compiles a bundle in a compartment.
 *
 * All servers share one compartment. Its global objects are frozen, so the servers share nothing that could hold a
 * value. A compartment for each start of a server took twice as long, because V8 compiled the code each time.
 *
 * Global names are looked up once, before the code runs. A lookup at each use would be ten times slower.
 */
export function confine(bundle: Bundle): Confined {
  const { source, bundle: moved } = scoped(bundle, GLOBAL_NAMES);
  const globals = { ...ownGlobals(bundle), ...provided };
  // `__options__` tells SES that the argument holds options, and is not itself the object of globals.
  const compartment = new Compartment({ globals, __options__: true });
  // Remove every global that is not on the list.
  const names = new Set(GLOBAL_NAMES);
  for (const name of Reflect.ownKeys(compartment.globalThis)) {
    if (typeof name !== 'string' || !names.has(name)) {
      Reflect.deleteProperty(compartment.globalThis, name);
    }
  }
  harden(compartment.globalThis);
  return { factory: compartment.evaluate(source).call(compartment.globalThis), bundle: moved };
}
