/** The choice of commits, from two downloads to the gradebook. `repositories.exam.test.ts` does this with real Git. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { CourseLatePolicy } from '../../grade/course/course.ts';
import type { Grade } from '../../run/points.ts';
import type { LabAccount } from '../gradebook/account.ts';
import { POLICY } from '../gradebook/accounts.test-helper.ts';
import { computeAccounts } from '../gradebook/compute-accounts.ts';
import { Facts } from '../gradebook/facts.ts';
import { tutorsWordsIn, updateComment } from '../gradebook/worksheet-comment.ts';
import type { GitLog } from '../intake/reader-tasks.ts';
import { stored } from '../samples.test-helper.ts';
import { type ExaminedRepository, examineCommits } from './examine-commits.ts';
import { joinHistories, NO_COMMITS } from './known-commits.ts';
import { nth, resultsWith } from './results.test-helper.ts';
import { scheduleOf } from './schedule.ts';
import * as term from './story.test-helper.ts';
import { DAY, DUE, HOUR, iso, LABS, type StoryCommit, type TermLab } from './story.test-helper.ts';

/** A kind such as `60/20` has these points in the two labs. */
function pointsOf(kind: string, lab: TermLab): number | null {
  return kind.includes('/') ? Number(kind.split('/')[LABS.indexOf(lab)]) : null;
}

interface Rules {
  readonly late?: Partial<CourseLatePolicy> | null;
  readonly hasDueDates?: boolean;
  readonly selected?: readonly string[];
  readonly downloads?: number;
  /** Grades the later download first. */
  readonly isReversed?: boolean;
}

function policyOf({ late = {} }: Rules) {
  return late && { ...POLICY, daysMax: term.DAYS_MAX, ...late };
}

/** Grades both downloads of a lab. `depth` makes the clones shallow. */
async function gradingOf(
  story: readonly StoryCommit[],
  lab: TermLab,
  rules: Rules & { depth?: number },
) {
  const due = rules.hasDueDates === false ? null : iso(DUE[lab]);
  const dates = { file: '', labs: [{ id: lab, due }], late: policyOf(rules) };
  const submission = { id: 'ada', people: [], attempts: [] };
  const selections = scheduleOf({ labs: [{ id: lab }], dates } as never, [submission]).calendarsOf(
    submission,
  );
  let last: ExaminedRepository = { history: NO_COMMITS, selected: [] };
  let downloadedAt: number | undefined;
  const examined = new Set<string>();
  const times = term.downloadsOf(lab).slice(0, rules.downloads);
  for (const time of rules.isReversed ? times.toReversed() : times) {
    const all = term
      .branchAt(story, time)
      .map((at) => ({ id: `${at}`, time: iso(nth(story, at).time) }));
    const branch = all.slice(0, rules.depth);
    const gap = branch.length < all.length ? 'shallow' : null;
    const log: GitLog = { branch, gap, checkedOut: null, tagged: [] };
    const joined = joinHistories(log, last.history, {
      downloadedAt: time,
      downloadedBefore: downloadedAt,
      calendars: selections.flat(),
    });
    last = await examineCommits(joined, selections, async ({ id }) => {
      const { kind } = nth(story, Number(id));
      const unusable = kind === 'skeleton' ? 'untouched' : 'broken';
      const usable = kind.endsWith('/partial') ? 'partial' : 'loads';
      const points = pointsOf(kind, lab);
      examined.add(kind);
      return {
        code: kind,
        outcome: points === null ? unusable : points === 100 ? 'full' : usable,
      };
    });
    downloadedAt = Math.max(time, downloadedAt ?? 0);
  }
  const [first, ...otherAttempts] = last.selected.map(({ commit: { id, code = '', time } }) => ({
    ...stored('ada', resultsWith(lab, pointsOf(code, lab) ?? 0)),
    ...{ hash: code, commit: id, submitted: time },
  }));
  const submissions = [{ ...first, history: last.history, otherAttempts }];
  return {
    path: lab,
    labs: [lab],
    submissions,
    ungraded: [],
    isWhole: true,
    isInTerm: true,
    downloadedAt,
    examined,
  };
}

