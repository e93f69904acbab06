/** Dialogs and menus. The browser keeps the focus in them, and closes them with Escape. */
import { type Signal, useSignal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { useId, useLayoutEffect, useRef } from 'preact/hooks';
import { visible } from '../../base/text/visible.ts';
import { WorkError } from '../files/work-error.ts';

/** Returns the message of an error that the student can correct. Throws any other error. */
export function complaintOf(error: unknown): string {
  if (error instanceof WorkError) return visible(error.message);
  throw error;
}

interface QuestionProps {
  readonly title: string;
  /** The text of the button that confirms. */
  readonly verb: string;
  readonly children: ComponentChildren;
  /** If it throws a {@link WorkError}, the dialog stays open and shows the message. */
  onConfirm(fields: FormData): void;
  onClose(): void;
}

export function QuestionDialog({ title, verb, children, onConfirm, onClose }: QuestionProps) {
  const dialog = useRef<HTMLDialogElement>(null);
  const complaint = useSignal('');
  useLayoutEffect(() => dialog.current?.showModal(), []);
  return (
    <dialog ref={dialog} class="question" aria-label={title} onClose={onClose}>
      <form
        onSubmit={(event) => {
          event.preventDefault();
          try {
            onConfirm(new FormData(event.currentTarget));
            // It closes before the page is drawn again, which may move the focus.
            dialog.current?.close();
          } catch (error) {
            complaint.value = complaintOf(error);
          }
        }}
      >
        <h2>{title}</h2>
        {children}
        <p class="failed" role="alert">
          {complaint}
        </p>
        <div class="buttons">
          <button type="button" onClick={() => dialog.current?.close()}>
            Cancel
          </button>
          <button type="submit" class="primary">
            {verb}
          </button>
        </div>
      </form>
    </dialog>
  );
}

interface MenuProps {
  readonly label: string;
  /** The menu keeps this signal up to date. */
  readonly isOpen?: Signal<boolean>;
  readonly children: ComponentChildren;
}

/** A button that opens a list of {@link MenuChoice}. */
export function PopoverMenu({ label, isOpen, children }: MenuProps) {
  const id = useId();
  const menu = useRef<HTMLDivElement>(null);
  const place = ({ bottom, right }: DOMRect): void => {
    menu.current?.style.setProperty('--top', `${bottom + 4}px`);
    menu.current?.style.setProperty('--right', `${innerWidth - right}px`);
  };
  return (
    <>
      <button
        type="button"
        class="menu-button"
        popovertarget={id}
        onClick={({ currentTarget }) => place(currentTarget.getBoundingClientRect())}
      >
        {label}
      </button>
      <div
        id={id}
        ref={menu}
        popover="auto"
        class="menu"
        onBeforeToggle={({ newState }) => {
          if (isOpen !== undefined) isOpen.value = newState === 'open';
        }}
      >
        {children}
      </div>
    </>
  );
}

export function MenuChoice({
  children,
  onChoose,
}: {
  readonly children: ComponentChildren;
  onChoose(): void;
}) {
  return (
    <button
      type="button"
      onClick={({ currentTarget }) => {
        currentTarget.closest<HTMLElement>('[popover]')?.hidePopover();
        onChoose();
      }}
    >
      {children}
    </button>
  );
}
