/** Random terms of a student who works in one repository, and a short model of the policy for their grades. */
import * as fc from 'fast-check';
import { nth } from './results.test-helper.ts';

export const HOUR = 3_600_000;
export const DAY = 24 * HOUR;

export const LABS = ['2A', '2B'] as const;
export type TermLab = (typeof LABS)[number];

export const DUE: Record<TermLab, number> = {
  '2A': Date.parse('2026-11-30T23:00:00Z'),
  '2B': Date.parse('2026-12-10T23:00:00Z'),
};

export const iso = (time: number): string => new Date(time).toISOString().replace('.000', '');

export const DAYS_MAX = 3;
export const EXTENSION_DAYS = 2;

/** The times of the two downloads of a lab: at its due date, and after the last late day of everybody. */
export function downloadsOf(lab: TermLab): readonly [number, number] {
  return [DUE[lab] + HOUR / 6, DUE[lab] + (DAYS_MAX + EXTENSION_DAYS + 1) * DAY];
}

export interface StoryCommit {
  readonly kind: string;
  /** Its date, and the true time of its push. */
  readonly time: number;
  readonly pushed: number;
  readonly parents: readonly number[];
}

/** `pull` is a merge whose first parent is the student's own commit, as `git pull` makes it. */
const MOVES = ['push', 'push', 'push', 'notes', 'merge', 'pull', 'force', 'backdate'] as const;

/** The commits of a repository, in the order of their pushes. The first is the skeleton. */
export function stories(kinds: readonly string[]): fc.Arbitrary<readonly StoryCommit[]> {
  const push = fc.record({
    lab: fc.constantFrom(...LABS),
    hours: fc.integer({ min: -40, max: 160 }),
    kind: fc.constantFrom(...kinds),
    move: fc.constantFrom(...MOVES),
  });
  const timeOf = ({ lab, hours }: { lab: TermLab; hours: number }) =>
    DUE[lab] + hours * HOUR + HOUR / 2;
  return fc.uniqueArray(push, { selector: timeOf, minLength: 2, maxLength: 9 }).map((pushes) => {
    const start = DUE['2A'] - 20 * DAY;
    const commits: StoryCommit[] = [{ kind: 'skeleton', time: start, pushed: start, parents: [] }];
    for (const { kind, move, ...when } of pushes.toSorted((a, b) => timeOf(a) - timeOf(b))) {
      const [time, tip] = [timeOf(when), commits.length - 1];
      const add = (change: Partial<StoryCommit>) =>
        commits.push({ kind, time, pushed: time, parents: [tip], ...change });
      if (move === 'push') add({});
      else if (move === 'notes') add({ kind: nth(commits, tip).kind });
      else if (move === 'force') add({ parents: [0] });
      else if (move === 'backdate') add({ time: Math.min(time, DUE[when.lab] - HOUR) });
      else {
        add({ time: time - 30 * HOUR, parents: [0] });
        add({ parents: move === 'merge' ? [tip, tip + 1] : [tip + 1, tip] });
      }
    }
    return commits;
  });
}

/** Returns the positions of the first parents of the branch at some time, the newest first. */
export function branchAt(story: readonly StoryCommit[], time: number): number[] {
  const branch: number[] = [];
  let at: number | undefined = story.findLastIndex(({ pushed }) => pushed <= time);
  for (; at !== undefined; at = nth(story, at).parents[0]) branch.push(at);
  return branch;
}

export interface ModelRules {
  /** The points of each kind of code; `null` if it does not load, or is the skeleton. */
  pointsOf(kind: string, lab: TermLab): number | null;
  readonly budgetDays: number;
  readonly extensionDays: number;
}

/**
 * Returns the best total of both labs, with 10 % off for each late day: `honest` without the commits whose date a
 * download contradicts, and `credulous` with them.
 */
export function modelTotals(story: readonly StoryCommit[], rules: ModelRules) {
  const { pointsOf, budgetDays, extensionDays } = rules;
  const daysAfter = (due: number, time: number) => Math.max(0, Math.ceil((time - due) / DAY));
  const optionsIn = (lab: TermLab, believes: boolean) => {
    const [first] = downloadsOf(lab);
    const ownDue = DUE[lab] + extensionDays * DAY;
    const seen = new Set(branchAt(story, first));
    const isFalse = (at: number) => nth(story, at).time < first && !seen.has(at);
    const branches = downloadsOf(lab).map((time) => branchAt(story, time));
    const lists = branches.flatMap((all) => [
      all.filter((at) => !isFalse(at)),
      believes ? all : [],
    ]);
    const options = [{ points: 0, days: 0 }];
    for (const list of lists)
      for (const due of [DUE[lab], ownDue])
        for (let day = 0; day <= DAYS_MAX; day += 1) {
          const last = list
            .map((at) => nth(story, at))
            .find(({ time, kind }) => daysAfter(due, time) === day && pointsOf(kind, lab) !== null);
          if (last)
            options.push({
              points: pointsOf(last.kind, lab) ?? 0,
              days: daysAfter(ownDue, last.time),
            });
        }
    return options;
  };
  const best = (believes: boolean) => {
    const kept = (points: number, days: number) => Math.floor(points * (10 - days) + 1e-6) / 10;
    const totals = optionsIn('2A', believes).flatMap((a) =>
      optionsIn('2B', believes).map((b) => {
        const paid = a.points === 0 ? 0 : Math.min(a.days, budgetDays);
        return (
          kept(a.points, a.days - paid) + kept(b.points, Math.max(0, b.days - budgetDays + paid))
        );
      }),
    );
    return Math.round(10 * Math.max(...totals)) / 10;
  };
  return { honest: best(false), credulous: best(true) };
}
