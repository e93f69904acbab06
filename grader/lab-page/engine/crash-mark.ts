/**
 * Notices that the tab has crashed during a round.
 *
 * Some browsers keep a sandboxed frame in the process of its page. There, code that fills the memory ends the tab. It
 * must not run again after a reload, or the student could never change it.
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
    // Without storage, the code does not outlive the crash either.
    return false;
  }
}

/** Returns whether the last page in this tab ended during a round. Leaving or hiding the page does not count. */
export function watchForCrash(): boolean {
  addEventListener('pagehide', () => markPlaying(false));
  document.addEventListener('visibilitychange', () => markPlaying(false));
  return markPlaying(false);
}
