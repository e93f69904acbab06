/**
 * `raft-lab spec agreement`: reruns TLC to verify the stored verdicts against which the kit's own checker is tested.
 */
import { writeFile } from 'node:fs/promises';
import { isDeepStrictEqual } from 'node:util';
import type { CommandUnknownOpts } from '@commander-js/extra-typings';
import { inKit } from './places.ts';
import { paint, print } from './terminal.ts';

export function addAgreement(program: CommandUnknownOpts): void {
  program
    .command('agreement')
    .description(
      'Rerun TLC, and compare its results with those in grader/tla/tlc/agreement.json. Needs Java.',
    )
    .option('--write', "write TLC's results to the file")
    .addHelpText('after', '\nExample:\n  npx raft-lab spec agreement --write')
    .action(async ({ write }) => {
      const { agreementCases, FILE, readAgreement, tlcVerdict } = await import(
        '../tla/tlc/agreement.ts'
      );
      const { tlcJar } = await import('./tlc-check.ts');
      const jar = await tlcJar();
      const known = await readAgreement();
      let found = { ...known, verdicts: [] as typeof known.verdicts };
      for (const one of await agreementCases()) {
        const { tlc, verdict } = await tlcVerdict(one, { jar, out: inKit('out/agreement') });
        found = { tlc, verdicts: [...found.verdicts, verdict] };
        const expected = known.verdicts.find(({ name }) => name === verdict.name);
        const same = isDeepStrictEqual(verdict, expected);
        print([`${same ? paint('green', 'pass') : paint('red', 'FAIL')}  ${verdict.name}`]);
        if (same) continue;
        print([`      TLC says     ${JSON.stringify(verdict)}`]);
        print([`      the file has ${JSON.stringify(expected)}`]);
      }
      if (write) {
        await writeFile(FILE, `${JSON.stringify(found, null, 2)}\n`);
        print([`Wrote ${FILE}.`]);
      } else process.exitCode = isDeepStrictEqual(found, known) ? 0 : 1;
    });
}
