/** Keeps a keyboard's place if the focused control is removed, hidden or disabled, as "Dismiss" is after a click. */

/** Gives the focus to the pane of such a control, so that the Tab key goes on from there. */
export function keepFocusIn(app: HTMLElement): void {
  let control: HTMLElement | null = null;
  let ownPane: HTMLElement | null = null;
  app.addEventListener('focusin', ({ target }) => {
    control = target instanceof HTMLElement ? target : null;
    ownPane = control?.closest('main > section, main') ?? null;
  });
  const rescueFocus = (): void => {
    if (control === null || ownPane === null) return;
    const isUsable = control.checkVisibility() && !control.matches(':disabled');
    const hasMovedOn =
      document.activeElement !== control && document.activeElement !== document.body;
    if (isUsable || hasMovedOn) return;
    // A narrow screen may now show another pane.
    const panes = [ownPane, ...app.querySelectorAll<HTMLElement>('main > section')];
    const pane = panes.find((one) => one.checkVisibility());
    pane?.setAttribute('tabindex', '-1');
    pane?.focus({ preventScroll: true });
  };
  const changes = { subtree: true, childList: true, attributeFilter: ['disabled', 'data-pane'] };
  new MutationObserver(rescueFocus).observe(app, changes);
}
