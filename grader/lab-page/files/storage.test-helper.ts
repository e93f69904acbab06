/** A browser for the tests of the stored work. */
import { setMaxListeners } from 'node:events';
import type { SourceFiles } from '../lab-site.ts';
import { Work, type WorkWindow } from './work.ts';

export const SKELETON = { 'raft.ts': 'raft\n', 'log.ts': 'log\n', 'term.ts': 'term\n' };
const CONTRACT = { 'contract/index.ts': 'types\n', 'contract/raft.ts': 'handlers\n' };

/** One browser with one storage. Events reach its tabs only when a test sends them. */
export class FakeBrowser {
  readonly items = new Map<string, string>();
  readonly #events = new EventTarget();
  /** The largest item that fits, in characters. */
  room = Infinity;
  /** The characters of all items together. */
  quota = Infinity;
  isDenied = false;

  constructor() {
    // Each tab adds listeners, and Node.js takes more than ten for a leak.
    setMaxListeners(Infinity, this.#events);
  }

  open(skeleton: SourceFiles = SKELETON, pathname = '/course/lab.html'): Work {
    const check = (length: number): void => {
      if (this.isDenied || length > this.room) throw new DOMException('no room');
    };
    const page: WorkWindow = {
      location: { pathname },
      addEventListener: this.#events.addEventListener.bind(this.#events),
      localStorage: {
        getItem: (key) => {
          check(0);
          return this.items.get(key) ?? null;
        },
        setItem: (key, text) => {
          check(text.length);
          const all = [...new Map(this.items).set(key, text).values()];
          if (all.join('').length > this.quota) throw new DOMException('no room');
          this.items.set(key, text);
        },
      },
    };
    return new Work({ skeleton, contract: CONTRACT }, page);
  }

  /** Returns false if a tab prevents the event. */
  send(type: string): boolean {
    return this.#events.dispatchEvent(new Event(type, { cancelable: true }));
  }
}
