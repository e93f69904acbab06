/** The menu of a server, a message or the client. */
import type { TargetedKeyboardEvent } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { MenuContent } from './menu-content.ts';

/** The least distance to the edges of the window, in pixels. */
const MARGIN = 8;

export function Menu({
  owner,
  content: { title, facts, actions },
  onClose,
}: {
  readonly owner: SVGElement;
  readonly content: MenuContent;
  onClose(): void;
}) {
  const card = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    if (card.current !== null) showBeside(card.current, owner);
  }, [owner]);
  useLayoutEffect(() => {
    const closeOutside = ({ target }: Event): void => {
      if (!(target instanceof Node && card.current?.contains(target))) onClose();
    };
    addEventListener('pointerdown', closeOutside, true);
    return () => removeEventListener('pointerdown', closeOutside, true);
  }, [onClose]);
  const close = (): void => {
    owner.focus({ preventScroll: true });
    onClose();
  };
  return (
    <div ref={card} class="ring-menu" popover="manual">
      <b>{title}</b>
      <div role="menu" aria-label={title} onKeyDown={(event) => moveInMenu(event, close)}>
        {actions.map(({ name, run }, place) => (
          <button
            key={place}
            type="button"
            role="menuitem"
            tabIndex={-1}
            onClick={() => {
              close();
              run();
            }}
          >
            {name}
          </button>
        ))}
      </div>
      {facts.length > 0 && <p>{facts.join('\n')}</p>}
    </div>
  );
}

/** Shows the card to the right of its owner, or else to its left, or else below it. */
function showBeside(card: HTMLElement, owner: SVGElement): void {
  card.showPopover();
  const { left, right, top, bottom } = owner.getBoundingClientRect();
  const { offsetWidth: width, offsetHeight: height } = card;
  const [xMax, yMax] = [innerWidth - width - MARGIN, innerHeight - height - MARGIN];
  const beside = [right, left - width].find((x) => x >= MARGIN && x <= xMax);
  const [x, y] = beside === undefined ? [(left + right - width) / 2, bottom] : [beside, top];
  card.style.left = `${Math.max(MARGIN, Math.min(x, xMax))}px`;
  card.style.top = `${Math.max(MARGIN, Math.min(y, yMax))}px`;
  card.querySelector('button')?.focus({ preventScroll: true });
}

/** The keys of the page do not apply while a menu is open. */
function moveInMenu(event: TargetedKeyboardEvent<HTMLElement>, close: () => void): void {
  event.stopPropagation();
  const items = [...event.currentTarget.querySelectorAll('button')];
  const place = items.findIndex((item) => item.matches(':focus'));
  // The focus wraps around: `at(-1)` is the last item, and `%` leads from there to the first.
  const to = { ArrowDown: place + 1, ArrowUp: place - 1, Home: 0, End: -1 }[event.key];
  if (to !== undefined) items.at(to % items.length)?.focus();
  else if (event.key === 'Escape' || event.key === 'Tab') close();
  else return;
  event.preventDefault();
}
