/**
 * Changes of the network, of clocks and of pauses, in words.
 *
 * The text of such an event is part of the hash of its run, so the simulator cannot reword it. Reports and pictures
 * show the wording of this file instead.
 */

import { counted } from '../../base/text/words.ts';
import type { Weather, WorldEvent } from '../../trace/event.ts';
import { nameOf } from '../../trace/server-name.ts';

export function worldText({ text, change }: WorldEvent): string {
  switch (change?.type) {
    case 'pause':
      return `${nameOf(change.server)} is paused`;
    case 'resume':
      return `${nameOf(change.server)} resumes`;
    case 'clock':
      return `the clock of ${nameOf(change.server)} runs at ${rounded(change.rate)} times the normal speed`;
    case 'weather': {
      const [from, to] = change.link?.map(nameOf) ?? [];
      // In lab 2H, the link from a server to itself stands for its disk.
      if (from !== undefined && from === to)
        return `the disk of ${from} changes: ${weatherText(change.weather)}`;
      const where = from === undefined ? 'the network' : `the link from ${from} to ${to}`;
      return `${where} changes: ${weatherText(change.weather)}`;
    }
    default:
      return reworded(text);
  }
}

/** `delay 1–10 ms, 20 % lost, 5 % delayed by 200–2000 ms` */
function weatherText({ delay, loss, duplicate, late, lateDelay }: Weather): string {
  // Equal bounds are shown once: `5 ms`, not `5–5 ms`.
  const range = (ms: readonly number[]): string => `${[...new Set(ms.map(rounded))].join('–')} ms`;
  const shares = [
    [loss, 'lost'],
    [duplicate, 'duplicated'],
    [late, `delayed by ${range(lateDelay)}`],
  ] as const;
  const faults = shares.flatMap(([share, what]) =>
    share === 0 ? [] : `${rounded(100 * share)} % ${what}`,
  );
  return [`delay ${range(delay)}`, ...faults].join(', ');
}

function rounded(value: number): number {
  return Number(value.toFixed(2));
}

/** The texts whose events have no data, or only the resulting links. Each function gets the groups of its pattern. */
const WORDINGS: readonly (readonly [RegExp, (first: string, second: string) => string])[] = [
  [/^(.+) is cut off from all others$/s, (id) => `${nameOf(id)} is partitioned from all others`],
  [/^(.+) is linked with all others again$/s, (id) => `${nameOf(id)} is reconnected to all others`],
  [
    /^(.+) no longer hears (.+)$/s,
    (to, from) => `the link from ${nameOf(from)} to ${nameOf(to)} is cut`,
  ],
  [
    /^(\S+) hears (\S+) again$/,
    (to, from) => `the link from ${nameOf(from)} to ${nameOf(to)} works again`,
  ],
  [
    /^only these hear each other: (.*)$/s,
    (groups) => `links work only within ${groupsText(groups)}`,
  ],
  [/^all servers hear each other$/, () => 'all servers are connected'],
  [
    /^(.+) takes every input ([\d.]+) ms late$/s,
    (id, ms) => `${nameOf(id)} handles each input ${rounded(Number(ms))} ms late`,
  ],
  [
    /^(\d+) messages that were held go on$/,
    (count) => `the test releases ${counted(Number(count), 'held message')}`,
  ],
  [
    /^(\d+) messages that were held are lost$/,
    (count) => `the test drops ${counted(Number(count), 'held message')}`,
  ],
];

function reworded(text: string): string {
  for (const [pattern, wording] of WORDINGS) {
    const [whole, first = '', second = ''] = pattern.exec(text) ?? [];
    if (whole !== undefined) return wording(first, second);
  }
  return text;
}

/** Returns `{s1} {s2, s3}` for `s1 | s2 s3`. */
function groupsText(text: string): string {
  const groups = text.split(' | ').map((group) => group.split(' ').filter(Boolean).map(nameOf));
  return groups.map((names) => `{${names.join(', ')}}`).join(' ');
}
