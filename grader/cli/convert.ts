/** `raft-lab convert`: results in the format of a course platform. */
import { writeFile } from 'node:fs/promises';
import type { CommandUnknownOpts } from '@commander-js/extra-typings';
import { audienceOption, courseOption, formatOption, safetyCapOption } from './common/options.ts';

/**
 * Adds the command `convert`, which rewrites stored results in the format of a course platform.
 *
 * @param findsCourse - Whether to look for a course file if `--course` names none. An autograder must not, because its
 *   current folder belongs to the student.
 */
export function addConvert(program: CommandUnknownOpts, { findsCourse = true } = {}): void {
  program
    .command('convert')
    .description('Convert results for a course platform.')
    .argument('<results...>', 'files from grade --json, or result.json files of a class')
    .addOption(formatOption('format of the new file').makeOptionMandatory())
    .option('--out <file>', 'write to this file instead of the terminal')
    .option('--folder <folder>', 'submission folder in SARIF and in replay commands')
    .addOption(audienceOption())
    .addOption(courseOption())
    .addOption(safetyCapOption())
    .addHelpText(
      'after',
      `
Examples:
  npx raft-lab convert grade.json --to gradescope --out results.json
  npx raft-lab convert results/submissions/*/result.json --to canvas --out canvas.csv

docs/look-up/grading-formats.md describes the formats.`,
    )
    .action(async (files, { out, course: courseFlag, safetyCap = null, ...conversion }) => {
      const { checkOutput, readResultsFile } = await import('./common/files.ts');
      const { convert, sourceOf } = await import('./common/formats.ts');
      const { cappedAt } = await import('../run/points.ts');
      const { redactFor } = await import('../class/formats/redact.ts');
      if (out !== undefined) checkOutput(out);
      const { openCourse } = await import('./common/course.ts');
      const { weighLabs } = await import('../grade/course/apply.ts');
      const usesCourse = findsCourse || courseFlag !== undefined;
      const course = usesCourse ? await openCourse(courseFlag, weighLabs) : null;
      const all = await Promise.all(
        files.map(async (file) => {
          const stored = await readResultsFile(file);
          return course?.rescore(stored, file) ?? stored;
        }),
      );
      const visible = all.map((results) =>
        redactFor(conversion.audience, cappedAt(safetyCap, results)),
      );
      // The failure reports and the folder of the graded code add details to the document of a single submission.
      const source = sourceOf(files[0] ?? '', all[0]?.submission ?? '');
      const { readReports } = await import('./common/reports-file.ts');
      const reports = files.length === 1 ? files.flatMap(readReports) : [];
      const document = convert(visible, { source, reports, ...conversion });
      if (out === undefined) process.stdout.write(document);
      else await writeFile(out, document);
    });
}
