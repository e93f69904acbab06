/** Finds the traps of TypeScript whose symptoms are far from their lines. `language-notes.md` has a row for each. */
import { isOwn } from './origin.ts';
import type { ProbeHit } from './probed-code.ts';
import { placeText } from './program.ts';

/** Names the first trap that a handler call has met. */
export function trapLines(hits: readonly ProbeHit[]): readonly string[] {
  for (const { site, value } of hits) {
    if (!isOwn(site) || !Array.isArray(value)) continue;
    const at = placeText(site.place);
    const { kind } = site.use;
    const trap = kind === 'sorted' ? textOrder(value, at) : kind === 'keys' && positions(value, at);
    if (trap) return [`${trap} See "Traps of TypeScript" in the notes on your language.`];
  }
  return [];
}

function textOrder(values: readonly unknown[], at: string): string | null {
  const sorted = values.filter((one) => typeof one === 'number').sort();
  const wrong = sorted.findIndex((one, place) => one > (sorted[place + 1] ?? one));
  if (wrong < 0) return null;
  return `\`sort()\` at ${at} compares numbers as text, so ${sorted[wrong]} comes before ${sorted[wrong + 1]}.`;
}

function positions([first]: readonly unknown[], at: string): string | null {
  if (typeof first !== 'string') return null;
  return `\`in\` at ${at} sees the positions of an array, such as "0", and not its elements.`;
}
