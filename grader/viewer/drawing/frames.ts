/** The clock of a page. */

/** Calls `act` before each frame, with the milliseconds since the last one. Returns a function that stops the loop. */
export function everyFrame(act: (ms: number) => void): () => void {
  let last = performance.now();
  let id = requestAnimationFrame(function frame(now) {
    act(now - last);
    last = now;
    id = requestAnimationFrame(frame);
  });
  return () => cancelAnimationFrame(id);
}

/** True if the user has asked for reduced motion. */
export function prefersStill(): boolean {
  return matchMedia('(prefers-reduced-motion: reduce)').matches;
}
