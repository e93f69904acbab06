/** Explains the keys and the picture. */
import type { ComponentChildren, RefObject } from 'preact';

const SIGNS: readonly (readonly [sign: string, meaning: string])[] = [
  ['thick bar', 'a leader; each term has a colour'],
  ['dashed bar', 'a candidate'],
  ['hatched bar', 'a server that is down'],
  ['arrow', 'a message; it ends in ✕ if it is lost'],
  ['small boxes', 'the end of a changed log; each number is a term'],
  ['red curve', 'leads to the earlier event that the failure contradicts'],
  ['red underline', 'the server has no timer, so it never acts on its own'],
  ['dashed panel', 'steps that only repeat earlier ones; click to unfold them'],
  ['timer bar', 'the time that is left until the timer fires'],
  ['by test', 'the test plays this server; it does not run your code'],
];

const RING_SIGNS: typeof SIGNS = [
  ['disc', 'a server, in the colour of its term'],
  ['arc', 'the time that is left until its timer fires'],
  ['filled message', 'a request; a plain dot is a heartbeat'],
  ['hollow message', 'a reply'],
  ['red dashes', 'a partition, or a cut link'],
  ['entry', 'a command with its term; a solid frame means that it is committed'],
  ['square entry', 'a configuration with its members'],
];

export function Help({
  dialog,
  keys,
  children = <RaftSigns />,
}: {
  readonly dialog: RefObject<HTMLDialogElement | null>;
  readonly keys: readonly (readonly [keys: string, meaning: string])[];
  /** Explains the picture. */
  readonly children?: ComponentChildren;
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
      {children}
      <form method="dialog">
        <button type="submit">Close</button>
      </form>
    </dialog>
  );
}

function RaftSigns() {
  return (
    <>
      <h2>The ring</h2>
      <Signs signs={RING_SIGNS} />
      <LaneSigns signs={SIGNS} />
    </>
  );
}

export function LaneSigns({ signs }: { readonly signs: typeof SIGNS }) {
  return (
    <>
      <h2>The lanes</h2>
      <p>Each column is one event. The distance between columns does not show time.</p>
      <Signs signs={signs} />
    </>
  );
}

function Signs({ signs }: { readonly signs: typeof SIGNS }) {
  return (
    <dl>
      {signs.map(([sign, meaning]) => (
        <div key={sign}>
          <dt>{sign}</dt>
          <dd>{meaning}</dd>
        </div>
      ))}
    </dl>
  );
}
