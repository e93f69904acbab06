/** Keeps a keyboard's place if a button disappears when it is pressed, as "Dismiss" does. */

/** Gives the focus to the pane of such a button, so that the Tab key goes on from there. */
export function keepFocusIn(app: HTMLElement): void {
  const onClick = ({ target }: MouseEvent): void => {
    const button = target instanceof Element ? target.closest('button') : null;
    const pane = button?.closest<HTMLElement>('main > section, main');
    if (!button || !pane) return;
    // The page has drawn the result of the click by the next frame.
    requestAnimationFrame(() => {
      if (button.isConnected || document.activeElement !== document.body) return;
      pane.tabIndex = -1;
      pane.focus({ preventScroll: true });
    });
  };
  app.addEventListener('click', onClick, { capture: true });
}
