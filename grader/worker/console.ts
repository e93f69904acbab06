/** Captures or discards the console output of a submission that runs in this process. */

import { Console } from 'node:console';
import { Writable } from 'node:stream';
import type { Property } from '../checkers/property.ts';
import type { ConsoleLines } from '../run/report/console-lines.ts';
import { TERMINAL_ESCAPE } from '../run/report/visible.ts';
import type { RunInfo } from '../trace/event.ts';

/** Calls `run` and discards everything that it writes with `console`. */
export function quietly<T>(run: () => T): T {
  return withConsole(new Proxy(console, { get: () => () => {} }), run);
}

/**
 * Collects what `run` writes with `console`, apart for each try.
 *
 * @param run - Plays a run. It must give the listener to the judge as the first property, because properties see each
 *   event right after its handler has returned.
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
  const hearing = consoleFor((written) => {
    text += written;
  });
  return [withConsole(hearing, () => run(listener)), byRun];
}

/** Returns a function that calls `run`, and returns the lines that it has written with `console`. */
export function captureConsole(): (run: () => unknown) => readonly string[] {
  let text = '';
  const hearing = consoleFor((written) => {
    text += written;
  });
  return (run) => {
    text = '';
    withConsole(hearing, run);
    return text === '' ? [] : linesOf(text);
  };
}

function linesOf(text: string): readonly string[] {
  return text.replace(TERMINAL_ESCAPE, '').replace(/\n$/, '').split('\n');
}

function consoleFor(hear: (text: string) => void): Console {
  const stdout = new Writable({
    decodeStrings: false,
    write(written, _encoding, done) {
      hear(written);
      done();
    },
  });
  return new Console({ stdout, colorMode: false });
}

function withConsole<T>(other: Console, run: () => T): T {
  const { console } = globalThis;
  globalThis.console = other;
  try {
    return run();
  } finally {
    globalThis.console = console;
  }
}
