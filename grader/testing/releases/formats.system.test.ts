/** Each format of the releases since 0.4.0 opens whole. `stored-data.system.test.ts` has the tests that all releases share. */
import { appendFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { strFromU8, unzipSync } from 'fflate';
import { describe, expect, it } from 'vitest';
import { allLabs } from '../../../labs/optional.ts';
import { readResults } from '../../class/formats/read-results.ts';
import { readPolicy } from '../../class/gradebook/late/late-policy.ts';
import { manifestText } from '../../class/manifest.ts';
import { readTermFacts } from '../../class/term-file/store.ts';
import { readManifest } from '../../class/upgrade/manifest.ts';
import { readRecord } from '../../class/upgrade/record.ts';
import { prepareSubmission, withDisks } from '../../cli/cluster/prepare-submission.ts';
import { readReports } from '../../cli/common/reports-file.ts';
import { readCourse } from '../../grade/course/read.ts';
import { readSubjects, subjectsText } from '../../practice/own-scenarios/test-subjects.ts';
import { openDataFolder } from '../../real-cluster/disk/data-folder.ts';
import { RealCluster } from '../../real-cluster/real-cluster.ts';
import { resultsText } from '../../run/report/results.ts';
import { readTimedSchedule, scheduleText } from '../../run/search/file.ts';
import { ROOT } from '../../sandbox/root.ts';
import { readServiceTrace } from '../../service/trace/file.ts';
import { serviceTraceText } from '../../service/trace/lines.ts';
import { readTrace, traceText } from '../../trace/file.ts';
import { readRunLink } from '../../viewer/playground/run-link.ts';
import { raftLab } from '../run.test-helper.ts';
import { filesOfRelease } from './releases.test-helper.ts';

/** The value of a JSON file, or of each line of a trace. */
function valuesIn(content: string, file: string): readonly unknown[] {
  const parts = file.endsWith('.jsonl') ? content.trim().split('\n') : [content];
  return parts.map((part) => JSON.parse(part));
}

const results = (stored: string): string => resultsText(readResults(stored));
/** Reads and writes a manifest, without the links that its upgrade adds. */
function manifest(stored: string): string {
  const again = manifestText(readManifest(stored, 'manifest.json'));
  if ('replaces' in JSON.parse(stored)) return again;
  const { courseFile, replaces, ...others } = JSON.parse(again);
  expect([courseFile, replaces]).toEqual([null, []]);
  return JSON.stringify(others);
}

/** The fields that the upgrade of a manifest adds. Only 0.17.0 with a course file had a `term.json`. */
function termLinks(manifest: unknown) {
  const { kit, courseFile } = Object(manifest);
  return kit === '0.17.0' && courseFile ? { term: '..' } : { term: null, isFinal: true };
}

describe.each([
  { release: '0.4.0', schedule: 2, grades: 2 },
  { release: '0.5.0', schedule: 3, grades: 2 },
  { release: '0.6.0', schedule: 4, grades: 3 },
  { release: '0.7.0', schedule: 5, grades: 4 },
  { release: '0.8.0', schedule: 5, grades: 5 },
  { release: '0.9.0', schedule: 5, grades: 6 },
  { release: '0.14.0', schedule: 5, grades: 6 },
  { release: '0.16.0', schedule: 6, grades: 7, manifests: 3, trace: 3 },
])('release $release', ({ release, schedule, grades, manifests, trace }) => {
  const at = filesOfRelease(release);
  const text = (path: string): string => readFileSync(at(path), 'utf8');

  it.each<[file: string, version: number, again: (stored: string) => string]>([
    ['trace.jsonl', trace ?? 2, (stored) => traceText(readTrace(stored))],
    ['service-trace.jsonl', 1, (stored) => serviceTraceText(readServiceTrace(stored))],
    ['schedule.json', schedule, (stored) => scheduleText(readTimedSchedule(stored))],
    ['grade.json', grades, results],
    ['course/results/submissions/bob/result.json', grades, results],
    ['results/manifest.json', manifests ?? 1, manifest],
    ['course/results/manifest.json', manifests ?? 2, manifest],
    [
      'policy.json',
      1,
      (stored) => {
        const {
          file: _file,
          places: _places,
          ...policy
        } = readPolicy(
          stored,
          '',
          allLabs.map(({ id }) => id),
        );
        return JSON.stringify(policy);
      },
    ],
    ['panel.json', 1, (stored) => subjectsText(readSubjects(stored) ?? expect.fail('no Rafts'))],
  ])('%s has version %i, and is read and written without loss', (file, version, again) => {
    const stored = valuesIn(text(file), file);
    expect(stored[0]).toMatchObject({ version });
    const [head, ...rest] = valuesIn(again(text(file)), file);
    expect(rest).toEqual(stored.slice(1));
    const upgraded = { ...Object(stored[0]), version: expect.any(Number) };
    // The upgrade of results adds fields.
    if (again === results) expect(head).toMatchObject(upgraded);
    else if (!file.endsWith('manifest.json')) expect(head).toEqual(upgraded);
    else expect(head).toEqual({ ...upgraded, ...termLinks(stored[0]) });
  });

  describe('the course file', () => {
    const file = at('course/course.yaml');

    it('keeps every setting', async () => {
      expect(await readCourse(file, allLabs)).toMatchObject({
        labs: [
          {
            id: '2A',
            title: 'Project 1',
            weight: 2,
            due: '2026-11-30T23:59:00+01:00',
            weights: { '2A.1': 2 },
            drop: ['2A.5'],
            privateFiles: [{ path: at('course/private/2A.ts') }],
          },
        ],
        safetyCap: 60,
        late: {
          percentPerDay: 10,
          daysMax: 5,
          graceMinutes: 15,
          freeDays: 1,
          budgetDays: 1,
          extensions: { ada: 3, cy: { '2A': 7 } },
        },
        columns: [{ column: 'Project 1', points: 20, labs: ['2A'] }],
      });
    });

    it('gives the same gradebook', async () => {
      const args = ['--course', file, '--submitted', at('times.csv'), '--out', at('now.csv')];
      expect((await raftLab('class', 'gradebook', at('course/results'), ...args)).code).toBe(3);
      // The upload of cy has no Raft. Its 0 had a warning, and is now a doubt.
      const doubted = text('course/gradebook.csv').replace(
        /^cy,.*,([\d.]+),0\r$/m,
        'cy,,,,not graded,$1,not graded\r',
      );
      expect(text('now.csv')).toBe(doubted);
    });
  });

  it('a cluster continues with the data, and with the last request of each client', async () => {
    const submission = await prepareSubmission(join(ROOT, 'reference'), 'log');
    if (submission === null) expect.fail('the reference must run');
    const data = await openDataFolder(at('cluster'), { servers: 3, service: 'kit' });
    await withDisks(async (folder) => {
      const cluster = await RealCluster.open({ ...submission, size: 3, folder, disks: data.path });
      const ask = async (key: string, request?: RequestInit): Promise<string> =>
        (await fetch(`${cluster.addressOf('s1')}/kv/${key}`, request)).text();
      const answer = (key: string, request?: RequestInit) =>
        expect.poll(async () => JSON.parse(await ask(key, request)), { timeout: 240_000 });
      try {
        await answer('greeting').toBe('hello');
        const headers = { 'x-client': 'me', 'x-request': '1' };
        await answer('log', { method: 'POST', body: 'x', headers }).toBe(1);
        await answer('log').toBe('x');
      } finally {
        await cluster.stop();
        data.close();
      }
    });
  });
});

describe('the new formats of release 0.8.0', () => {
  const at = filesOfRelease('0.8.0');
  const text = (path: string): string => readFileSync(at(path), 'utf8');

  it('a trace of version 3 is read and written without loss', () => {
    const file = 'disk-trace.jsonl';
    const stored = valuesIn(text(file), file);
    expect(stored[0]).toMatchObject({ version: 3, slowDisks: true });
    expect(valuesIn(traceText(readTrace(text(file))), file)).toEqual(stored);
  });

  it('the attempts in submission.json of version 2 give the same gradebook', async () => {
    const record = JSON.parse(text('attempts/results/submissions/ada/submission.json'));
    expect(record).toMatchObject({ version: 2, attempt: 2, attempts: 2 });
    const args = ['--course', at('attempts/course.yaml'), '--out', at('now.csv')];
    expect((await raftLab('class', 'gradebook', at('attempts/results'), ...args)).code).toBe(0);
    expect(text('now.csv')).toBe(text('attempts/gradebook.csv'));
  });
});

describe('the new formats of release 0.14.0', () => {
  const labFiles = filesOfRelease('0.14.0-labs');
  const at = (path: string): string => labFiles(`term/${path}`);
  const text = (path: string): string => readFileSync(at(path), 'utf8');

  /** Writes the term's gradebook with these options, and returns the file. */
  async function writeGradebook(...options: readonly string[]): Promise<Buffer> {
    const results = [at('results-2A'), at('results-2B')];
    const times = ['--submitted', at('times-2A.csv'), at('times-2B.csv')];
    const course = options.includes('--course') ? [] : ['--course', at('course.yaml')];
    const files = [...course, '--out', at('now')];
    const printed = await raftLab('class', 'gradebook', ...results, ...times, ...files, ...options);
    expect(printed.code, printed.text).toBe(0);
    return readFileSync(at('now'));
  }

  it('a course file of version 2 keeps its corrections and its extra credit', async () => {
    expect(text('course.yaml')).toMatch(/^version: 2$/m);
    expect(await readCourse(at('course.yaml'), allLabs)).toMatchObject({
      columns: [
        { column: 'Elections', points: 20, labs: ['2A'] },
        { column: 'Replication', points: 30, labs: ['2B'], extraCredit: ['2C'] },
      ],
      corrections: at('corrections.csv'),
    });
  });

  it('that course file gives the same import for Moodle', async () => {
    // Ada's extra credit exceeds the column, of which that release warned.
    writeFileSync(at('allowing.yaml'), `${text('course.yaml')}\naboveMaximum: allow`);
    const table = await writeGradebook(
      '--export',
      at('moodle.csv'),
      '--course',
      at('allowing.yaml'),
    );
    expect(table.toString()).toBe(text('moodle-import.csv'));
  });

  it('submission.json of version 3 names the upload that gets the feedback on Canvas', async () => {
    const canvasFile = 'chenwei_LATE_4107_90010_assert.ts';
    const record = JSON.parse(text('results-2A/submissions/chenwei_4107/submission.json'));
    expect(record).toMatchObject({ version: 3, canvasFile });
    const files = unzipSync(await writeGradebook('--lab', '2A', '--to', 'canvas-feedback'));
    const feedback = files[canvasFile] ?? expect.fail(`the zip has no ${canvasFile}`);
    expect(strFromU8(feedback)).toContain('a correction (loose files instead of the zip)');
  });

  it('grade.json.reports of version 1 is read whole, and convert shows its reports', async () => {
    const grade = filesOfRelease('0.14.0')('grade.json');
    const stored = JSON.parse(readFileSync(`${grade}.reports`, 'utf8'));
    expect(stored.version).toBe(1);
    const asBlocks = (lines: string[]) => [{ kind: 'text', lines }];
    expect(readReports(grade)).toEqual(
      stored.reports.map((report: { steps: string[]; keySteps: string[] }) => ({
        ...report,
        steps: asBlocks(report.steps),
        keySteps: asBlocks(report.keySteps),
      })),
    );
    const { text: converted } = await raftLab('convert', grade, '--to', 'gradescope');
    expect(converted).toContain('Look at raft.ts:186, where #5 set votedFor.');
  });
});

describe('the new formats of release 0.16.0', () => {
  const labFiles = filesOfRelease('0.16.0-labs');
  const at = (path: string): string => labFiles(`term/${path}`);
  const text = (path: string): string => readFileSync(at(path), 'utf8');
  const course = ['--course', at('course.yaml')];

  it('the term finds its regrade, its times and its extension, and gives the same import', async () => {
    expect(text('course.yaml')).toMatch(/^version: 3$/m);
    const record = JSON.parse(text('results-2A-2/submissions/Cyd Fern_103/submission.json'));
    expect(record).toMatchObject({ version: 4 });
    const files = ['--export', at('moodle.csv'), '--out', at('now.csv')];
    const printed = await raftLab('class', 'gradebook', ...course, ...files);
    expect(printed.code, printed.text).toBe(0);
    expect(text('now.csv')).toBe(text('moodle-import.csv'));
  });

  it("a new grading takes the term's salt", async () => {
    const submissions = filesOfRelease('0.16.0')('submissions');
    const runs = ['--scenario', '2A.11', '--seeds', '1', '--out', at('trials/new')];
    await raftLab('class', 'grade', submissions, ...course, ...runs);
    const saltOf = (results: string) => JSON.parse(text(`${results}/manifest.json`)).saltHash;
    expect(saltOf('trials/new')).toBe(saltOf('results-2B'));
  });

  it('a link has the run of its download', () => {
    const stored = (path: string): string => readFileSync(filesOfRelease('0.16.0')(path), 'utf8');
    expect(readRunLink(stored('link.txt'))).toEqual(readTimedSchedule(stored('schedule.json')));
  });
});

describe('the new formats of release 0.17.0', () => {
  const at = filesOfRelease('0.17.0');
  const text = (path: string): string => readFileSync(at(path), 'utf8');

  it.each([
    ['grade.json', 8],
    ['grade.json.reports', 2],
    ['results/submissions/bob/reports.json', 1],
    ['results/submissions/bob/submission.json', 5],
    ['results/manifest.json', 3],
    ['term/term.json', 1],
  ])('%s has version %i', (file, version) => {
    expect(JSON.parse(text(file))).toMatchObject({ version });
  });

  it('term.json and the reports of a grade are read whole', async () => {
    const stored = JSON.parse(text('term/term.json'));
    const [, { saved, rows }] = stored.lists;
    expect(await readTermFacts(at('term'))).toMatchObject({
      downloads: stored.downloads.map((one: { saved: string }) => ({ time: one.saved })),
      lists: [
        { rows: stored.lists[0].rows },
        { rows: rows.with(3, { ...rows[3], missingAt: saved }) },
      ],
      columns: [
        { cells: [{ own: 20 }, { own: 13.6 }, { own: 14, written: [18] }, { entry: '7' }] },
      ],
      outputs: stored.imports,
    });
    const { reports } = JSON.parse(text('grade.json.reports'));
    expect(reports).not.toEqual([]);
    expect(readReports(at('grade.json'))).toEqual(reports);
  });

  it("the term gives the same grades without its lists, and still knows the kit's entries", async () => {
    expect(text('term/course.yaml')).toMatch(/^version: 4$/m);
    const gradebook = async (...options: string[]): Promise<string> => {
      const files = ['--course', at('term/course.yaml'), '--out', at('now.csv')];
      const printed = await raftLab('class', 'gradebook', ...files, ...options);
      expect(printed.code, printed.text).toBe(0);
      return text('now.csv');
    };
    expect(await gradebook()).toBe(text('term/table.csv'));
    // The worksheet has the kit's first grade for Cyd, and an entry by hand for Dee.
    appendFileSync(at('term/course.yaml'), 'moodleAttempts: manual\n');
    const worksheet = ['--worksheet', at('term/sheet-after.csv')];
    expect(await gradebook(...worksheet)).toBe(text('term/import.csv'));
  });
});

describe('the new formats of release 0.18.0', () => {
  const at = filesOfRelease('0.18.0');
  const text = (path: string): string => readFileSync(at(path), 'utf8');

  async function writeGradebook(term: string, ...options: readonly string[]): Promise<string> {
    const files = ['--course', at(`${term}/course.yaml`), '--out', at('now.csv')];
    const printed = await raftLab('class', 'gradebook', ...files, ...options);
    expect(printed.code, printed.text).toBe(0);
    return text('now.csv');
  }

  it.each<[file: string, version: number, again: (stored: string) => string]>([
    ['trusted.json', 9, results],
    ['term/results-2A-2/manifest.json', 4, manifest],
    [
      'repositories/results-2A/submissions/raft-bob/submission.json',
      6,
      (stored) => JSON.stringify(readRecord(stored)),
    ],
  ])('%s has version %i, and is read whole', (file, version, again) => {
    const stored: object = JSON.parse(text(file));
    expect(stored).toMatchObject({ version });
    expect(JSON.parse(again(text(file)))).toEqual({ ...stored, version: expect.any(Number) });
  });

  it('results keep the files that their grading has trusted', () => {
    expect(readResults(text('trusted.json')).trusted).toEqual(['course']);
  });

  it.each(['term', 'repositories'])('%s/term.json is read whole', async (term) => {
    const stored: object = JSON.parse(text(`${term}/term.json`));
    expect(stored).toMatchObject({ version: 2 });
    expect(await readTermFacts(at(term))).toEqual({ ...stored, version: expect.any(Number) });
  });

  it("the term gives the same grades without its lists, and still knows the kit's entries", async () => {
    expect(text('term/course.yaml')).toMatch(/^version: 5$/m);
    expect(await writeGradebook('term')).toBe(text('term/table.csv'));
    // The worksheet has the kit's first grade for Cyd. Dee has handed in nothing.
    const worksheet = ['--worksheet', at('term/sheet-after.csv')];
    expect(await writeGradebook('term', ...worksheet)).toBe(text('term/import.csv'));
  });

  it('the same commits count, without the clones', async () => {
    // Ada's last commit does not load, and Bob's best one is late. Cyd has only the skeleton, and Dee has no commit.
    expect(await writeGradebook('repositories')).toBe(text('repositories/table.csv'));
  });
});
