/** The speed of the playground's time. */
import type { PlaygroundState } from './playground-state.ts';

/** Virtual milliseconds per real millisecond. */
const SPEEDS = [0.001, 0.002, 0.005, 0.01, 0.02, 0.04, 0.1, 0.2, 0.5, 1, 2, 5, 10, 20, 50] as const;

export function Speed({ playground }: { readonly playground: PlaygroundState }) {
  const speed = playground.speed.value;
  return (
    <label class="speed">
      Speed{' '}
      <input
        type="range"
        max={SPEEDS.length - 1}
        value={placeOf(speed)}
        aria-valuetext={formatSpeed(speed)}
        onInput={({ currentTarget }) => {
          changeSpeed(playground, currentTarget.valueAsNumber - placeOf(speed));
        }}
      />
      <span aria-hidden="true">{formatSpeed(speed)}</span>
    </label>
  );
}

/** Makes time faster, or slower for a negative number. */
export function changeSpeed({ speed }: PlaygroundState, by: number): void {
  speed.value = SPEEDS[placeOf(speed.value) + by] ?? speed.value;
}

function placeOf(speed: number): number {
  return SPEEDS.findIndex((one) => one >= speed);
}

function formatSpeed(speed: number): string {
  if (speed === 1) return 'real time';
  return speed < 1 ? `1/${Math.round(1 / speed)}` : `${speed} ×`;
}
