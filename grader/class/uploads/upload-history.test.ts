import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Attempt, ClassSubmission } from '../intake/submissions.ts';
import { readListOfClass } from '../lists/read-list.ts';
import type { SubmissionRecord } from '../record.ts';
import { uploadFactsOf } from './upload-history.ts';
import { type ListedFacts, recordedTimes, type UploadTime, uploadAt } from './uploads.ts';

const person = { name: 'Ada', moodle: '1' };
const day = (number: number): string => `2026-12-${10 + number} 10:00`;
const UNDATED: UploadTime = { submitted: null, isLate: null };

function rowAt(submitted: string | null): ListedFacts {
  return {
    person,
    source: `sheet of ${submitted}`,
    submitted,
    unseen: null,
    dues: [],
    isDraft: false,
  };
}

interface Download extends Partial<UploadTime> {
  /** The code of the upload; absent if the export lacks the student. */
  readonly code?: string;
  /** True if the upload has only a report, so that the earlier code is graded. */
  readonly isReport?: boolean;
  /** The time on the class list. */
  readonly listed?: string | null;
}

/** Returns the record after a grading of each download in turn. */
function recordAfter(...downloads: readonly Download[]): SubmissionRecord {
  let record: SubmissionRecord | undefined;
  for (const { code, isReport = false, listed = null, ...time } of downloads) {
    const files = async () => [];
    const stored: Attempt | null = record ? { ...record, files, record } : null;
    const isEarlier = code === undefined && !isReport;
    const attempt = isEarlier
      ? stored
      : { ...UNDATED, ...time, files, before: stored ? [stored] : [] };
    const submission: ClassSubmission = {
      ...{ id: 'ada', people: [person], rows: [rowAt(listed)] },
      ...{ attempts: attempt ? [attempt] : [], records: record ? [record] : [] },
      ...(isEarlier && { isEarlier }),
    };
    const hash = code ?? record?.hash ?? '';
    const facts = uploadFactsOf(submission, { at: 0, hash, from: isReport ? stored : attempt });
    record = {
      ...facts,
      hash,
      people: [person],
      unreadable: null,
      fromReference: 0,
      hasUnusedFiles: false,
    };
  }
  if (record === undefined) throw new Error('no download');
  return record;
}

const first = { code: 'a', listed: day(1) };

describe('changed code', () => {
  it('gets the time of a new list', () => {
    const record = recordAfter(first, { code: 'b', listed: day(2) });
    expect(recordedTimes(record)).toEqual([day(2)]);
    expect(uploadAt(record, day(1))).toBe('earlier');
    expect(record.earlier).toEqual([{ submitted: day(1), isLate: null }]);
  });

  it.each([day(1), null])('gets no time from a list with %s', (listed) => {
    const record = recordAfter(first, { code: 'b', listed });
    expect(recordedTimes(record)).toEqual([]);
    expect([day(1), day(2)].map((time) => uploadAt(record, time))).toEqual(['earlier', 'graded']);
  });

  it('gets its time from a further regrade with a new list', () => {
    const record = recordAfter({ code: 'a' }, { code: 'b' }, { code: 'b', listed: day(2) });
    expect(recordedTimes(record)).toEqual([day(2)]);
  });

  it('makes any later list unclear if the earlier upload has no time', () => {
    expect(uploadAt(recordAfter({ code: 'a' }, { code: 'b' }), day(1))).toBe('unclear');
  });

  it("takes the time in Canvas's report of late work if the earlier upload was on time", () => {
    const record = recordAfter({ code: 'a', isLate: false }, { code: 'b', isLate: true });
    expect(uploadAt(record, day(2))).toBe('graded');
  });
});

