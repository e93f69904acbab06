/**
 * Takes over the whole terminal for `lab --watch`: draws rows, and reports key presses. It restores the terminal
 * however the process ends or is suspended.
 */
import { writeSync } from 'node:fs';
import { constants } from 'node:os';
import { emitKeypressEvents, type Key } from 'node:readline';
import type { TerminalSize } from '../../base/text/columns.ts';
import { renewCompiler } from '../../sandbox/compile/compiler.ts';
import { terminalSize } from '../lab/play-labs.ts';

/**
 * Switches to the alternate screen, hides the cursor, and turns off line wrap. Without wrap, a character that is wider
 * than we expect cannot shift the rows below it. `LEAVE` undoes all three.
 */
const ENTER = '\x1b[?1049h\x1b[?25l\x1b[?7l';
const LEAVE = '\x1b[?7h\x1b[?25h\x1b[?1049l';
const ENDING_SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP', 'SIGQUIT'] as const;
const USUAL_SIZE: TerminalSize = { columns: 80, rows: 24 };

export function hasFullScreen(): boolean {
  return process.stdin.isTTY === true && terminalSize() !== null && process.env['TERM'] !== 'dumb';
}

export interface ScreenContent {
  rowsFor(size: TerminalSize): readonly string[];
  /** @param key - A name as `readline` gives it, or such as `ctrl-c`. */
  onKey(key: string): void;
}

export class FullScreen {
  readonly #content: ScreenContent;
  #isShown = false;
  /** True while another program has the terminal. See `lend`. */
  #isLent = false;

  constructor(content: ScreenContent) {
    this.#content = content;
    emitKeypressEvents(process.stdin);
    this.#listen('on');
    this.#enter();
  }

  get size(): TerminalSize {
    return terminalSize() ?? USUAL_SIZE;
  }

  readonly draw = (): void => {
    if (!this.#isShown) return;
    const rows = this.#content.rowsFor(this.size);
    // Before each row, two escape sequences move the cursor to its start, and erase it.
    process.stdout.write(rows.map((row, at) => `\x1b[${at + 1}H\x1b[2K${row}`).join(''));
  };

  /** Gives the terminal to another program. Ctrl-C then ends only that program. */
  async lend(use: () => Promise<void>): Promise<void> {
    this.#leave();
    this.#isLent = true;
    try {
      await use();
    } finally {
      this.#isLent = false;
      this.#enter();
    }
  }

  close(): void {
    this.#leave();
    this.#listen('off');
  }

  #listen(method: 'on' | 'off'): void {
    process[method]('exit', this.#leave);
    process[method]('SIGCONT', this.#continue);
    for (const signal of ENDING_SIGNALS) process[method](signal, this.#end);
    process.stdin[method]('keypress', this.#press);
    process.stdout[method]('resize', this.draw);
  }

  #enter(): void {
    this.#isShown = true;
    process.stdin.setRawMode(true).resume();
    process.stdout.write(ENTER);
    this.draw();
  }

  readonly #leave = (): void => {
    if (!this.#isShown) return;
    this.#isShown = false;
    try {
      writeSync(process.stdout.fd, LEAVE);
      process.stdin.setRawMode(false).pause();
    } catch {
      // The terminal is gone.
    }
  };

  /** Takes the terminal again after the process was suspended. The shell may have changed its modes. */
  readonly #continue = (): void => {
    if (this.#isLent) return;
    this.#leave();
    this.#enter();
  };

  readonly #end = (signal: NodeJS.Signals): void => {
    if (this.#isLent && signal === 'SIGINT') {
      void renewCompiler();
      return;
    }
    // By convention, a signal gives the exit code 128 plus its number.
    process.exit(128 + constants.signals[signal]);
  };

  /** Handles Ctrl-C and Ctrl-Z, for which a terminal in raw mode sends no signal, and passes on all other keys. */
  readonly #press = (_: unknown, { name = '', ctrl = false }: Key = {}): void => {
    if (!this.#isShown) return;
    if (ctrl && name === 'c') this.#end('SIGINT');
    else if (ctrl && name === 'z' && process.platform !== 'win32') {
      this.#leave();
      process.kill(0, 'SIGTSTP'); // 0 means the whole process group, as with Ctrl-Z in a shell.
      // This line runs when the process continues, or at once if no shell can stop it.
      this.#enter();
    } else this.#content.onKey(ctrl ? `ctrl-${name}` : name);
  };
}