/** @param later - The rules of the gradebook, if they have changed since the grading. */
async function labsOf(
  story: readonly StoryCommit[],
  rules: Rules & { depth?: number } = {},
  later: Rules = rules,
) {
  const gradings = await Promise.all(LABS.map((lab) => gradingOf(story, lab, rules)));
  const dues = LABS.map((id) => ({ id, due: later.hasDueDates === false ? null : iso(DUE[id]) }));
  const course = { course: { labs: dues, columns: [] }, rescore: (results: Grade) => results };
  const book = {
    gradings,
    selected: later.selected ?? LABS,
    policy: policyOf(later),
    course,
    due: undefined,
  };
  const others = { lists: [], corrections: [], now: Infinity, safetyCap: null, audience: 'staff' };
  const facts = new Facts();
  const { accounts } = computeAccounts({ ...book, ...others } as never, facts);
  return Object.assign([...nth(accounts).labs], {
    examined: [...nth(gradings).examined],
    said: facts.lines(),
  });
}

/** Each push has its kind, its hours after the due date of lab 2A, and further fields. */
function storyOf(...pushes: (readonly [string, number, Partial<StoryCommit>?])[]): StoryCommit[] {
  return [['skeleton', -480] as const, ...pushes].map(([kind, hours, change], at) => {
    const time = DUE['2A'] + hours * HOUR;
    return { kind, time, pushed: time, parents: at === 0 ? [] : [at - 1], ...change };
  });
}

const outcome = ({ points }: LabAccount) => (typeof points === 'number' ? points : points.cause);

it('gives the grades of the model, and has a doubt only if a false date raises them', async () => {
  const kinds = ['broken', '0/0', '60/0', '70/20', '90/60', '100/0', '100/90', '40/100', '100/100'];
  const rules = fc.record({
    budgetDays: fc.constantFrom(0, 2, 3),
    extensionDays: fc.constantFrom(0, term.EXTENSION_DAYS),
  });
  const property = fc.asyncProperty(
    term.stories(kinds),
    rules,
    async (story, { budgetDays, extensionDays }) => {
      const late = { budgetDays, extensions: { ada: extensionDays } };
      const [a, b] = (await labsOf(story, { late })).map(outcome);
      const { honest, credulous } = term.modelTotals(story, {
        pointsOf,
        budgetDays,
        extensionDays,
      });
      if (credulous > honest) expect(`${a} ${b}`).toContain('claims to be older');
      else expect([a, b, Math.round(10 * (Number(a) + Number(b))) / 10]).toEqual([a, b, honest]);
    },
  );
  await fc.assert(property, { numRuns: 100 });
});

