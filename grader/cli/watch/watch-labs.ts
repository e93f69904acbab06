/** `raft-lab lab --watch`: a screen with keys in a terminal, and plain lines elsewhere. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { codeIn, languageIn } from '../../grade/code.ts';
import { type LabChoice, type LabResults, noResults } from '../../practice/round/results.ts';
import type { Workers } from '../../practice/round/runner.ts';
import { SERVICE_FILE } from '../../run/lab.ts';
import { announced } from '../common/building.ts';
import { openInBrowser } from '../common/picture.ts';
import { paint, print } from '../common/terminal.ts';
import { PlainPrinter } from '../lab/play-labs.ts';
import { usualRaft } from '../places.ts';
import { FullScreen, hasFullScreen } from './full-screen.ts';
import { afterKey } from './keys.ts';
import { WatchedRounds } from './rounds.ts';
import { screenRows } from './screen.ts';
import { canDebug, nextLab, type ScreenState } from './views.ts';

/** The time between two drawings that show only progress, in milliseconds. */
const FRAME_MS = 100;

export interface WatchLabsOptions {
  readonly workers: Workers;
  /** Opens the picture of each failure. */
  readonly open: boolean;
  /** A line that is shown with the first round. */
  readonly advice?: string | null;
}

/** Plays the labs after each save, until the user quits. */
export function watchLabs(choice: LabChoice, options: WatchLabsOptions): Promise<void> {
  return new Promise((quit, fail) => {
    if (hasFullScreen()) new WatchScreen(choice, { ...options, quit, fail }).start();
    else watchPlainly(choice, options, fail);
  });
}

function watchPlainly(
  choice: LabChoice,
  { workers, open, advice = null }: WatchLabsOptions,
  fail: (error: unknown) => void,
): void {
  const printer = new PlainPrinter(open);
  const unshown = advice === null ? [] : ['', advice];
  const rounds = new WatchedRounds(choice, {
    workers: announced(workers, printer.progress),
    onResults: printer.onResults,
    async play(round, first) {
      console.clear(); // It does nothing unless the output is a terminal.
      await printer.play(round, first);
      print([
        ...unshown.splice(0),
        '',
        `Waiting for changes in ${choice.folder}. To stop, press Ctrl-C.`,
      ]);
      await printer.playMoreSeeds(round);
    },
    onError(error) {
      rounds.stop();
      fail(error);
    },
  });
  rounds.start();
}

interface WatchScreenOptions extends WatchLabsOptions {
  quit(): void;
  fail(error: unknown): void;
}

/** Connects the rounds with the screen: it draws their results, and handles the keys that start something. */
class WatchScreen {
  readonly #options: WatchScreenOptions;
  readonly #rounds: WatchedRounds;
  readonly #screen: FullScreen;
  #state: ScreenState;
  #frame: NodeJS.Timeout | undefined;
  /** True if the picture must open as soon as it is saved. */
  #wantsPicture = false;
  /** True if the next lab must start as soon as this round has passed. */
  #wantsNextLab = false;

