/** The timers of a server as bars that show the remaining time. */
import type { ReadonlySignal } from '@preact/signals';
import type { TimerName } from '../../../skeleton/contract/index.ts';
import type { TimerTimes } from '../../trace/timers.ts';
import type { ServerAtEvent } from './picture.ts';

const TIMERS: readonly TimerName[] = ['election', 'heartbeat'];

interface TimerScale {
  /** The duration that a full bar represents for each timer, in milliseconds. */
  readonly longest: TimerTimes;
  /** The current virtual time in milliseconds. Without it, all bars are full: the steps of a schedule have no times. */
  readonly now?: ReadonlySignal<number> | undefined;
}

/** Draws a bar for each running timer. If the server lacks its timer, a button leads to the event that left it so. */
export function TimerBars({
  server: { state, armed, asleepSince },
  onShow,
  ...scale
}: TimerScale & {
  readonly server: ServerAtEvent;
  /** Shows the event with this number. */
  onShow(n: number): void;
}) {
  // A follower or candidate may have only a heartbeat timer. "No timer" would be wrong then, so the button says "no
  // election timer".
  const hasOnlyHeartbeat = state?.role !== 'leader' && armed.heartbeat !== undefined;
  const missing = hasOnlyHeartbeat ? 'election ' : '';
  return (
    <span class="timers">
      {TIMERS.map((name) => {
        const due = armed[name];
        return due !== undefined && <TimerBar key={name} name={name} due={due} {...scale} />;
      })}
      {asleepSince !== null && (
        <button type="button" class="timer none" onClick={() => onShow(asleepSince)}>
          no {missing}timer since #{asleepSince}
        </button>
      )}
    </span>
  );
}

function TimerBar({
  name,
  due,
  longest: { [name]: longest = 1 },
  now,
}: TimerScale & { readonly name: TimerName; readonly due: number }) {
  const left = now === undefined ? longest : Math.max(0, due - now.value);
  const text = now === undefined ? `${name} timer` : `${name} timer: ${Math.round(left)} ms left`;
  return (
    <span class="timer" title={text} style={{ '--left': `${(left / longest) * 100}%` }}>
      {name}
    </span>
  );
}
