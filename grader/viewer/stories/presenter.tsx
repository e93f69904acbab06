/** Support for showing a story in a lecture: a button for the full screen, and the keys of a presenter's remote. */
import { useLayoutEffect, useState } from 'preact/hooks';
import { useKeys } from '../drawing/keys.ts';

/** The SVG paths of the icon: four corners that point out or in. */
const CORNERS = {
  out: 'M1 5V1H5M9 1H13V5M13 9V13H9M5 13H1V9',
  in: 'M1 5H5V1M9 1V5H13M13 9H9V13M5 13V9H1',
};

/** Returns 1 for a key that asks for the next scene, -1 for the previous one, and 0 otherwise. */
export function sceneStepOf({ key }: KeyboardEvent): number {
  // Most remotes send PageDown and PageUp, but some send arrows. In the full screen, ArrowRight counts as "PageRight",
  // and so on. Outside it, arrows have other uses.
  const name = isFullScreen() ? key.replace('Arrow', 'Page') : key;
  return { PageDown: 1, PageRight: 1, PageUp: -1, PageLeft: -1 }[name] ?? 0;
}

function isFullScreen(): boolean {
  return Boolean(document.fullscreenElement);
}

/** A button that enters and leaves the full screen. The key F does the same. An iPhone has no full screen. */
export function FullScreen({ onEnter }: { readonly onEnter?: () => void }) {
  const [isOn, setIsOn] = useState(isFullScreen);
  const toggle = (): void => {
    void (isFullScreen()
      ? document.exitFullscreen()
      : document.documentElement.requestFullscreen());
  };
  useLayoutEffect(() => {
    const follow = (): void => {
      setIsOn(isFullScreen());
      if (!isFullScreen()) return;
      // Move the focus to "Next". Otherwise the space bar would press this button again, and leave the full screen.
      document.querySelector<HTMLElement>('.story-buttons button + button')?.focus();
      onEnter?.();
    };
    document.addEventListener('fullscreenchange', follow);
    return () => document.removeEventListener('fullscreenchange', follow);
  }, [onEnter]);
  useKeys(({ key }) => {
    if (key.toLowerCase() !== 'f' || !document.fullscreenEnabled) return false;
    toggle();
    return true;
  });
  if (!document.fullscreenEnabled) return null;
  const name = isOn ? 'Exit full screen' : 'Full screen';
  return (
    <button
      type="button"
      class="story-full"
      aria-label={name}
      aria-keyshortcuts="F"
      onClick={toggle}
    >
      <svg viewBox="0 0 14 14" aria-hidden="true">
        <path d={isOn ? CORNERS.in : CORNERS.out} />
      </svg>
      <span>{name}</span>
    </button>
  );
}
