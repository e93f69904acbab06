import { readFileSync } from 'node:fs';
import { strFromU8, unzipSync } from 'fflate';
import { expect, it } from 'vitest';
import { COURSE_RELEASES, RELEASES } from '../../testing/releases/releases.test-helper.ts';
import { RECORD_VERSION, readRecord } from './record.ts';

function recordsIn(fixture: string): string[] {
  const zip = readFileSync(new URL(`../../testing/releases/${fixture}.zip`, import.meta.url));
  const files = unzipSync(zip, { filter: ({ name }) => name.endsWith('/submission.json') });
  return Object.values(files).map((bytes) => strFromU8(bytes));
}

it.each([...RELEASES, ...COURSE_RELEASES.map((version) => `${version}-labs`)])(
  'the records of %s open whole, and again after a regrade has copied them',
  (fixture) => {
    const texts = recordsIn(fixture);
    expect(texts).not.toEqual([]);
    for (const text of texts) {
      const record = readRecord(text);
      expect(record).toMatchObject({ ...JSON.parse(text), version: RECORD_VERSION });
      expect(readRecord(JSON.stringify(record))).toEqual(record);
    }
  },
);

it.each([
  [{ hash: undefined }, 'it has no field `hash`'],
  [{ people: undefined }, 'it has no field `people`'],
  [{ people: [{ login: 7 }] }, '`people[0].login` must be of the type string'],
  [{ isLate: 'no' }, '`isLate` must be of the type boolean'],
  [{ hasSkippedUpload: 'no' }, '`hasSkippedUpload` must be true'],
  [{ version: 1, hash: 7 }, '`hash` must be of the type string'],
  [{ version: 99, hash: 7 }, 'has the version 99'],
])('a record with %o is refused: %s', (change, reason) => {
  const [text = ''] = recordsIn('0.16.0');
  expect(() => readRecord(JSON.stringify({ ...JSON.parse(text), ...change }))).toThrow(reason);
});
