import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { allLabs } from '../../../labs/optional.ts';
import { AppliedCourse } from '../../grade/course/applied-course.ts';
import { parseCourse } from '../../grade/course/read.ts';
import { descriptionOf } from '../../grade/jobs.ts';
import type { Session } from '../../grade/session.ts';
import { applyBasis } from '../../run/basis.ts';
import { type Grade, gradeAll, gradeLab, gradeScenario } from '../../run/points.ts';
import { resultsText } from '../../run/report/results.ts';
import { resultWithoutRun } from '../../run/verdict.ts';
import { ResultsDirectory } from '../directory.ts';
import { manifestOf } from '../manifest.ts';
import { asScoredBy } from '../rescored.ts';
import { newFolder } from '../samples.test-helper.ts';
import { describeFailures, feedbackFiles } from './describe-failures.ts';

const rule = (id: string, caps: boolean) => ({ id, sentence: `Obey ${id}.`, paper: '§5', caps });
const OUTCOMES = {
  stall: { verdict: 'no progress' },
  crash: { verdict: 'crashed' },
  unsafe: { verdict: 'wrong', rule: rule('unsafe', true) },
  costly: { verdict: 'wrong', rule: rule('costly', false) },
  habit: { verdict: 'wrong', rule: rule('habit', false), harmless: ['habit'], isExcused: true },
} as const;
/** The outcomes of the scenarios that fail. */
type Failing = Record<string, keyof typeof OUTCOMES>;

const TEXTS = ['student.txt', 'after.txt', 'staff.txt', 'failures.html'];

function courseOf(rules: object): AppliedCourse {
  const text = JSON.stringify({ version: 3, labs: { '2A': rules } });
  return new AppliedCourse(parseCourse(text, 'course.yaml', allLabs), allLabs);
}

function graded({ labs }: AppliedCourse, failing: Failing, firstSeed: number | null): Grade {
  const grades = labs.map((lab) => {
    const played = lab.scenarios.map((scenario) => {
      const outcome = failing[scenario.id];
      const run = resultWithoutRun({ scenario: scenario.id, seed: 1 }, 'passed', '');
      const failure = outcome && { ...OUTCOMES[outcome], text: `s1 failed in ${scenario.name}` };
      return gradeScenario(scenario, [{ ...run, events: 1, ...failure }]);
    });
    return gradeLab(lab, applyBasis(lab, played));
  });
  return gradeAll('ada', firstSeed, grades, 'v26.0.0');
}

/** Returns the files of a grading whose worker says `code` about every failure. */
async function filesFor(grade: Grade, code: readonly string[] = []) {
  const session = {
    labs: allLabs,
    describe: async (scenario: string, seed: number) => ({
      ...descriptionOf(resultWithoutRun({ scenario, seed }, 'passed', '')),
      code,
    }),
  } as unknown as Session;
  const failures = await describeFailures({ grade, session, traces: 0, notes: ['A note.'] });
  return new Map([
    ['submission.json', '{ "hash": "", "unreadable": null }'],
    ['syntax.txt', ''],
    ['result.json', resultsText(grade)],
    ...feedbackFiles(grade, failures, ''),
  ]);
}

const MANIFEST = manifestOf({
  kit: { version: '1', hash: 'k', node: 'v26.0.0' },
  seedChoice: { firstSeed: 1 },
  labs: courseOf({}).labs,
  sandbox: 'none',
  shard: null,
  regrade: null,
});

async function store(failing: Failing, code: readonly string[] = [], firstSeed: number | null = 1) {
  const directory = await ResultsDirectory.begin(newFolder(), MANIFEST, { resume: false });
  await directory.store('ada', await filesFor(graded(courseOf({}), failing, firstSeed), code));
  return directory;
}

async function rescoredTexts(directory: ResultsDirectory, rules: object): Promise<string[]> {
  const files = await (await asScoredBy(courseOf(rules), directory)).filesOf('ada');
  return TEXTS.map((name) => `${files.get(name)}`);
}

const reportsFile = ({ path }: ResultsDirectory) => join(path, 'submissions/ada/reports.json');

