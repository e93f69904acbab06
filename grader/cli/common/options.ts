/** Options that several commands have. */

import { InvalidArgumentError, Option } from '@commander-js/extra-typings';
import { SKELETON_LANGUAGES } from '../../grade/course/course.ts';
import { AUDIENCES } from '../../grade/formats/audience.ts';
import { formatsOfOne } from '../../grade/formats/index.ts';
import { SAFETY_CAP } from '../../run/points.ts';
import type { SeedChoice } from '../../run/seeds.ts';
import { SANDBOX_LEVELS, type SandboxLevel } from '../../sandbox/launch/level.ts';

/** The help text of an argument that names a Raft in any language. */
export const RAFT_PLACE = 'folder with raft.ts, raft.go or raft.wasm, or a .wasm file';

/**
 * Returns a parser for integers from 1 to `max`. The limit catches a typo immediately, rather than an hour later when
 * memory runs out.
 */
export function upTo(max: number): (text: string) => number {
  return (text) => {
    const value = /^[0-9]+$/.test(text) ? Number(text) : 0;
    if (value >= 1 && value <= max) return value;
    throw new InvalidArgumentError(`It must be an integer from 1 to ${max}.`);
  };
}

// Each command needs its own Option objects, because commander stores the help group in the option.

export const courseOption = () =>
  new Option('--course <file>', 'course file (default: course.yaml, if there is one)');

export const languageOption = () =>
  new Option(
    '--language <name>',
    'language of Raft and service (default: that of the course file, or typescript)',
  ).choices(SKELETON_LANGUAGES);

export const labOption = () =>
  new Option('--lab <id...>', 'only these labs, such as 2A 2B').argParser(upperCase);

export const scenarioOption = () =>
  new Option('--scenario <id...>', 'only these scenarios, such as 2A.3').argParser(upperCase);

/** Collects ids in upper case, so that `2a` means 2A in every command. */
function upperCase(id: string, before: readonly string[] = []): string[] {
  return [...before, id.toUpperCase()];
}

export const seedOption = (meaning = 'first seed') => publicSeedOption(meaning).default(1);

/** `--seed` for a command whose seeds are secret by default. */
export const publicSeedOption = (meaning = 'first seed, for public seeds such as students use') =>
  new Option('--seed <number>', meaning).argParser(upTo(1_000_000_000));

export const seedsOption = () =>
  new Option('--seeds <count>', 'seeds per scenario (default: set by the scenario)').argParser(
    upTo(10_000),
  );

/** The salt can also come from the environment, because other users of a machine can see command lines. */
export const saltOption = (about = 'secret word that selects other seeds') =>
  new Option('--salt <word>', about).env('RAFT_LAB_SALT').conflicts('seed');

export const jobsOption = () =>
  new Option('--jobs <count>', 'number of parallel runs (default: one per usable core)').argParser(
    upTo(256),
  );

export const tracesOption = () =>
  new Option('--traces <count>', 'recorded failures per submission')
    .argParser(upTo(1_000))
    .default(5);

export const classSandboxOption = (usual: string) =>
  new Option('--sandbox <level>', `isolation of the submissions (default: ${usual})`).choices(
    SANDBOX_LEVELS,
  );

export const sandboxOption = (level: SandboxLevel) =>
  new Option('--sandbox <level>', 'isolation of the submission, see npx raft-lab doctor')
    .choices(SANDBOX_LEVELS)
    .default(level);

export const readsOption = () =>
  new Option(
    '--reads <from>',
    `run the kit's service instead of yours, with this kind of reads; "majority" needs a clone, and "memory" can return stale values`,
  ).choices(['log', 'majority', 'memory']);

export const formatOption = (about: string) =>
  new Option('--to <format>', about).choices([...formatsOfOne.keys()]);

export const audienceOption = () =>
  new Option(
    '--audience <who>',
    'audience of the file: a student, a student after the due date, or staff',
  )
    .choices(AUDIENCES)
    .default('student' as const);

export const safetyCapOption = () =>
  new Option(
    '--safety-cap <points>',
    `maximum points of 100 for a lab in which a safety rule was broken (default: set by the course, or ${SAFETY_CAP})`,
  ).argParser(upTo(100));

export const statesOption = () =>
  new Option('--states <count>', 'give up after this many states')
    .argParser(upTo(100_000_000))
    .default(1_000_000);

export const otherModelOption = () =>
  new Option(
    '--model <model>',
    'use this model to check the weakenings (default: set by the weakening)',
  );

export interface SeedOptions {
  readonly seed: number;
  readonly seeds?: number | undefined;
  readonly salt?: string | undefined;
}

export function seedChoice({ seed: firstSeed, seeds, salt }: SeedOptions): SeedChoice {
  return {
    firstSeed,
    ...(seeds === undefined ? {} : { seeds }),
    ...(salt === undefined ? {} : { salt }),
  };
}
