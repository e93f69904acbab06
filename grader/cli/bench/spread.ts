/** Tables with the spread of many measurements. */

/** The number of the largest values that are listed by name. */
const LONGEST = 10;

/** A named measurement. */
export interface Measured {
  readonly name: string;
  readonly value: number;
}

/** Returns a row with the median, the 90th percentile and the maximum, followed by `what`. */
export function spreadLine(what: string, measured: readonly Measured[], digits = 0): string {
  const values = measured.map(({ value }) => value).sort((one, other) => one - other);
  const quantile = (part: number): string => {
    const index = Math.ceil(values.length * part) - 1;
    return values[index]?.toFixed(digits) ?? '–';
  };
  const cells = [quantile(0.5), quantile(0.9), quantile(1)].map((cell) => cell.padStart(9));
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
