/** `raft-lab kit gradescope`: makes an autograder whose score is the final grade. */
import { dirname } from 'node:path';
import { type CommandUnknownOpts, InvalidArgumentError, Option } from '@commander-js/extra-typings';
import { plainly } from '../../base/text/visible.ts';
import {
  deductsByItself,
  type ScoreRules,
  scoreRulesOf,
} from '../../class/autograder/score-rules.ts';
import {
  type Course,
  SKELETON_LANGUAGES,
  type SkeletonLanguage,
} from '../../grade/course/course.ts';
import type { AutograderOptions } from '../../publish/handout/autograder.ts';
import { UsageError } from '../command-line.ts';
import {
  courseOption,
  labOption,
  publicSeedOption,
  saltOption,
  seedsOption,
  upTo,
} from '../common/options.ts';
import { counted, print } from '../common/terminal.ts';

export function addGradescope(group: CommandUnknownOpts): void {
  group
    .command('gradescope')
    .description('Make an autograder for Gradescope.')
    .requiredOption('--out <file>', 'zip file to write')
    .addOption(courseOption())
    .addOption(labOption())
    .option('--points <number>', "score for a correct Raft (default: the labs' points)", readPoints)
    .addOption(seedsOption())
    .addOption(publicSeedOption())
    .addOption(saltOption("secret word that selects the seeds (default: derived from the term's)"))
    .addOption(
      new Option(
        '--language <names...>',
        'go: install Go, even if the course file does not name it',
      ).choices(SKELETON_LANGUAGES),
    )
    .option('--minutes <count>', 'time limit on the platform', upTo(40), 10)
    .option('--leaderboard', "show everybody's points to everybody")
    .addHelpText(
      'after',
      '\nExample:\n  npx raft-lab kit gradescope --out autograder.zip --lab 2A --points 20',
    )
    .action(writeAutograder);
}

function readPoints(text: string): number {
  if (/^\d{1,6}(\.\d\d?)?$/.test(text) && Number(text) > 0) return Number(text);
  throw new InvalidArgumentError('It must be a number above 0, such as 20 or 12.5.');
}

interface GradescopeFlags
  extends Pick<AutograderOptions, 'points' | 'seed' | 'salt' | 'seeds' | 'minutes'> {
  readonly out: string;
  readonly course?: string;
  readonly lab?: readonly string[];
  readonly language?: readonly SkeletonLanguage[];
  readonly leaderboard?: boolean;
}

async function writeAutograder(flags: GradescopeFlags): Promise<void> {
  const { out, lab = [], leaderboard = false, course: courseFlag, language, ...options } = flags;
  const { refuseWorkInSkeleton } = await import('../common/own-work.ts');
  await refuseWorkInSkeleton();
  const { autograderZip } = await import('../../publish/handout/autograder.ts');
  const { OutputFile } = await import('../../output/file.ts');
  const { selectLabs } = await import('../common/selection.ts');
  const { labsOnOffer, openCourse } = await import('../common/course.ts');
  const course = await openCourse(courseFlag);
  const selected = selectLabs({ lab, from: labsOnOffer(course, { lab }) });
  const labs = lab.length === 0 ? [] : selected.map(({ id }) => id);
  const rules = scoreRulesOf(course?.course, labs, options.points);
  await refuseSeveralDueDates(rules);
  const zip = new OutputFile(out, { inputs: [course?.course.file, course?.course.corrections] });
  const { autograderSalt, termSalt } = await import('../../class/salt.ts');
  const hasSeeds = options.seed !== undefined || options.salt !== undefined;
  const term = dirname(course?.course.file ?? out);
  const seeds = hasSeeds ? options : { ...options, salt: autograderSalt(await termSalt(term)) };
  zip.write(await autograderZip({ labs, course, languages: language, leaderboard, ...seeds }));
  print([
    `The autograder is ${out}. Upload it in Gradescope under "Configure Autograder".`,
    `In the assignment's settings, choose at least 1 CPU and 1.5 GB, and a timeout of at least ${counted(options.minutes, 'minute')}.`,
    ...[...pointLines(rules, course?.course), ...lateLines(rules)].map(plainly),
  ]);
  const secrets = [
    options.seed === undefined && 'a salt',
    course?.course.labs.some(({ privateFiles }) => privateFiles.length > 0) &&
      'your private scenarios',
    Object.keys(rules.late?.extensions ?? {}).length > 0 && 'your extensions',
  ].filter(Boolean);
  if (secrets.length > 0)
    print([`Keep it from students, because it has ${secrets.join(' and ')}.`]);
}

/** A submission has one time, so it would be late for one lab while the student still works on another. */
async function refuseSeveralDueDates({ labs, late }: ScoreRules): Promise<void> {
  if (!deductsByItself(late)) return;
  const { readDue } = await import('../../class/times.ts');
  const byDate = Map.groupBy(
    labs.filter(({ due }) => due !== null),
    ({ due }) => readDue(due ?? ''),
  );
  if (byDate.size < 2) return;
  throw new UsageError(
    [
      'These labs have different due dates, and the autograder deducts for late days. Make one for each date, with one of:',
      ...[...byDate.values()].map((same) => `  --lab ${same.map(({ id }) => id).join(' ')}`),
    ].join('\n'),
  );
}

/** Names the points of the labs' column, if the autograder may give others. */
function pointLines({ points, labs }: ScoreRules, course: Course | undefined): readonly string[] {
  if (points !== null) return [`A correct Raft gets ${counted(points, 'point')}.`];
  const required = labs.filter(({ isExtraCredit }) => !isExtraCredit).map(({ id }) => id);
  const column = course?.columns.find(
    (one) => `${one.labs.toSorted()}` === `${required.toSorted()}`,
  );
  if (!column?.points) return [];
  return [
    `The score is in the labs' points. For the ${column.points} of the column "${column.column}", add --points ${column.points}.`,
  ];
}

function lateLines({ late }: ScoreRules): readonly string[] {
  if (late === null) return [];
  if (late.by === 'platform')
    return ['It deducts nothing for late days, and neither does Gradescope. Your gradebook must.'];
  if (!deductsByItself(late)) {
    return [
      'It deducts nothing for late days, because one submission cannot decide a budget. Compute the final grades with class grade and class gradebook.',
    ];
  }
  const deducts =
    'It deducts for late days. So no gradebook that takes its scores may deduct again.';
  const unsure = Object.keys(late.extensions ?? {}).filter((name) => !name.includes('@'));
  if (unsure.length === 0) return [deducts];
  return [
    deducts,
    `Gradescope knows no logins. These extensions count only if they have a student's name, number, or email address up to its @: ${unsure.join(', ')}.`,
  ];
}
