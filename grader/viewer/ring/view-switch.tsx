/** The choice between the two pictures of a run. */
import type { Signal } from '@preact/signals';
import { useKeys } from '../drawing/keys.ts';

/** The ring shows one moment. The lanes show the whole run. */
export type PictureKind = 'ring' | 'lanes';

/** The line of the switch in the help. */
export const VIEW_KEY = ['V', 'switch between the ring and the lanes'] as const;

/** A button that switches the view. The key V does the same. */
export function ViewSwitch({ view }: { readonly view: Signal<PictureKind> }) {
  const toggle = (): void => {
    view.value = view.value === 'ring' ? 'lanes' : 'ring';
  };
  useKeys(({ key }) => {
    if (key.toLowerCase() !== 'v') return false;
    toggle();
    return true;
  });
  return (
    <button type="button" aria-keyshortcuts="V" onClick={toggle}>
      {view.value === 'ring' ? 'Lanes' : 'Ring'}
    </button>
  );
}