describe('the commit that counts', () => {
  const of2A = async (...args: Parameters<typeof labsOf>) => outcome(nth(await labsOf(...args)));

  it('is the last one in time, even if an earlier one was better', async () => {
    expect(await of2A(storyOf(['100/0', -5], ['60/0', -1]))).toBe(60);
  });

  it('is the newest one that loads, and the student reads why', async () => {
    const [lab] = await labsOf(storyOf(['100/0', -9], ['60/0', -5], ['broken', -1]));
    expect(lab?.points).toBe(60);
    expect(lab?.steps[0]?.text).toBe(
      'The points are those of commit 2 of 2026-11-30T18:00:00Z. The later commit 3 does not load.',
    );
    const account = { id: 'ada', person: {}, works: [], labs: lab ? [lab] : [] };
    const column = { title: 'Elections', labs: ['2A'], points: 100 };
    const comment = updateComment('', account, { column, kind: 'new', grade: 60 }) ?? '';
    expect(comment).toContain(`[${lab?.steps[0]?.text}] Your grade: 60`);
    expect(tutorsWordsIn(comment)).toBe('');
  });

  it('is the newest one in which some lab loads, if that has more points', async () => {
    expect(await of2A(storyOf(['20/0', -90], ['70/0/partial', -5], ['broken', -1]))).toBe(70);
  });

  it('needs no grade of a commit after one with all points, or after the last late day', async () => {
    const story = storyOf(['60/0', -1], ['70/0', 3], ['100/0', 4], ['100/60', 30]);
    expect((await labsOf(story)).examined).toEqual(['60/0', '100/0']);
    expect((await labsOf(storyOf(['60/0', -1], ['100/0', 80]))).examined).toEqual(['60/0']);
  });

  it('leaves the budget to the lab that gains more from it', async () => {
    const story = storyOf(['90/0', -1], ['100/0', 40], ['100/100', 240 + 40]);
    expect((await labsOf(story, { late: { budgetDays: 2 } })).map(outcome)).toEqual([90, 100]);
    const { said } = await labsOf(story, { late: { budgetDays: 2 }, selected: ['2B'] });
    expect(said).toContainEqual(expect.stringMatching(/^Import lab 2A again.*: ada\.$/));
    const punctual = await labsOf(story.slice(0, 3), { late: { budgetDays: 2 }, selected: ['2B'] });
    expect(punctual.said.join()).not.toContain('again');
  });

  it('is the better of that in time and the last one, without a late policy', async () => {
    expect(await of2A(storyOf(['60/0', -1], ['90/0', 100]), { late: null })).toBe(90);
    expect(await of2A(storyOf(['60/0', -1], ['40/0', 100]), { late: null })).toBe(60);
  });

  it('is the last one, without a due date', async () => {
    const rules = { late: null, hasDueDates: false };
    expect(await of2A(storyOf(['60/0', -1], ['broken', 100]), rules)).toBe(0);
  });

  it('is in doubt if the platform should deduct, and a late one raises the grade', async () => {
    const late = { by: 'platform' } as const;
    expect(await of2A(storyOf(['60/0', -1], ['40/0', 30]), { late })).toBe(60);
    expect(await of2A(storyOf(['60/0', -1], ['70/0', 30]), { late })).toContain(
      'no platform deducts',
    );
    expect(await of2A(storyOf(['70/0', 30]), { late })).toContain('no platform deducts');
  });

  it('is in doubt if a later extension selects one that was not graded', async () => {
    const later = { late: { extensions: { ada: 2 } } };
    const [lab] = await labsOf(storyOf(['60/0', -1], ['100/0', 80]), {}, later);
    expect(lab?.points).toMatchObject({ remedy: expect.stringContaining('class grade') });
    expect(await of2A(storyOf(['60/0', -1], ['100/0', 80]), later)).toBe(80);
    expect(await of2A(storyOf(['100/0', -1], ['60/0', 30]), {}, later)).toBe(100);
  });

  it('is in doubt if the due date was unknown to the grading, and the last one is late', async () => {
    const rules = { late: null, hasDueDates: false };
    expect(await of2A(storyOf(['100/0', -1], ['100/60', 30]), rules, {})).toContain(
      'was not graded',
    );
    expect(await of2A(storyOf(['60/0', -1]), rules, {})).toBe(60);
  });

  it('is in doubt if a shallow clone lacks it', async () => {
    const [lab] = await labsOf(storyOf(['60/0', -9], ['broken', -1], ['70/0', 30]), { depth: 1 });
    expect(lab?.points).toMatchObject({ remedy: expect.stringContaining('git fetch --unshallow') });
    expect(await of2A(storyOf(['60/0', -9], ['70/0', -1]), { depth: 1 })).toBe(70);
  });

  it('is in doubt if it claims to be older than its parent, and raises the grade', async () => {
    const backdated = { time: DUE['2A'] + HOUR };
    expect(await of2A(storyOf(['60/0', 60], ['100/0', 70, backdated]))).toContain('builds on');
    expect(await of2A(storyOf(['60/0', 9], ['100/0', 10, backdated]))).toBe(90);
  });

  it('is the same if the download of the due date is graded last', async () => {
    const backdated = storyOf(['60/0', -5], ['100/0', 30, { time: DUE['2A'] - HOUR }]);
    expect(await of2A(backdated, { isReversed: true })).toContain('a download that lacked it');
    expect(await of2A(storyOf(['60/0', -5], ['100/0', 30]), { isReversed: true })).toBe(80);
    const forced = storyOf(['90/0', -5], ['90/0', 30, { parents: [0] }]);
    expect(await of2A(forced, { isReversed: true })).toBe(90);
  });

  it.each(['1970-01-01T00:00:00Z', '2099-12-31T00:00:00Z'])(
    'can have the date %s',
    async (date) => {
      const story = [{ kind: '60/0', time: Date.parse(date), pushed: 0, parents: [] }];
      expect(await of2A(story)).toBe(date < '2026' ? 60 : 0);
    },
  );

  it('gives no 0 before the download after the last late day', async () => {
    const early = { downloads: 1 };
    expect(await of2A(storyOf(['0/0', -1]), early)).toContain('nothing shows that the download');
    expect(await of2A(storyOf(), early)).toContain('nothing shows that the download');
    expect([await of2A(storyOf(['60/0', -1]), early), await of2A(storyOf())]).toEqual([60, 0]);
  });

  it('stays after a forced push', async () => {
    expect(await of2A(storyOf(['90/0', -1], ['90/0', 2 * (DAY / HOUR), { parents: [0] }]))).toBe(
      90,
    );
  });
});
