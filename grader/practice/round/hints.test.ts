import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { hints } from '../../../labs/hints/index.ts';
import { optionalHints } from '../../../labs/hints/optional.ts';
import { allLabs } from '../../../labs/optional.ts';
import { raftLabs } from '../../run/lab.ts';
import { ROOT } from '../../sandbox/root.ts';
import { hintsFor, similarNames } from './hints.ts';

const course = raftLabs(allLabs);
const scenarios = course.flatMap((lab) => lab.scenarios);

/** The text of all sources in a folder and below it. */
function sourcesIn(folder: string): string {
  return readdirSync(join(ROOT, folder), { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith('.ts') && !/\.test|^2T/.test(path))
    .map((path) => readFileSync(join(ROOT, folder, path), 'utf8'))
    .join('\n');
}

/** The rules are found in the sources, so that a new one cannot be forgotten. */
const ruleIds = [
  'labs',
  'grader/checkers',
  'grader/formal/conformance',
  'grader/run/search',
  'grader/run',
]
  .flatMap((folder) => [...sourcesIn(folder).matchAll(/\bid: '([a-z-]+)',\s+sentence:/g)])
  .map(([, id = '']) => id);
const names = [...scenarios.flatMap(({ id, name }) => [id, name]), ...ruleIds];

describe('the hints', () => {
  it('have three stages for every scenario and every rule', () => {
    expect(ruleIds).toEqual(
      expect.arrayContaining(['keeps-a-timer', 'allowed-steps', 'same-state']),
    );
    expect(
      names.filter((name) => hintsFor(name, undefined, course, optionalHints).length !== 3),
    ).toEqual([]);
  });

  it('are about names that exist, each only once', () => {
    const subjects = hints.flatMap(({ about }) => about);
    const isOdd = (name: string, at: number) =>
      !names.includes(name) || subjects.indexOf(name) !== at;
    expect(subjects.filter(isOdd)).toEqual([]);
  });

  it('point to functions of the skeleton', () => {
    const skeleton = sourcesIn('skeleton');
    const functions = hints.flatMap(({ lookAt }) => lookAt);
    expect(functions.filter((name) => !skeleton.includes(`export function ${name}(`))).toEqual([]);
  });
});

describe('hintsFor', () => {
  it('reveals a rule in stages', () => {
    const [checks, places, mistakes] = hintsFor('monotonic').map((stage) => stage.join('\n'));
    expect(checks).toContain('A term never decreases');
    expect(places).toContain('`updateTerm`');
    expect(mistakes).toContain('1. The vote: it is cleared');
  });

  it.each(['2a.6', 'cluster-of-one', 'Cluster of one', '`cluster_of_one`:'])(
    'finds 2A.6 as %s',
    (name) => {
      expect(hintsFor(name)[0]?.[0]).toMatch(/^2A\.6 cluster-of-one: /);
    },
  );

  it('describes both a scenario and a rule of the same name', () => {
    expect(hintsFor('one-vote-per-term')[0]?.join('\n')).toMatch(
      /^2A\.11 .*at most one candidate/s,
    );
  });

  it('lists the scenarios that share a name', () => {
    expect(hintsFor('silent-for-a-minute')[0]?.join('\n')).toMatch(/\n2B\.66: .*\n2D\.44: /);
  });

  it.each(['', '2A', '2A.99', 'constructor'])('has no stages for "%s"', (name) => {
    expect(hintsFor(name)).toEqual([]);
  });
});

describe('similarNames', () => {
  it.each([
    ['monotnic', 'monotonic'],
    ['one-vote', 'one-vote-per-term'],
    ['figure8', 'figure-8'],
    ['timer', 'keeps-a-timer'],
  ])('suggests for %s: %s', (typed, meant) => {
    expect(similarNames(typed)).toContain(meant);
  });

  it.each(['', 'xyzzy'])('suggests nothing for "%s"', (typed) => {
    expect(similarNames(typed)).toEqual([]);
  });
});
