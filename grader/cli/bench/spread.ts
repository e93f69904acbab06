/** Tables with the spread of many measurements. */

const LONGEST = 10;

/** A named measurement. */
export interface Measured {
  readonly name: string;
  readonly value: number;
}

/** Returns a row with the median, the 90th percentile and the maximum, followed by `what`. */
export function spreadLine(what: string, measured: readonly Measured[], digits = 0): string {
  const values = measured.map(({ value }) => value).sort((one, other) => one - other);
  const at = (part: number) => values[Math.ceil(values.length * part) - 1]?.toFixed(digits) ?? '–';
  const cells = [at(0.5), at(0.9), at(1)].map((cell) => cell.padStart(9));
  return `${cells.join('')}  ${what}`;
}

export const SPREAD_HEADING = '   median      90 %      most';

/** The names of the largest values. */
export function longestLine(measured: readonly Measured[], digits = 0): string {
  const sorted = [...measured].sort((one, other) => other.value - one.value).slice(0, LONGEST);
  return sorted.map(({ name, value }) => `${name} ${value.toFixed(digits)}`).join(', ');
}

/** Returns the result of `run` and the processor time that it took, in seconds. */
export function timed<T>(run: () => T): readonly [T, number] {
  const before = process.cpuUsage();
  const result = run();
  return [result, process.cpuUsage(before).user / 1e6];
}