describe('unchanged code', () => {
  it.each<Download>([{ code: 'a' }, { isReport: true }])('keeps its time after %j', (again) => {
    const record = recordAfter(first, { ...again, listed: day(2) });
    expect(recordedTimes(record)).toEqual([day(1)]);
    expect(uploadAt(record, day(2))).toBe('later');
  });

  it('keeps the time of its export', () => {
    const record = recordAfter({ code: 'a', submitted: day(1) }, { code: 'a', submitted: day(2) });
    expect(record).toMatchObject({ submitted: day(1), later: [day(2)] });
  });

  it.each([false, true])('of release 0.1.0 is a repair only if declared: %s', (isRepair) => {
    const old = recordAfter({ code: 'all files', submitted: day(1) });
    const records: SubmissionRecord[] = [{ ...old, coversAllFiles: true }];
    const attempt = { submitted: day(1), isLate: null, files: async () => [] };
    const submission = { id: 'ada', people: [person], attempts: [attempt], records };
    const graded = { at: 0, hash: 'a', from: attempt };
    const facts = uploadFactsOf(isRepair ? { ...submission, isRepair } : submission, graded);
    expect(facts).toMatchObject({ submitted: day(1), later: [] });
    expect([facts.isRepaired ?? false, facts.previous]).toEqual([isRepair, undefined]);
  });

  it('stays on time on Canvas', () => {
    const record = recordAfter({ code: 'a', isLate: false }, { code: 'a', isLate: true });
    expect(record.isLate).toBe(false);
    expect(uploadAt(record, day(2))).toBe('later');
  });

  it('does not take the time of a later report, even without a time of its own', () => {
    const record = recordAfter({ code: 'a' }, { isReport: true, listed: day(2) });
    expect(recordedTimes(record)).toEqual([]);
    expect([day(1), day(2)].map((time) => uploadAt(record, time))).toEqual(['graded', 'later']);
  });
});

describe('an upload that the export lacks', () => {
  it('is recorded for a student without a submission', () => {
    expect(recordAfter({ listed: day(1) }).listed).toMatchObject([
      { submitted: null, unseen: day(1) },
    ]);
  });

  it('is recorded also if the dates of the class list cannot be read', async () => {
    const list = Buffer.from('name,submitted,due\nAda,3 Frimaire 2026,12/03/2026 23:59\nBo,-,');
    const { rows = [] } = await readListOfClass(list, 'list.csv', { submissions: async () => [] });
    const unseenWith = (...attempts: Attempt[]) =>
      uploadFactsOf({ id: 'ada', people: [], rows, attempts }, { at: 0, hash: 'a', from: null })
        .listed;
    expect(unseenWith()).toMatchObject([
      { unseen: 'a time that cannot be read', dues: [] },
      { unseen: null },
    ]);
    const record = recordAfter({ code: 'a' });
    expect(unseenWith({ ...UNDATED, files: async () => [], record })[0]?.unseen).toBeNull();
    const doubted = recordAfter({ code: 'a', listed: day(1) }, { listed: day(2) });
    expect(unseenWith({ ...UNDATED, files: async () => [], record: doubted })[0]?.unseen).toBe(
      day(2),
    );
  });

  it('is recorded beside the time of the kept code', () => {
    expect(recordAfter(first, { listed: day(2) }).listed).toMatchObject([
      {
        submitted: day(1),
        source: `sheet of ${day(1)}`,
        unseen: day(2),
        unseenSource: `sheet of ${day(2)}`,
      },
    ]);
    expect(recordAfter(first, { listed: day(1) }).listed).toMatchObject([{ unseen: null }]);
  });
});

it('a recorded time is that of the first upload with the code, whatever old lists come later', async () => {
  const step = fc.record({
    code: fc.constantFrom('a', 'b', 'report'),
    // How many uploads ago the list was downloaded; `null` for no list.
    age: fc.option(fc.nat(3)),
  });
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 6 }), (steps) => {
      const downloads: Download[] = [{ code: 'a', listed: day(0) }];
      const seen = new Set([0]);
      let graded = { code: 'a', since: 0 };
      for (const [at, { code, age }] of steps.entries()) {
        const now = at + 1;
        if (code !== 'report' && code !== graded.code) graded = { code, since: now };
        // An old list is one that an earlier grading was given.
        const hasList = age === 0 || (age !== null && seen.has(now - age));
        if (age === 0) seen.add(now);
        const listed = hasList ? day(now - age) : null;
        downloads.push(code === 'report' ? { isReport: true, listed } : { code, listed });
        const times = recordedTimes(recordAfter(...downloads));
        if (seen.has(graded.since)) expect(times).toEqual([day(graded.since)]);
        for (const time of times) expect(time >= day(graded.since)).toBe(true);
      }
    }),
    { numRuns: 300 },
  );
});
