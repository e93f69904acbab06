/** Forms of English words. */

import { withCommas } from './with-commas.ts';

/** `1 run`, `1,200 runs` */
export function counted(count: number, noun: string): string {
  return `${withCommas(count)} ${noun}${count === 1 ? '' : 's'}`;
}

export function capitalized(text: string): string {
  return text.slice(0, 1).toUpperCase() + text.slice(1);
}
