/** A search field, and buttons that replace the navigation keys for mouse and touch. */
import { useSignal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import type { RunCursor } from './keys.ts';

export function Moves({
  runView,
  onHelp,
  children,
}: {
  readonly runView: RunCursor;
  onHelp?(): void;
  /** More buttons. */
  readonly children?: ComponentChildren;
}) {
  const isMissing = useSignal(false);
  return (
    <div class="moves">
      <form
        onSubmit={(event) => {
          event.preventDefault();
          isMissing.value = !runView.find(`${new FormData(event.currentTarget).get('text')}`);
        }}
      >
        <input
          id="find"
          name="text"
          type="search"
          placeholder="Find"
          aria-label="Find an event"
          aria-invalid={isMissing.value}
        />
      </form>
      <button type="button" aria-label="Previous event" onClick={() => runView.move(-1)}>
        ←
      </button>
      <button type="button" aria-label="Next event" onClick={() => runView.move(1)}>
        →
      </button>
      <button type="button" onClick={() => runView.moveToCause()}>
        Cause
      </button>
      {children}
      {onHelp !== undefined && (
        <button type="button" aria-label="Help" onClick={onHelp}>
          ?
        </button>
      )}
    </div>
  );
}
