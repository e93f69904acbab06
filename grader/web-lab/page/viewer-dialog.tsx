/** Shows a picture or the playground over the page. They are in an iframe, because the viewer has its own styles and keys. */
import { useEffect, useLayoutEffect, useRef } from 'preact/hooks';
import type { Bundle } from '../../sandbox/bundle.ts';
import type { Flight } from '../../viewer/recorder/flight.ts';
import { LAB_FILES } from '../lab-site.ts';

/** A message to `viewer-frame.tsx`. */
export type FrameContent = { readonly flight: Flight } | { readonly bundle: Bundle };

interface ViewerDialogProps {
  readonly title: string;
  readonly content: FrameContent;
  /** A closed dialog keeps its iframe, so that the playground keeps its steps. */
  readonly isOpen: boolean;
  onClose(): void;
}

export function ViewerDialog({ title, content, isOpen, onClose }: ViewerDialogProps) {
  const dialog = useRef<HTMLDialogElement>(null);
  const frame = useRef<HTMLIFrameElement>(null);
  const send = (): void => {
    if (!isOpen) return;
    frame.current?.contentWindow?.postMessage(content, location.origin);
    frame.current?.focus();
  };
  useLayoutEffect(() => {
    if (isOpen) dialog.current?.showModal();
    else dialog.current?.close();
  }, [isOpen]);
  useEffect(send, [isOpen, content]);
  return (
    <dialog ref={dialog} class="viewer" aria-label={title} onClose={onClose}>
      <form method="dialog">
        <h2>{title}</h2>
        <button type="submit">
          Back to the code <kbd>Esc</kbd>
        </button>
      </form>
      <iframe ref={frame} title={title} src={LAB_FILES.viewer} onLoad={send} />
    </dialog>
  );
}
