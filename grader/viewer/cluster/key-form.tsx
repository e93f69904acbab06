/** A form that writes and reads keys of the store. */
import { useSignal } from '@preact/signals';

/** Both functions return a sentence about the result. */
export interface KeyStore {
  write(key: string, value: string): Promise<string>;
  read(key: string): Promise<string>;
}

export function KeyForm({ store }: { readonly store: KeyStore }) {
  const answer = useSignal('');
  return (
    <form
      class="keys"
      onSubmit={async (event) => {
        event.preventDefault();
        const fields = new FormData(event.currentTarget, event.submitter);
        const [key, value] = [`${fields.get('key')}`, `${fields.get('value')}`];
        answer.value = 'Waiting for the servers …';
        answer.value = await (fields.has('read') ? store.read(key) : store.write(key, value));
      }}
    >
      <label>
        Key <input name="key" value="x" required autocomplete="off" />
      </label>
      <label>
        Value <input name="value" value="1" autocomplete="off" />
      </label>
      <button type="submit" class="main">
        Write
      </button>
      <button type="submit" name="read">
        Read
      </button>
      <output>{answer}</output>
    </form>
  );
}
