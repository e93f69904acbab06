/** `raft-lab convert`: results in the format of a course platform. */
import { writeFile } from 'node:fs/promises';
import type { CommandUnknownOpts } from '@commander-js/extra-typings';
import { audienceOption, formatOption, safetyCapOption } from './common/options.ts';

export function addConvert(program: CommandUnknownOpts): void {
  program
    .command('convert')
    .description('Convert results for a course platform.')
    .argument('<results...>', 'files from grade --json, or result.json files of a class')
    .addOption(formatOption('format of the new file').makeOptionMandatory())
    .option('--out <file>', 'write to this file instead of the terminal')
    .option('--folder <folder>', 'submission folder in SARIF and in replay commands')
    .addOption(audienceOption())
    .addOption(safetyCapOption())
    .addHelpText(
      'after',
      `
Examples:
  npx raft-lab convert grade.json --to gradescope --out results.json
  npx raft-lab convert results/submissions/*/result.json --to canvas --out canvas.csv

docs/grading-formats.md describes the formats.`,
    )
    .action(async (files, { out, safetyCap, ...conversion }) => {
      const { checkOutput, readResultsFile } = await import('./common/files.ts');
      const { convert, sourceOf } = await import('./common/formats.ts');
      const { cappedAt } = await import('../run/points.ts');
      const { redactFor } = await import('../report/formats/redact.ts');
      if (out !== undefined) checkOutput(out);
      const all = await Promise.all(files.map(readResultsFile));
      const visible = all.map((results) =>
        redactFor(conversion.audience, cappedAt(safetyCap, results)),
      );
      const source = sourceOf(files[0] ?? '', all[0]?.submission ?? '');
      const document = convert(visible, { source, ...conversion });
      if (out === undefined) process.stdout.write(document);
      else await writeFile(out, document);
    });
}
