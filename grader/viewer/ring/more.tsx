/** The button "More", and its menu. */
import type { ComponentChildren } from 'preact';
import { useId, useRef } from 'preact/hooks';

/** @param children - The items. A click on a button among them closes the menu. */
export function MoreButton({ children }: { readonly children: ComponentChildren }) {
  const id = useId();
  const card = useRef<HTMLDivElement>(null);
  /** Puts the menu below the button, aligned with its right edge. It keeps at least 260 pixels of room to the left. */
  const place = (button: Element): void => {
    const { bottom, right } = button.getBoundingClientRect();
    const fromRight = Math.min(innerWidth - right, innerWidth - 260);
    card.current?.style.setProperty('inset', `${bottom + 6}px ${fromRight}px auto auto`);
    // A menu that is higher than the room below the button scrolls.
    card.current?.style.setProperty('max-height', `calc(100dvh - ${bottom + 14}px)`);
  };
  return (
    <>
      <button
        type="button"
        popovertarget={id}
        onClick={({ currentTarget }) => place(currentTarget)}
      >
        More
      </button>
      <div
        ref={card}
        id={id}
        class="ring-menu"
        popover="auto"
        onClickCapture={({ target }) =>
          target instanceof HTMLButtonElement && card.current?.hidePopover()
        }
      >
        {children}
      </div>
    </>
  );
}
