/** The keys that move through a run. */
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { RunView } from './run-view.ts';

/** The ways to move through the events of any run. */
export type RunCursor = Pick<RunView, 'move' | 'moveOnServer' | 'moveToCause' | 'find'>;

/** The effect of each key, in the order in which the help lists them. */
export const RUN_KEYS: readonly (readonly [keys: string, meaning: string])[] = [
  ['← →', 'previous or next event'],
  ['Shift + ← →', 'previous or next event of the same server'],
  ['C', 'the event that caused this one'],
  ['Home, End', 'first or last event'],
];

/** Moves the cursor as {@link RUN_KEYS} describes. Returns false for any other key. */
export function moveByKey(runView: RunCursor, { key, shiftKey }: KeyboardEvent): boolean {
  switch (key) {
    case 'ArrowLeft':
    case 'ArrowRight': {
      const by = key === 'ArrowLeft' ? -1 : 1;
      if (shiftKey) runView.moveOnServer(by);
      else runView.move(by);
      return true;
    }
    case 'Home':
      runView.move(Number.NEGATIVE_INFINITY);
      return true;
    case 'End':
      runView.move(Number.POSITIVE_INFINITY);
      return true;
    case 'c':
    case 'C':
      runView.moveToCause();
      return true;
    default:
      return false;
  }
}

/** Calls a function for each key that is meant for the page. The function returns true if it has used the key. */
export function useKeys(act: (event: KeyboardEvent) => boolean): void {
  // The listener is added only once, but must call the function of the newest render.
  const latest = useRef(act);
  latest.current = act;
  useLayoutEffect(() => {
    const listener = (event: KeyboardEvent): void => {
      if (isForPage(event) && latest.current(event)) event.preventDefault();
    };
    addEventListener('keydown', listener);
    return () => removeEventListener('keydown', listener);
  }, []);
}

/** The keys that move a slider, such as `ArrowLeft` and `PageUp`. */
const SLIDER_KEY = /^(Arrow|Page|Home|End)/;

/** The keys that go to the next or the previous scene. A presenter's remote control sends them too. */
const PAGING_KEY = /^(Page|Arrow(Left|Right))/;

/** False if the key is meant for a text field, a slider or the browser. */
function isForPage({ target, ctrlKey, metaKey, altKey, key }: KeyboardEvent): boolean {
  if (ctrlKey || metaKey || altKey) return false;
  const isSlider = target instanceof HTMLInputElement && target.type === 'range';
  if (isSlider) return !SLIDER_KEY.test(key);
  // These keys must also work while a drop-down has the focus. ArrowUp and ArrowDown still choose in it.
  const fields = PAGING_KEY.test(key) ? 'input, textarea' : 'input, textarea, select';
  const isInField =
    target instanceof HTMLElement && (target.isContentEditable || target.matches(fields));
  return !isInField;
}
