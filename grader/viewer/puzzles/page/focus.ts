/**
 * Guards the clicks on the page, and keeps the focus and the next button in view.
 *
 * A move replaces buttons, and a win disables all of them. Without this file, the second half of a double click would
 * hit the new button, and a keyboard would lose its place.
 */

/** Listens to the clicks and the focus within an element. */
export function steerFocus(area: HTMLElement): void {
  let lastMove: string | undefined;
  const onClick = (event: MouseEvent): void => {
    const control = event.target instanceof Element ? event.target.closest('button, a') : null;
    if (!(control instanceof HTMLElement)) return;
    const { move, repeats } = control.dataset;
    const isRepetition = repeats !== undefined || (move !== undefined && move === lastMove);
    // `detail` counts the clicks in quick succession.
    if (event.detail > 1 && !isRepetition) {
      event.preventDefault();
      event.stopPropagation();
    } else if (control instanceof HTMLButtonElement) {
      lastMove = move;
      const [group, section] = [control.parentElement, area.querySelector('[data-takes-focus]')];
      // The page has drawn the result of the click by the next frame.
      requestAnimationFrame(() => followClick(area, { button: control, group, section }));
    }
  };
  area.addEventListener('click', onClick, { capture: true });
  area.addEventListener('focusin', ({ target }) => {
    if (target instanceof HTMLButtonElement && target.matches(':focus-visible'))
      reveal(area, target);
  });
}

/** The page at the time of a click. */
interface ClickedPlace {
  readonly button: HTMLButtonElement;
  /** The element around the button and its neighbours. */
  readonly group: HTMLElement | null;
  /** The lesson or the list of reasons, if one was open. */
  readonly section: Element | null;
}

function followClick(area: HTMLElement, { button, group, section }: ClickedPlace): void {
  const newSection = area.querySelector<HTMLElement>('[data-takes-focus]');
  if (newSection !== null && newSection !== section) {
    newSection.focus({ preventScroll: true });
    newSection.scrollIntoView({ block: 'nearest' });
    return;
  }
  if (!button.isConnected || button.disabled) {
    const neighbour = group?.isConnected
      ? group.querySelector<HTMLElement>('button:enabled')
      : null;
    (neighbour ?? area.querySelector<HTMLElement>('[data-move]'))?.focus({ preventScroll: true });
  }
  // The dock may have grown over the focused button.
  const wanted = ['button:focus-visible', '.is-suggested', '[data-comes-into-view]'];
  const element = wanted
    .map((selector) => area.querySelector(selector))
    .find((one) => one !== null);
  if (element !== undefined) reveal(area, element);
}

/** Scrolls an element into the part of the window that the dock does not cover. */
function reveal(area: HTMLElement, element: Element): void {
  const dock = area.querySelector<HTMLElement>('.puzzle-dock');
  area.style.setProperty('--dock-height', `${dock?.offsetHeight ?? 0}px`);
  element.scrollIntoView({ block: 'nearest' });
}