  constructor(choice: LabChoice, options: WatchScreenOptions) {
    this.#options = options;
    const results = noResults(choice);
    this.#state = {
      results,
      view: 'verdict',
      scroll: 0,
      hint: null,
      notice: null,
      usualFolder: usualRaft(),
      language: languageIn(choice.folder),
      serviceLanguage: codeIn(choice.folder, SERVICE_FILE).language,
    };
    let { advice = null } = options;
    this.#rounds = new WatchedRounds(choice, {
      workers: announced(options.workers, {
        show: (text) => this.#notify(text),
        clear: () => this.#notify(null),
      }),
      onResults: (next) => this.#show(next),
      onError: (error) => this.#fail(error),
      play: async (round, first) => {
        const view = this.#state.view === 'list' ? 'list' : 'verdict';
        this.#state = { ...this.#state, view, notice: advice };
        advice = null;
        this.#wantsPicture = options.open;
        await round.play(first);
        await Promise.all([round.typesChecked(), round.playMoreSeeds()]);
      },
    });
    this.#screen = new FullScreen({
      rowsFor: (size) => screenRows(this.#state, size, paint),
      onKey: (key) => this.#press(key),
    });
  }

  start(): void {
    this.#rounds.start();
  }

  /** Takes new results, and does what has waited for them. Mere progress is drawn at most once per `FRAME_MS`. */
  #show(results: LabResults): void {
    const { next, moreSeeds } = this.#state.results;
    const isProgress = (results.isPlaying || moreSeeds !== null) && results.next === next;
    if (results.next?.grade !== next?.grade) this.#wantsPicture ||= this.#options.open;
    this.#state = { ...this.#state, results };
    const isPictured = !results.isPlaying || results.next?.failure?.picture !== undefined;
    if (this.#wantsPicture && isPictured) this.#openPicture();
    if (this.#wantsNextLab && !results.isPlaying) this.#goOn();
    if (isProgress) this.#frame ??= setTimeout(() => this.#draw(), FRAME_MS);
    else this.#draw();
  }

  #notify(notice: string | null): void {
    this.#state = { ...this.#state, notice };
    this.#draw();
  }

  #draw(): void {
    clearTimeout(this.#frame);
    this.#frame = undefined;
    this.#screen.draw();
  }

  #press(key: string): void {
    this.#state = { ...this.#state, notice: null };
    if (key === 'q' || key === 'ctrl-d') {
      this.#close();
      this.#options.quit();
    } else if (key === 'r') this.#rounds.start();
    else if (key === 'n') this.#goOn();
    else if (key === 'o') this.#openPicture();
    else if (key === 'd') this.#debug().catch((error: unknown) => this.#fail(error));
    else this.#state = afterKey(this.#state, key, this.#screen.size);
    this.#draw();
  }

  /** Handles the key `n`: switches to the next lab, now or as soon as the running round has passed. */
  #goOn(): void {
    const after = nextLab(this.#state);
    const { isPlaying, isWhole } = this.#state.results;
    this.#wantsNextLab = after === undefined && isPlaying && isWhole;
    this.#notify(this.#wantsNextLab ? 'The next lab starts if this one passes.' : null);
    if (after !== undefined) this.#rounds.switchTo([after]);
  }

  /** Opens the picture of the failure in a browser, now or as soon as the running round has saved it. */
  #openPicture(): void {
    const { next, isPlaying } = this.#state.results;
    this.#wantsPicture = isPlaying;
    if (next?.failure == null) return;
    const { picture } = next.failure;
    const missing = isPlaying ? 'The picture opens when it is ready.' : 'This run has no picture.';
    this.#state = {
      ...this.#state,
      notice: picture === undefined ? missing : `The picture is in ${picture}.`,
    };
    if (picture === undefined) return;
    this.#wantsPicture = false;
    void openInBrowser(picture);
  }

  /** Handles the key `d`: lends the terminal to `raft-lab debug` for the failed run. */
  async #debug(): Promise<void> {
    const { next, folder, past, onOwnRaft } = this.#state.results;
    if (next?.failure == null || !canDebug(this.#state)) return;
    const { scenario, run, replay } = next.failure;
    if (past.length > 0) {
      const notice = 'The debugger stops at the first broken rule. To use it, leave out --past.';
      this.#state = { ...this.#state, notice };
      return;
    }
    // A failure without a replay command is a saved schedule, whose id is the path of its file.
    const what =
      replay === null ? [join(folder, scenario.id)] : [scenario.id, '--seed', `${run.seed}`];
    // `process.argv[1]` is the script of this command.
    const args = [...process.argv.slice(1, 2), 'debug', ...what, `--folder=${folder}`];
    if (onOwnRaft) args.push('--raft', 'own');
    await this.#screen.lend(async () => {
      const [code] = await once(spawn(process.execPath, args, { stdio: 'inherit' }), 'close');
      // After Ctrl-C there is no exit code, and nothing to read.
      if (code === null) return;
      print(['', 'To go back, press Enter.']);
      await once(process.stdin.resume(), 'data');
    });
  }

  #fail(error: unknown): void {
    this.#close();
    this.#options.fail(error);
  }

  #close(): void {
    clearTimeout(this.#frame);
    this.#rounds.stop();
    this.#screen.close();
  }
}
