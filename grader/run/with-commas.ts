/** Writes a number as `1,200`, with at most three decimals. `toLocaleString` gives `1200` in a process with a sandbox. */
export function withCommas(count: number): string {
  return String(Number(count.toFixed(3))).replace(/(?<=^\d+)(?=(\d{3})+\b)/g, ',');
}
