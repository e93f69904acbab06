/**
 * The hours that students spent on each lab, for planning the next course.
 *
 * Students write their hours in a comment in `raft.ts`, `raft.go` or `kv.ts`, such as `Hours: 2A 6, 2B 9.5`. So the hours
 * arrive with the code, and a course needs no survey.
 */
import { median } from './statistics.ts';

/** The hours of a student by lab. */
export type Hours = ReadonlyMap<string, number>;

/**
 * Reads the comment in the text of a main file.
 *
 * @param graded - The ids of the graded labs. Labs with the same number count too, such as 2A if only 2B was graded.
 */
export function hoursIn(text: string, graded: readonly string[]): Hours {
  const [, line = ''] = /^[ \t\uFEFF/*]*Hours:(.*)$/m.exec(text) ?? [];
  const series = new Set(graded.map(seriesOf));
  // Finds each word that a number follows, as in `2A 6`, `2B: 9.5` or `2C = 4,5`.
  const found = line.matchAll(/\b(\w+)\b(?=[\s:=]*(\d{1,3}(?:[.,]\d+)?))/g);
  return new Map(
    [...found]
      .map(([, word = '', hours = '']) => [word, Number(hours.replace(',', '.'))] as const)
      .filter(([word]) => series.has(seriesOf(word))),
  );
}

/** Returns `2*` for `2A`. An id of another form stays as it is. */
function seriesOf(id: string): string {
  return id.replace(/(?<=\d)[A-Z]$/, '*');
}

interface LabHours {
  readonly lab: string;
  readonly answers: number;
  readonly median: number;
  /** The first and the third quartile. */
  readonly middleHalf: readonly [number, number];
}

/** Sums up the answers of a class for each lab that has any. */
export function hoursByLab(all: readonly Hours[]): readonly LabHours[] {
  const labs = [...new Set(all.flatMap((hours) => [...hours.keys()]))].sort();
  return labs.map((lab) => {
    const answers = all.flatMap((hours) => hours.get(lab) ?? []).sort((one, other) => one - other);
    const quarter = Math.floor(answers.length / 4);
    return {
      lab,
      answers: answers.length,
      median: median(answers),
      middleHalf: [answers.at(quarter) ?? 0, answers.at(-1 - quarter) ?? 0],
    };
  });
}
