/** The commented course file that `course init` writes. It changes nothing until it is edited. */
import type { Lab } from '../../run/lab.ts';
import schema from './course.schema.json' with { type: 'json' };

/** The copy of the schema beside the course file, which editors read. */
export const SCHEMA_FILE = 'course.schema.json';

export function schemaText(): string {
  return `${JSON.stringify(schema, null, 2)}\n`;
}

export function exampleCourse(known: readonly Lab[]): string {
  const labs = known.filter(({ isOptional }) => !isOptional);
  const optional = known
    .filter(({ isOptional }) => isOptional)
    .map(
      ({ id, title }) =>
        `  ## An optional lab. It counts only with this line.\n  # ${id}: # ${title}\n`,
    );
  const [first = '', ...others] = labs.map(({ id }) => id);
  const rest = labs.slice(1).map(({ id, title }) => `  ${id}: # ${title}\n`);
  return `# yaml-language-server: $schema=${SCHEMA_FILE}
#
# Your course. raft-lab reads this file when you run it in this folder, or with --course.
# To use a setting, remove the "# " before it. docs/teachers/course-file.md explains each one.
# Keep this file to yourself: "raft-lab kit students" hands out its public part.
version: 5

## The language of the Raft in the students' folder. With [typescript, go], each student chooses.
# language: go

# The labs that count. Remove the line of a lab that you do not teach.
labs:
  ${first}: # ${labs[0]?.title}
    ## The title in reports.
    # title: Project 1

    ## Multiplies the lab's 100 points.
    # weight: 2

    ## The due date, with its time zone.
    # due: 2026-11-30 23:59 Europe/Berlin

    ## Multiplies the points of scenarios. The others shrink, so the lab keeps its points.
    ## With 0, a scenario is still run, and a broken safety rule still caps the lab.
    # weights:
    #   ${first}.3: 2

    ## Scenarios that are not played.
    # drop: [${first}.5]

    ## Your own scenarios. Try them with: npx raft-lab course check
    # private: [private/${first}.ts]
${[...rest, ...optional].join('')}
## The maximum for a lab in which a safety rule was broken, in percent. 100 switches it off.
# safetyCap: 70

## Deductions in "raft-lab class gradebook". Each graded lab needs a due date.
## If your platform deducts itself, add "by: platform", and keep only daysMax and extensions.
# late:
#   percentPerDay: 10
#   daysMax: 5        # later than this earns 0
#   graceMinutes: 15
#   freeDays: 0       # per lab
#   budgetDays: 0     # for all labs together
#   extensions:       # days or a date, by the names in grades.csv
#     student-a: 3
#     student-b: { ${first}: 7 }
#     student-c: { ${first}: 2026-12-04 }

## The columns in your platform's gradebook: heading or id, scale, and the labs in each.
# gradebook:
#   - column: Project 1
#     points: 20
#     labs: [${[first, ...others.slice(0, 1)].join(', ')}]
#     extraCredit: [${others.at(-1)}]

## A grade above the points of its column: cap it, or allow it if your platform takes it.
# aboveMaximum: cap

## Points that you add, subtract or set by hand: a list with the columns student, lab, points and reason.
# corrections: corrections.csv

## Entries in your platform's gradebook that no import changes.
# keep: { student-a: [${first}] }

## Group assignments on Canvas that assign grades to each student individually.
# gradedIndividually: [${first}]

## Your assignments in Moodle have one attempt, or you grant further ones by hand.
# moodleAttempts: manual
`;
}
