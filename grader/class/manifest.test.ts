import { expect, it } from 'vitest';
import { labs } from '../../labs/index.ts';
import { AppliedCourse } from '../grade/course/applied-course.ts';
import { parseCourse } from '../grade/course/read.ts';
import { differences, manifestOf, manifestText, scoringOf } from './manifest.ts';
import { readManifest } from './upgrade/manifest.ts';

const plain = manifestOf({
  kit: { version: '0.4.0', hash: 'abc', node: 'v20.19.0' },
  seedChoice: { firstSeed: 1 },
  labs,
  sandbox: 'process',
  shard: null,
  regrade: null,
});

it('opens what it has written', () => {
  const manifest = {
    ...plain,
    courseFile: '../course.yaml',
    replaces: [{ path: '../r', hash: 'h' }],
  };
  expect(readManifest(manifestText(manifest), 'manifest.json')).toEqual(manifest);
});

it.each([1, 2])('opens version %i, which has no links', (version) => {
  const { courseFile: _, replaces: __, term: ___, ...old } = plain;
  const read = readManifest(JSON.stringify({ ...old, version }), 'manifest.json');
  expect(read).toEqual({ ...plain, isFinal: true });
});

it.each([
  ['0.17.0', '../course.yaml', { term: '..' }],
  ['0.17.0', null, { term: null, isFinal: true }],
  ['0.16.0', '../course.yaml', { term: null, isFinal: true }],
])('finds the facts of version 3 from release %s with the course %s', (kit, courseFile, added) => {
  const { term: _, ...old } = { ...plain, kit, courseFile };
  const read = readManifest(JSON.stringify({ ...old, version: 3 }), 'manifest.json');
  expect(read).toEqual({ ...old, ...added });
});

it('leaves out a dropped scenario that is still run, as the results do', () => {
  const text = '{ version: 1, labs: { 2A: { drop: [2A.1] } } }';
  const played = new AppliedCourse(parseCourse(text, 'course.yaml', labs), labs).labs;
  expect(played[0]?.scenarios[0]).toMatchObject({ id: '2A.1', isDropped: true });
  const graded = played.map((lab) => ({ ...lab, scenarios: lab.scenarios.slice(1) }));
  expect(scoringOf(played)).toEqual(scoringOf(graded));
});

it('refuses an unknown version', () => {
  const text = manifestText({ ...plain, version: 5 });
  expect(() => readManifest(text, 'manifest.json')).toThrow('is not the manifest');
});

it('blames the course file for other points only within one version of the kit', () => {
  const before = { ...plain, course: 'one' };
  expect(differences(before, { ...before, course: 'two' })).toEqual([
    'titles, weights or cap of the course file',
  ]);
  expect(differences(before, { ...before, course: 'two', kitHash: 'def' })).toEqual([
    'code of the kit',
    expect.stringContaining('depend on the kit'),
  ]);
});
