/**
 * The hours that students spent on each lab, for planning the next course.
 *
 * Students write their hours in a comment in `raft.ts`, such as `Hours: 2A 6, 2B 9.5`. So the hours arrive with the
 * code, and a course needs no survey.
 */
import { htmlText } from './html.ts';

/** The hours of a student by lab. */
export type Hours = ReadonlyMap<string, number>;

/** Reads the comment in the text of `raft.ts`. */
export function hoursIn(text: string): Hours {
  const [, line = ''] = /^[ \t\uFEFF/*]*Hours:(.*)$/m.exec(text) ?? [];
  const found = line.matchAll(/\b(2[A-Z])\b[\s:=]*(\d{1,3}(?:[.,]\d+)?)/g);
  return new Map(
    [...found].map(([, lab = '', hours = '']) => [lab, Number(hours.replace(',', '.'))]),
  );
}

/** Returns an anonymous table; no lines if no student wrote down any hours. */
export function hoursTable(all: readonly Hours[]): string[] {
  const labs = [...new Set(all.flatMap((hours) => [...hours.keys()]))].sort();
  if (labs.length === 0) return [];
  const rows = labs.map((lab) => {
    const answers = all.flatMap((hours) => hours.get(lab) ?? []).sort((one, other) => one - other);
    const at = (share: number): number => answers[Math.floor(share * answers.length)] ?? 0;
    const cells = [answers.length, at(0.5), `${at(0.25)} to ${at(0.75)}`];
    return `<tr><th scope="row">${htmlText(lab)}${cells.map((cell) => `<td class="n">${cell}`).join('')}`;
  });
  return [
    '<h3>Hours that students wrote into raft.ts</h3>',
    '<table><thead><tr><th>lab<th class="n">answers<th class="n">median<th class="n">middle half</thead>',
    ...rows,
    '</table>',
  ];
}
