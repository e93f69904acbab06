/** Captures or discards the console output of a submission that runs in this process. */

import { Console } from 'node:console';
import { Writable } from 'node:stream';
import { TERMINAL_ESCAPE } from '../base/text/visible.ts';
import type { Property } from '../checkers/property.ts';
import type { ConsoleLines } from '../run/report/console-lines.ts';
import type { RunInfo } from '../trace/event.ts';

/** Calls `run` and discards everything that it writes with `console`. */
export function quietly<T>(run: () => T): T {
  // Every method of this console is a function that does nothing.
  const silent = new Proxy(console, { get: () => () => {} });
  return withConsole(silent, run);
}

/**
 * Calls `run`, and collects what the submission writes with `console`. Returns the result of `run`, and the printed
 * lines by the numbers of their events. A run can take several tries, so there is one such map for each try.
 *
 * @param run - Plays a run, with `listener` as its first property. The listener checks nothing. It is a property
 *   because properties see each event right after its handler has returned, so it can assign the new output to that
 *   event.
 */
export function overheard<T>(
  run: (listener: Property) => T,
): readonly [T, WeakMap<RunInfo, ConsoleLines>] {
  const byRun = new WeakMap<RunInfo, ConsoleLines>();
  let text = '';
  const listener: Property = {
    id: 'console',
    sentence: '',
    paper: '',
    watch(info) {
      const lines = new Map<number, readonly string[]>();
      byRun.set(info, lines);
      return ({ n }) => {
        if (text !== '') lines.set(n, linesOf(text));
        text = '';
        return null;
      };
    },
  };
  const capturing = consoleFor((written) => {
    text += written;
  });
  return [withConsole(capturing, () => run(listener)), byRun];
}

/** Returns a function that calls `run`, and returns the lines that it has written with `console`. */
export function captureConsole(): (run: () => unknown) => readonly string[] {
  let text = '';
  const capturing = consoleFor((written) => {
    text += written;
  });
  return (run) => {
    text = '';
    withConsole(capturing, run);
    return text === '' ? [] : linesOf(text);
  };
}

function linesOf(text: string): readonly string[] {
  return text.replace(TERMINAL_ESCAPE, '').replace(/\n$/, '').split('\n');
}

function consoleFor(onWrite: (text: string) => void): Console {
  const stdout = new Writable({
    decodeStrings: false,
    write(written, _encoding, done) {
      onWrite(written);
      done();
    },
  });
  return new Console({ stdout, colorMode: false });
}

/** Replaces the global `console` while `run` runs. */
function withConsole<T>(other: Console, run: () => T): T {
  const { console } = globalThis;
  globalThis.console = other;
  try {
    return run();
  } finally {
    globalThis.console = console;
  }
}
