/** The room that an element has. */
import type { RefObject } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';

/** The pixels of a `rem` outside the full screen, as in `style.css`. */
const REM = 15;

/** A reference for an element, and its size. The size is in pixels at the normal size of text, also in full screen. */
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
