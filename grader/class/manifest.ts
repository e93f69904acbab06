/**
 * The manifest of a results folder: everything that the grades depend on, besides the submissions.
 *
 * It has no times and only relative paths, so two gradings of the same class have the same manifest, byte for byte.
 */

import { createHash, scryptSync } from 'node:crypto';
import * as v from 'valibot';
import type { Kit } from '../grade/kit.ts';
import { privateHash } from '../grade/private/load.ts';
import type { Lab } from '../run/lab.ts';
import type { Scenario } from '../run/scenario.ts';
import type { SeedChoice } from '../run/seeds.ts';
import { SANDBOX_LEVELS, type SandboxLevel } from '../sandbox/launch/level.ts';
import type { ClassSource } from './intake/cohort.ts';
import { COUNT } from './stored-shapes.ts';

/**
 * The submissions that a regrade grades again: the changed ones (`latest`), or those plus any that lost points
 * (`failed`).
 */
export const ONLY = ['failed', 'latest'] as const;

export type Only = (typeof ONLY)[number];

const text = v.string();

export const MANIFEST_SHAPE = v.strictObject({
  version: COUNT,
  kit: text,
  /** A hash of the code that grades, see kit.ts. */
  kitHash: text,
  /** The version of Node.js that began the grading. Grades do not depend on it; each result.json has its own. */
  node: text,
  /** `null` if a salt chose the seeds. */
  firstSeed: v.nullable(COUNT),
  /** `null` if each scenario used its default number of seeds. */
  seeds: v.nullable(COUNT),
  /** `null` without a salt. */
  saltHash: v.nullable(text),
  /** The weakest level at which a submission ran. */
  sandbox: v.picklist(SANDBOX_LEVELS),
  labs: v.array(v.strictObject({ id: text, scenarios: v.array(text) })),
  /** `null` for a whole class. The last field is a hash of the submissions' names. */
  shard: v.nullable(v.strictObject({ index: COUNT, of: COUNT, class: text })),
  /** The kit that produced the reused grades; `null` if no grades were reused. */
  regrade: v.nullable(v.strictObject({ only: v.picklist(ONLY), kitHash: text })),
  /** The links to the rest of the term, see term.ts. */
  courseFile: v.nullable(text),
  /** The folder of the `term.json` with the facts of the grading; `null` if it has stored none. */
  term: v.nullable(text),
  replaces: v.array(v.strictObject({ path: text, hash: text })),
  /** Set if the grading's release took its download for the last one. Its missing students need no proof for their 0. */
  isFinal: v.exactOptional(v.literal(true)),
  /** Absent if the last attempt counts. */
  attempt: v.exactOptional(v.literal('best')),
  /** Absent without a class list. */
  hasClassList: v.exactOptional(v.boolean()),
  /** A hash of the titles, points and caps of the labs; absent unless a course file has changed them. */
  course: v.exactOptional(text),
  /** A hash of the code of the private scenarios. Absent without any. */
  privateHash: v.exactOptional(text),
});

export type Manifest = Readonly<v.InferOutput<typeof MANIFEST_SHAPE>>;

/** The version that the kit writes. `upgrade/manifest.ts` reads all versions. */
export const MANIFEST_VERSION = 4;

export function manifestOf(
  grading: {
    readonly kit: Kit;
    readonly seedChoice: SeedChoice;
    readonly labs: readonly Lab[];
    readonly sandbox: SandboxLevel;
    readonly shard: Manifest['shard'];
    readonly regrade: Manifest['regrade'];
  } & Partial<
    Pick<ClassSource, 'attempt' | 'list'> & Pick<Manifest, 'courseFile' | 'term' | 'replaces'>
  >,
): Manifest {
  const { kit, labs, sandbox, shard, regrade, attempt, list = null } = grading;
  const { firstSeed, seeds = null, salt } = grading.seedChoice;
  const hash = privateHash(labs);
  const { courseFile = null, term = null, replaces = [] } = grading;
  return {
    version: MANIFEST_VERSION,
    kit: kit.version,
    kitHash: kit.hash,
    node: kit.node,
    firstSeed: salt === undefined ? firstSeed : null,
    seeds,
    saltHash: salt === undefined ? null : saltHash(salt),
    sandbox,
    ...scoringOf(labs),
    shard,
    regrade,
    courseFile,
    term,
    replaces,
    ...(attempt === 'best' ? { attempt } : {}),
    ...(list === null ? {} : { hasClassList: true }),
    ...(hash === null ? {} : { privateHash: hash }),
  };
}

