/** A place before the decimal point that has digits on its left, and whole groups of three digits on its right. */
const COMMA_PLACE = /(?<=^\d+)(?=(\d{3})+\b)/g;

/** Writes a number as `1,200`, with at most three decimals. `toLocaleString` gives `1200` in a process with a sandbox. */
export function withCommas(count: number): string {
  return String(Number(count.toFixed(3))).replace(COMMA_PLACE, ',');
}
