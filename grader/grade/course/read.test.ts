import { Ajv } from 'ajv';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { labs } from '../../../labs/index.ts';
import type { FileContent } from '../../base/saved-json.ts';
import { applyCourse } from './apply.ts';
import { CourseError } from './course.ts';
import { exampleCourse, schemaText } from './example.ts';
import { parseCourse } from './read.ts';

const read = (content: FileContent) => parseCourse(content, 'course.yaml', labs);
const in2A = (lines: string): string => `version: 1\nlabs:\n  2A:\n    ${lines}\n`;

const EXAMPLE = exampleCourse(labs);
/** The example with all its settings in use. */
const EDITED = EXAMPLE.slice(EXAMPLE.indexOf('version: 5'))
  .replace(/^# The labs.*/m, '')
  .replace(/^( *)# /gm, '$1');

describe('the example', () => {
  it('changes nothing', () => {
    const course = read(EXAMPLE);
    expect(course).toMatchObject({ languages: [], safetyCap: null, late: null, columns: [] });
    expect(applyCourse(course, labs).map((lab) => labs.indexOf(lab))).toEqual([...labs.keys()]);
  });

  it('has a valid line for each setting', () => {
    const { labs: counting, ...course } = read(EDITED);
    expect(counting[0]).toMatchObject({
      title: 'Project 1',
      weight: 2,
      due: '2026-11-30T23:59:00 Europe/Berlin',
      weights: { '2A.3': 2 },
      drop: ['2A.5'],
      privateFiles: [{ path: expect.stringMatching(/private.2A\.ts$/) }],
    });
    expect(course).toMatchObject({
      languages: ['go'],
      safetyCap: 70,
      late: { daysMax: 5, extensions: { 'student-a': 3, 'student-b': { '2A': 7 } } },
      columns: [{ column: 'Project 1', points: 20, labs: ['2A', '2B'], extraCredit: ['2E'] }],
      corrections: 'corrections.csv',
    });
  });

  it.each([EXAMPLE, EDITED])('fits the schema as an editor reads it', (text) => {
    const fits = new Ajv({ allowUnionTypes: true }).compile(JSON.parse(schemaText()));
    fits(parse(text));
    expect(fits.errors).toBeNull();
  });
});

describe('a course file', () => {
  const text = EDITED.replace('title: Project 1', 'title: Übung 1');
  const utf16 = Buffer.from(`\uFEFF${text}`, 'utf16le');

  it.each<[string, FileContent]>([
    ['a byte order mark', Buffer.from(`\uFEFF${text}`)],
    ['UTF-16', utf16],
    ['big-endian UTF-16', Buffer.from(utf16).swap16()],
    ['a stray byte in a comment', Buffer.concat([Buffer.from(`${text}\n# `), Buffer.of(0xfc)])],
    ['CRLF', text.replaceAll('\n', '\r\n')],
    ['CR', text.replaceAll('\n', '\r')],
    ['no-break spaces', text.replaceAll(' ', '\u00A0')],
  ])('is the same with %s', (_, content) => {
    expect(read(content)).toEqual(read(text));
  });

  it('is refused with a value in another encoding', () => {
    const content = Buffer.from('version: 1\nlabs:\n  2A: {title: Übung}', 'latin1');
    expect(() => read(content)).toThrow(':3: this line is not text in UTF-8');
  });

  it('keeps ids and names that look like numbers', () => {
    const { labs: counting, ...course } = read(
      'version: 1\nlabs:\n  2e: {title: 1.10, drop: 2E.10}\n  2A:\nlate: {percentPerDay: 5, extensions: {007: 1, 2E1: 2}}\ngradebook: [{column: 0123}]',
    );
    expect(counting).toMatchObject([{ id: '2A' }, { id: '2E', title: '1.10', drop: ['2E.10'] }]);
    expect(course.late?.extensions).toEqual({ '007': 1, '2E1': 2 });
    expect(course.columns).toEqual([{ column: '0123', points: null, labs: ['2A', '2E'] }]);
  });

  it('can leave the language to each student', () => {
    expect(read('version: 1\nlanguage: [TypeScript, Go]').languages).toEqual(['typescript', 'go']);
  });

  it('can list its labs, and leave lists empty', () => {
    expect(read('version: 1\nlabs: [2B, 2a]').labs.map(({ id }) => id)).toEqual(['2A', '2B']);
    const [lab] = read(`${in2A('drop:\n    weights: ~\n    private: null')}late:\ngradebook:`).labs;
    expect(lab).toMatchObject({ drop: [], weights: {}, privateFiles: [] });
  });

  it.each([
    ['2026-11-30 23:59 +0100', '2026-11-30T23:59:00+01:00'],
    ['2026-11-30T23:59:59-05', '2026-11-30T23:59:59-05:00'],
    ['"2026-11-30T23:59:00.000Z"', '2026-11-30T23:59:00Z'],
    ['2026-10-24T23:59:00 Europe/Berlin', '2026-10-24T23:59:00 Europe/Berlin'],
    ['2026-10-25T02:30+01:00[Europe/Berlin]', '2026-10-25T02:30:00+01:00 Europe/Berlin'],
  ])('can have the due date %s', (written, due) => {
    expect(read(in2A(`due: ${written}`)).labs[0]?.due).toBe(due);
  });

  it.each([
    ['', 1, '"version: 1" is missing'],
    [
      'version: 2\ngradebook:\n- { column: A, labs: 2E, extraCredit: 2E }',
      3,
      'lab 2E is extra credit',
    ],
    ['version: 2\ngradebook:\n- { column: A, extraCredit: 2F }', 3, 'not one of the labs'],
    ['version: 6\nnews: 1', 1, 'only course files of the versions 1 to 5'],
    ['version: 4\nlate: canvas', 2, 'must be platform, or indented lines'],
    ['version: 4\nlate: { by: platform, freeDays: 1 }', 2, 'no effect if the platform deducts'],
    ['version: 4\nkeep: { fay: [2F] }', 2, 'not one of the labs'],
    ['version: 4\nlate: { by: platform, extensions: { a: { 2A: 2026-02-30 } } }', 2, 'or a date'],
    ['version: 4\nlate: { by: platform, extensions: { a: { 2A: -1 } } }', 2, 'a number of days'],
    [
      `${in2A('due: 2026-11-30 23:59 UTC')}late: { by: platform, extensions: { a: { 2A: 2025-12-04 } } }`,
      5,
      "ends before the lab's due date",
    ],
    ['version: 1\nsafety_cap: 50', 2, 'Did you mean "safetyCap"?'],
    ['version: 1\nsafetyCap: 70%', 2, 'must be a number such as 2 or 0.5, not "70%"'],
    ['version: 1\nsafetyCap: 101', 2, 'must be at most 100'],
    ['version: 1\nsafetyCap:', 2, 'has no value'],
    ['version: 1\nlanguage: golang', 2, 'no skeleton for "golang". Write typescript or go, or'],
    ['version: 1\nlanguage:', 2, 'has no value'],
    ['version: 1\nlabs:', 2, 'has no value'],
    ['version: 1\nlabs:\n\t2A:', 3, 'tab'],
    ['version: 1\nlabs:\n  2A:\n  2A:', 4, 'appears twice'],
    ['version: 1\nlabs:\n  2A:\n  2a:', 4, 'appears twice'],
    ['version: 1\nlabs:\n  2A:\n  3F:', 4, '"3F" is not one of the labs 2A'],
    ['version: 1\nlabs:\n  2A:\ndrop: [2A.5]', 4, 'Check its indentation'],
    ['version: 1\nlabs:\n  2A:\n  drop: [2A.5]', 4, '"drop" is not a lab. Check its indentation'],
    ['version: 1\nlabs:\n  2A: 2', 3, 'must be indented lines'],
    ['version: 1\nlabs:\n  - id: 2A', 3, 'must be indented lines'],
    ['version: 1\nlabs:\n  2E:\n    drop: [2E1]', 4, 'Did you mean 2E.1?'],
    ['version: 1\nlabs: *all', 1, 'alias'],
    ['version: 1\n---\nversion: 1', 2, 'second document'],
    ['version: 1\nlate:\n  daysMax: 3', 2, 'needs the key "percentPerDay"'],
    ['version: 1\nlate:\n  percentPerDya: 3', 3, 'Did you mean "percentPerDay"?'],
    [
      'version: 1\nlabs: [2A]\ngradebook:\n  - column: P\n    labs: [2B]',
      5,
      'not one of the labs 2A.',
    ],
    ['version: 1\ngradebook:\n  - column: P\n  - column: P', 4, 'appears twice'],
    [in2A('wieght: 2'), 4, 'Did you mean "weight"?'],
    [in2A('weight: 1,5'), 4, 'not "1,5"'],
    [in2A('weight: 0'), 4, 'must be at least 0.1'],
    [in2A('weights: {2A.3: -1}'), 4, 'must be at least 0'],
    [in2A('weights:\n      2A.3:'), 5, '"2A.3" has no value'],
    [in2A('title: Lab 1: elections'), 4, 'in quotes'],
    [in2A('due: 2026-11-30'), 4, 'no time zone'],
    [in2A('due: 2026-11-30T23:59:00'), 4, 'has no time zone'],
    [in2A('due: 2026-02-30T23:59:00Z'), 4, 'does not exist'],
    [in2A('due: 2026-11-30 Asia/Tokyo'), 4, 'has no time of day.'],
    [in2A('due: 2026-11-30 23:59 Europe/Bonn'), 4, 'the unknown time zone Europe/Bonn'],
    [in2A('due: 2026-03-29 02:30 Europe/Berlin'), 4, 'the clocks skip that hour'],
    [in2A('due: 2026-10-25 02:30 Europe/Berlin'), 4, 'needs the offset +02:00 or +01:00'],
    [in2A('due: 2026-07-01 12:00+01:00 Europe/Berlin'), 4, 'has then, +02:00'],
    [in2A('due: 01/12/2026'), 4, 'another notation'],
    [in2A('drop:\n      - 2A.5\n      - 2A.99'), 6, 'no scenario "2A.99". Scenarios: 2A.1 to'],
    [in2A('drop: [2B.5]'), 4, 'lab 2A has no scenario "2B.5"'],
    [in2A('drop: [re-election]'), 4, 'Did you mean 2A.2?'],
    [in2A('drop: 2A.2, 2A.3'), 4, 'Write a list'],
    [in2A('weights: {2A.3: 2}\n    drop: [2a.3]'), 5, 'one weight, or drop it'],
  ])('%j is refused at line %i: %s', (content, line, cause) => {
    const apply = () => applyCourse(read(content), labs);
    expect(apply).toThrow(CourseError);
    expect(apply).toThrow(`course.yaml:${line}: `);
    expect(apply).toThrow(cause);
  });

  it('is refused if it is huge', () => {
    expect(() => read(`version: 1\n${'#\n'.repeat(100_000)}`)).toThrow('200000 characters');
  });
});

it.each(['1.000', '20.000'])('refuses %s points, which can be thousands', (points) => {
  expect(() => read(`version: 1\ngradebook: [{ column: Raft, points: ${points} }]`)).toThrow(
    `course.yaml:2: "${points}" can mean ${points.replace('.', '')} or ${Number(points)}.`,
  );
});

it('has a rule for grades above the maximum', () => {
  expect(read('version: 3\naboveMaximum: cap').aboveMaximum).toBe('cap');
  expect(() => read('version: 3\naboveMaximum: yes')).toThrow('must be cap or allow, not "yes"');
});