/** The fields of a lab that decide its points. They come from a `Lab`, or from a lab's grade and the course file. */
export type ScoredLab = Pick<Lab, 'id' | 'title' | 'scoring'> & {
  readonly scenarios: readonly Pick<Scenario, 'id' | 'points' | 'isDropped'>[];
};

/** The fields of a manifest that say which scenarios count, and how much. */
export function scoringOf(all: readonly ScoredLab[]): Pick<Manifest, 'labs' | 'course'> {
  const labs = all.map((lab) => ({
    ...lab,
    scenarios: lab.scenarios.filter((one) => !one.isDropped),
  }));
  const played = labs.map(({ id, scenarios }) => ({
    id,
    scenarios: scenarios.map((one) => one.id),
  }));
  if (labs.every(({ scoring }) => scoring === undefined)) return { labs: played };
  const scores = labs.map(({ title, scoring, scenarios }) => [
    title,
    scoring,
    scenarios.map(({ points }) => points),
  ]);
  const course = createHash('sha256').update(JSON.stringify(scores)).digest('hex');
  return { labs: played, course };
}

/** A slow hash, because a fast one would make the salt easier to guess. */
export function saltHash(salt: string): string {
  return scryptSync(salt, 'raft-lab-kit', 32).toString('hex');
}

export function manifestText(manifest: Manifest): string {
  return `${JSON.stringify(manifest, null, 2)}\n`;
}

/** The hash of the other kit whose grades a regrade may have reused; `null` if one kit gave all grades. */
export function otherKitOf({ kitHash, regrade }: Manifest): string | null {
  return regrade === null || regrade.kitHash === kitHash ? null : regrade.kitHash;
}

/**
 * Returns the field `regrade` for a grading that reuses the grades in `from`. If `from` has itself reused grades of
 * another kit, the field names that kit, because those grades may be reused once more.
 */
export function regradeOf(from: Manifest, only: Only): Manifest['regrade'] {
  return { only, kitHash: otherKitOf(from) ?? from.kitHash };
}

const COURSE = 'titles, weights or cap of the course file';

/** Returns a text for each setting that differs and can change a grade, such as `number of seeds (1 → 2)`. */
export function differences(one: Manifest, other: Manifest): readonly string[] {
  const after = settingsOf(other);
  return [...settingsOf(one)].flatMap(([name, value]) => {
    const now = after.get(name);
    if (JSON.stringify(value) === JSON.stringify(now)) return [];
    // This hash also covers the kit's own points, so it can differ for an unchanged file.
    if (name === COURSE && one.kitHash !== other.kitHash)
      return ['points of the scenarios, which depend on the kit as well as on the course file'];
    return typeof value === 'object' ? [name] : [`${name} (${value} → ${now})`];
  });
}

/**
 * Returns the settings by their names in messages. A hash or a long value is wrapped in an array, which tells
 * `differences` to compare it without printing it.
 */
function settingsOf(manifest: Manifest): ReadonlyMap<string, unknown> {
  const { kit, kitHash, firstSeed, seeds, labs, shard, regrade } = manifest;
  return new Map<string, unknown>([
    ['version of the kit', kit],
    ['code of the kit', [kitHash]],
    ['first seed', firstSeed ?? 'chosen by a salt'],
    ['number of seeds', seeds ?? 'chosen by each scenario'],
    ['salt', [manifest.saltHash]],
    ['attempt that counts', manifest.attempt ?? 'last'],
    ['labs or scenarios', labs],
    [COURSE, [manifest.course]],
    ['private scenarios', [manifest.privateHash]],
    ['shard', shard?.index ?? 'none'],
    ['number of shards', shard?.of ?? 'none'],
    ['names of the submissions', [shard?.class]],
    ['reused grades', [regrade]],
  ]);
}
