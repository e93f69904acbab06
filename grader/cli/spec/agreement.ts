/**
 * `raft-lab spec agreement`: reruns TLC to verify the stored verdicts against which the kit's own checker is tested.
 */

import { isDeepStrictEqual } from 'node:util';
import type { CommandUnknownOpts } from '@commander-js/extra-typings';
import { writeKitFile } from '../../output/file.ts';
import { UsageError } from '../command-line.ts';
import { paint, print } from '../common/terminal.ts';
import { inKit } from '../places.ts';

export function addAgreement(program: CommandUnknownOpts): void {
  program
    .command('agreement')
    .description(
      'Rerun TLC, and compare its results with those in grader/formal/tla/tlc/agreement.json. Needs Java.',
    )
    .argument('[names...]', 'only these cases of the file')
    .option('--write', "write TLC's results to the file")
    .addHelpText('after', '\nExample:\n  npx raft-lab spec agreement --write')
    .action(async (names, { write }) => {
      const { agreementCases, FILE, readAgreement, tlcVerdict } = await import(
        '../../formal/tla/tlc/agreement.ts'
      );
      const { tlcJar } = await import('./tlc/tlc-run.ts');
      const cases = await agreementCases();
      const unknown = names.find((name) => cases.every(({ job }) => job.name !== name));
      if (unknown !== undefined) throw new UsageError(`There is no case ${unknown} in ${FILE}.`);
      const jar = await tlcJar();
      const known = await readAgreement();
      let found = { ...known, verdicts: [] as typeof known.verdicts };
      for (const testCase of cases) {
        const expected = known.verdicts.find(({ name }) => name === testCase.job.name);
        // A case that is not selected keeps its stored verdict.
        if (names.length > 0 && !names.includes(testCase.job.name)) {
          found = { ...found, verdicts: found.verdicts.concat(expected ?? []) };
          continue;
        }
        const { tlc, verdict } = await tlcVerdict(testCase, { jar, out: inKit('out/agreement') });
        found = { tlc, verdicts: [...found.verdicts, verdict] };
        const same = isDeepStrictEqual(verdict, expected);
        print([`${same ? paint('green', 'pass') : paint('red', 'FAIL')}  ${verdict.name}`]);
        if (same) continue;
        print([`      TLC says     ${JSON.stringify(verdict)}`]);
        print([`      the file has ${JSON.stringify(expected)}`]);
      }
      if (write) {
        if (names.length > 0 && found.tlc !== known.tlc) {
          throw new UsageError(`${FILE} is from ${known.tlc}, not ${found.tlc}. Name no cases.`);
        }
        writeKitFile(FILE, `${JSON.stringify(found, null, 2)}\n`);
        print([`Wrote ${FILE}.`]);
      } else process.exitCode = isDeepStrictEqual(found, known) ? 0 : 1;
    });
}
