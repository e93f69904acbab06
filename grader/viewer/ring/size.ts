/**
 * Measures elements, so that a drawing can adapt to its room. In full screen, the page enlarges its text, and
 * everything else should grow with it. So sizes here are in the pixels of the normal view, and {@link remOf} converts
 * them back.
 */
import type { RefObject } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';

/** The size of one `rem` in the normal view, in pixels, as in `style.css`. */
const REM = 15;

/** Returns a `ref` to put on an element, and that element's size. The component renders again when it changes. */
export function useSize<Box extends Element>(): readonly [
  box: RefObject<Box | null>,
  width: number,
  height: number,
] {
  const box = useRef<Box>(null);
  const [[width, height], setSize] = useState<readonly [number, number]>([0, 0]);
  useLayoutEffect(() => {
    const element = box.current;
    if (element === null) return;
    const measure = (): void => {
      const zoom = Number.parseFloat(getComputedStyle(document.documentElement).fontSize) / REM;
      const size = element.getBoundingClientRect();
      setSize([size.width / zoom, size.height / zoom]);
    };
    const observer = new ResizeObserver(measure);
    observer.observe(element);
    measure();
    return () => observer.disconnect();
  }, []);
  return [box, width, height];
}

/** A CSS length that grows with the text in full screen. */
export function remOf(pixels: number): string {
  return `${pixels / REM}rem`;
}
