/** Connects a view that is made of signals with the address of its page (`address.ts`). */
import { effect } from '@preact/signals';
import { useLayoutEffect } from 'preact/hooks';
import { onAddressChange, readAddress, type ViewFields, writeAddress } from './address.ts';

export interface AddressedView {
  /** Describes the view. It is called again when one of the signals that it has read changes. */
  fields(): ViewFields;
  /** Shows the view that these fields describe. It must ignore invalid ones. */
  restore(fields: ViewFields): void | Promise<void>;
}

/**
 * Shows the view that the address describes, and from then on keeps the address current. The address has only the
 * fields that differ from those at the start. Returns a function that ends this.
 */
export function keepInAddress(view: AddressedView): () => void {
  const initial = view.fields();
  let written: readonly string[] = [];
  let stopWriting = (): void => {};
  const write = (): void => {
    const fields = view.fields();
    const changes = [...Object.keys(fields), ...written].map((key) => [
      key,
      fields[key] === initial[key] ? undefined : fields[key],
    ]);
    written = Object.keys(fields);
    writeAddress({ fields: Object.fromEntries(changes) });
  };
  const follow = async (restores: boolean): Promise<void> => {
    stopWriting();
    if (restores) await view.restore({ ...initial, ...readAddress().fields });
    stopWriting();
    stopWriting = effect(write);
  };
  void follow(Object.keys(readAddress().fields).length > 0);
  const stopListening = onAddressChange((isAnchor) => void follow(!isAnchor));
  const stop = (): void => {
    stopListening();
    stopWriting();
  };
  // A frame can be removed while the page that has its address stays.
  addEventListener('pagehide', ({ persisted }) => persisted || stop());
  return stop;
}

/** Calls {@link keepInAddress} with the view of the first render, for as long as the component exists. */
export function useAddress(view: AddressedView): void {
  useLayoutEffect(() => keepInAddress(view), []);
}
