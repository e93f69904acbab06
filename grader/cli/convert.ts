/** `raft-lab convert`: results in the format of a course platform. */
import type { CommandUnknownOpts } from '@commander-js/extra-typings';
import { UsageError } from './command-line.ts';
import { audienceOption, courseOption, formatOption, safetyCapOption } from './common/options.ts';

const FOR_GRADEBOOKS =
  'For a gradebook, with late days and corrections: npx raft-lab class gradebook';

/** Adds the command `convert`, which rewrites stored results in the format of a course platform. */
export function addConvert(program: CommandUnknownOpts): void {
  program
    .command('convert')
    .description("Convert one submission's results for a platform.")
    .argument('<results>', 'file from grade --json, or a result.json of a class')
    .allowExcessArguments()
    .addOption(formatOption('format of the new file').makeOptionMandatory())
    .option('--out <file>', 'write to this file instead of the terminal')
    .option('--folder <folder>', 'submission folder in SARIF and in replay commands')
    .addOption(audienceOption())
    .addOption(courseOption())
    .addOption(safetyCapOption())
    .addHelpText(
      'after',
      `
Example:
  npx raft-lab convert grade.json --to gradescope --out results.json

Only a course file that --course names counts, or that of a class's results.
docs/look-up/grading-formats.md describes the formats.
${FOR_GRADEBOOKS}`,
    )
    .action(
      async (file, { out, course: courseFlag, safetyCap = null, ...conversion }, { args }) => {
        if (args.length > 1)
          throw new UsageError(`convert takes the results of one submission. ${FOR_GRADEBOOKS}`);
        const { readResultsFile } = await import('./common/files.ts');
        const { convert, sourceOf } = await import('./common/formats.ts');
        const { cappedAt } = await import('../run/points.ts');
        const { redactFor } = await import('../grade/formats/redact.ts');
        const { optionalOutput } = await import('../output/file.ts');
        const { noteIgnoredCourse, openCourse } = await import('./common/course.ts');
        const { weighLabs } = await import('../grade/course/apply.ts');
        const { readReports, reportsFileOf } = await import('./common/reports-file.ts');
        const { recordedCourseFile, refuseTrusted } = await import(
          './submission/course-of-results.ts'
        );
        const { ignoreInTerm } = await import('../output/term-files.ts');
        const courseFile = courseFlag ?? (await recordedCourseFile(file));
        const course = courseFile === undefined ? null : await openCourse(courseFile, weighLabs);
        const inputs = [file, reportsFileOf(file), course?.course.file, course?.course.corrections];
        const output = optionalOutput(out, { inputs });
        const stored = await readResultsFile(file);
        refuseTrusted(stored, file, courseFlag);
        if (course === null) noteIgnoredCourse();
        const results = cappedAt(safetyCap, course?.rescore(stored, file) ?? stored);
        // The failure reports and the folder of the graded code add details to the document.
        const details = { source: sourceOf(file, results.submission), reports: readReports(file) };
        const document = convert(redactFor(conversion.audience, results), {
          ...details,
          ...conversion,
        });
        if (output !== undefined) ignoreInTerm(output.path);
        if (output === undefined) process.stdout.write(document);
        else output.write(document);
      },
    );
}
