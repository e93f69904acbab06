/** A submission for a debugger: each file is a script with the file's name, and there is no loop guard to step through. */

import { readFileSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { Script } from 'node:vm';
import { parse } from 'acorn';
import { simple } from 'acorn-walk';
import { decodeText } from '../../base/decode.ts';
import type { Bundle } from '../../sandbox/compile/bundle.ts';
import { unconfined } from '../../sandbox/load/built-ins.ts';
import type { CodeSubject, LoadedCode } from '../../sandbox/load/load.ts';
import { fileScripts } from './file-scripts.ts';

/** See `file-scripts.ts`. */
type FileFunction = (this: object) => () => Generator<object, unknown>;

export interface DebuggableCode<Handlers> extends CodeSubject<Handlers> {
  /** Makes the next call of a handler stop in the debugger. */
  stopInNextCall(): void;
}

/** Prepares loaded code for a debugger. `folder` has its source files. */
export function debuggable<Handlers>(
  { bundle, explain, handlersIn }: LoadedCode<Handlers>,
  folder: string,
): DebuggableCode<Handlers> {
  const { scripts, order, stop, assigned } = fileScripts(bundle);
  const { globals } = unconfined(bundle);
  const functions = [...scripts].map(([file, layout]) => {
    const path = file === null ? null : realpathSync(join(folder, file));
    const source =
      path === null
        ? undefined
        : { url: pathToFileURL(path).href, text: decodeText(readFileSync(path)) };
    const script = new Script(layout.text(source), {
      filename: source?.url ?? 'raft-lab-bundler.js',
    });
    return [file, script.runInThisContext() as FileFunction] as const;
  });
  // `stopInNextCall` sets this flag. The next `beginCall` hands it to the scripts, and clears it.
  let stopsNext = false;
  const boot: CodeSubject<Handlers>['boot'] = (_server, name) => {
    const scope: Record<string, unknown> = Object.assign(Object.create(null), globals, {
      [stop]: false,
    });
    // Each file is a generator. Its first value has accessors for its top-level names, which go into the shared scope.
    const generators = new Map(functions.map(([file, start]) => [file, start.call(scope)()]));
    for (const generator of generators.values()) {
      Object.defineProperties(scope, Object.getOwnPropertyDescriptors(generator.next().value));
    }
    // Each further `next` runs one top-level statement. The last one returns the exports.
    const results = order.map((file) => generators.get(file)?.next().value);
    const exports = results.at(-1);
    // "Step into" would enter an accessor, so only variables keep theirs.
    for (const name of Object.keys(scope).filter((one) => !assigned.has(one))) {
      Object.defineProperty(scope, name, { value: scope[name], writable: true });
    }
    const beginCall = (): number => {
      scope[stop] = stopsNext;
      stopsNext = false;
      // The number of ticks, which nothing counts without a loop guard.
      return 0;
    };
    const unguarded = { exports, beginCall, endCall() {}, ticks: () => 0 };
    return { ...unguarded, ...handlersIn(unguarded, name) };
  };
  return {
    boot,
    explain,
    stopInNextCall() {
      stopsNext = true;
    },
  };
}

/** Blanks the `debugger` statements, which would stop in each of the hundreds of runs that shorten a failure. */
export function withoutDebuggerStatements(bundle: Bundle): Bundle {
  let { code } = bundle;
  simple(parse(code, { ecmaVersion: 'latest' }), {
    DebuggerStatement({ start, end }) {
      code = code.slice(0, start) + ';'.padEnd(end - start) + code.slice(end);
    },
  });
  return { ...bundle, code };
}
