import { expect, it } from 'vitest';
import { labs } from '../../labs/index.ts';
import { AppliedCourse } from '../grade/course/applied-course.ts';
import { parseCourse } from '../grade/course/read.ts';
import {
  differences,
  manifestOf,
  manifestText,
  readManifest,
  scoringOf,
  versioned,
} from './manifest.ts';

const { version, ...plain } = manifestOf({
  kit: { version: '0.4.0', hash: 'abc', node: 'v20.19.0' },
  seedChoice: { firstSeed: 1 },
  labs,
  sandbox: 'process',
  shard: null,
  regrade: null,
});

it('has version 1 without a course', () => {
  expect(version).toBe(1);
});

it.each(['course', 'privateHash'])('has version 2 with the field %s, and opens', (field) => {
  const manifest = versioned({ ...plain, [field]: 'def' });
  expect(manifest.version).toBe(2);
  expect(readManifest(manifestText(manifest), 'manifest.json')).toEqual(manifest);
});

it('leaves out a dropped scenario that is still run, as the results do', () => {
  const text = '{ version: 1, labs: { 2A: { drop: [2A.1] } } }';
  const played = new AppliedCourse(parseCourse(text, 'course.yaml', labs), labs).labs;
  expect(played[0]?.scenarios[0]).toMatchObject({ id: '2A.1', isDropped: true });
  const graded = played.map((lab) => ({ ...lab, scenarios: lab.scenarios.slice(1) }));
  expect(scoringOf(played)).toEqual(scoringOf(graded));
});

it('refuses an unknown version', () => {
  const text = manifestText({ ...plain, version: 3 });
  expect(() => readManifest(text, 'manifest.json')).toThrow('is not the manifest');
});

it('blames the course file for other points only within one version of the kit', () => {
  const before = versioned({ ...plain, course: 'one' });
  expect(differences(before, { ...before, course: 'two' })).toEqual([
    'titles, weights or cap of the course file',
  ]);
  expect(differences(before, { ...before, course: 'two', kitHash: 'def' })).toEqual([
    'code of the kit',
    expect.stringContaining('depend on the kit'),
  ]);
});
