/**
 * Notices that the tab has crashed during a round. The page sets a mark in `sessionStorage` when a round begins, and
 * clears it at the end. If a freshly loaded page finds the mark, the round never ended.
 *
 * The student's code runs in a sandboxed frame, which some browsers keep in the process of its page. There, code that
 * fills the memory crashes the tab. It must not run again after a reload, or the student could never change it.
 */
const KEY = `raft-lab:playing:${location.pathname}`;

/** Sets or clears the mark. Returns whether it was set. */
export function markPlaying(isPlaying: boolean): boolean {
  try {
    const wasPlaying = sessionStorage.getItem(KEY) !== null;
    if (isPlaying) sessionStorage.setItem(KEY, '');
    else sessionStorage.removeItem(KEY);
    return wasPlaying;
  } catch {
    // Without storage, a reload loses the student's code too, so it cannot crash the tab again.
    return false;
  }
}

/**
 * Returns whether the previous page in this tab crashed during a round. From now on, leaving or hiding the page clears
 * the mark: a browser may discard a hidden tab, and that is no crash.
 */
export function watchForCrash(): boolean {
  addEventListener('pagehide', () => markPlaying(false));
  document.addEventListener('visibilitychange', () => markPlaying(false));
  return markPlaying(false);
}
