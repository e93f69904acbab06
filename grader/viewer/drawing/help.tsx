/** Explains the keys and the picture. */
import type { RefObject } from 'preact';

const SIGNS: readonly (readonly [sign: string, meaning: string])[] = [
  ['thick bar', 'a leader; each term has a colour'],
  ['dashed bar', 'a candidate'],
  ['hatched bar', 'a server that is down'],
  ['arrow', 'a message; it ends in ✕ if it is lost'],
  ['small boxes', 'the end of a changed log; each number is a term'],
  ['red curve', 'leads to the earlier event that the failure contradicts'],
  ['red underline', 'the server has no timer, so it never acts on its own'],
  ['timer bar', 'the time that is left until the timer fires'],
  ['by test', 'the test plays this server; it does not run your code'],
];

export function Help({
  dialog,
  keys,
}: {
  readonly dialog: RefObject<HTMLDialogElement | null>;
  readonly keys: readonly (readonly [keys: string, meaning: string])[];
}) {
  return (
    <dialog ref={dialog} aria-labelledby="help">
      <h2 id="help">Keys</h2>
      <dl>
        {keys.map(([name, meaning]) => (
          <div key={name}>
            <dt>
              <kbd>{name}</kbd>
            </dt>
            <dd>{meaning}</dd>
          </div>
        ))}
      </dl>
      <h2>The picture</h2>
      <p>Each column is one event. The distance between columns does not show time.</p>
      <dl>
        {SIGNS.map(([sign, meaning]) => (
          <div key={sign}>
            <dt>{sign}</dt>
            <dd>{meaning}</dd>
          </div>
        ))}
      </dl>
      <form method="dialog">
        <button type="submit">Close</button>
      </form>
    </dialog>
  );
}