it('a course gives the same texts before and after a grading, and they name only failures that count', async () => {
  const ids = ['2A.1', '2A.6', '2A.11', '2A.12', '2A.13', '2A.14', '2A.15'];
  const id = fc.constantFrom(...ids);
  const outcome = fc.constantFrom(...(Object.keys(OUTCOMES) as (keyof typeof OUTCOMES)[]));
  const course = fc
    .record({
      weight: fc.constantFrom(1, 0.5, 7.3),
      drop: fc.subarray(ids),
      weights: fc.dictionary(id, fc.constantFrom(0.1, 3), { maxKeys: 2 }),
    })
    .filter(({ drop, weights }) => drop.every((one) => !(one in weights)));
  const failures = fc.dictionary(id, outcome, { minKeys: 2 });
  const law = fc.asyncProperty(
    course,
    failures,
    fc.constantFrom(1, null),
    async (rules, failing, firstSeed) => {
      const grade = graded(courseOf(rules), failing, firstSeed);
      const before = await filesFor(grade);
      const after = await rescoredTexts(await store(failing, [], firstSeed), rules);
      expect(after).toEqual(TEXTS.map((name) => before.get(name)));
      const counting = grade.labs.flatMap(({ scenarios }) => scenarios.map((one) => one.id));
      // A story can name another scenario.
      const named = after
        .join()
        .replace(/About this scenario:.*?Seed \d/gs, '')
        .match(/2A\.\d+/g);
      expect(counting).toEqual(expect.arrayContaining(named ?? []));
    },
  );
  await fc.assert(law, { numRuns: 25 });
});

describe.each(['reports.json', 'the texts of an earlier release'])('from %s', (source) => {
  async function stored(failing: Failing) {
    const directory = await store(failing, ['Look at vote.ts:7.']);
    if (source !== 'reports.json') rmSync(reportsFile(directory));
    return directory;
  }

  it('a report keeps what the worker found, and gets the new points', async () => {
    const directory = await stored({ '2A.14': 'costly' });
    const { labs } = graded(courseOf({ weight: 7.3 }), {}, 1);
    const points = labs[0]?.scenarios.find(({ id }) => id === '2A.14')?.points;
    const texts = await rescoredTexts(directory, { weight: 7.3 });
    for (const text of texts) {
      expect(text).toContain('Look at vote.ts:7.');
      expect(text.replace(/\s+/g, ' ')).toContain(`the scenario's ${points} points.`);
    }
    expect(texts[0]).toContain('\nNote: A note.\n');
  });

  it('a report names no dropped scenario', async () => {
    const directory = await stored({ '2A.11': 'unsafe', '2A.12': 'unsafe' });
    expect(await directory.readText('ada', 'after.txt')).toMatch(/1 more scenario .*: 2A\.12/);
    for (const text of await rescoredTexts(directory, { drop: ['2A.12'] })) {
      expect(text).toContain('Look at vote.ts:7.');
      expect(text).not.toContain('2A.12');
    }
  });

  it('a report does not count a dropped scenario that its list leaves out', async () => {
    const ids = Array.from({ length: 10 }, (_, at) => `2A.${11 + at}`);
    const directory = await stored(Object.fromEntries(ids.map((id) => [id, 'unsafe'] as const)));
    const [kept] = await rescoredTexts(directory, { weight: 2 });
    const hidden = ids.find(
      (id) =>
        !kept?.match(/9 more scenarios.*?…/s)?.[0].includes(id) &&
        !kept?.includes(`--scenario ${id} `),
    );
    expect(kept).toContain('9 more scenarios');
    expect((await rescoredTexts(directory, { drop: [hidden] }))[0]).not.toContain('9 more');
  });

  it('a failure is explained after the scenario with its report is dropped', async () => {
    const directory = await stored({ '2A.11': 'unsafe', '2A.12': 'unsafe' });
    for (const text of await rescoredTexts(directory, { drop: ['2A.11'] })) {
      expect(text).toMatch(/Rule: Obey unsafe\..*--scenario 2A\.12 /s);
      expect(text).not.toContain('2A.11');
    }
  });
});

it.each([
  ['{ "version": 2 }', 'its version is 2, and this kit reads version 1'],
  ['{ "version": 1, "notes": [7] }', 'notes.0 is missing or invalid'],
  ['', 'the file is empty'],
])('reports.json with %j is refused', async (content, cause) => {
  const directory = await store({});
  writeFileSync(reportsFile(directory), content);
  await expect(rescoredTexts(directory, { weight: 2 })).rejects.toThrow(
    `reports.json: ${cause}. Restore it, or delete it`,
  );
});
