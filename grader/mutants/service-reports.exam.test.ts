/** Where the reports of lab 3 point, for the wrong services and for omissions in the step-by-step solution. */
import { expect, it } from 'vitest';
import { describeService } from '../grade/worker/describe-service.ts';
import { describeSlow, LONG_MS } from '../testing/exam.test-helper.ts';
import { aimOf } from './census.test-helper.ts';
import {
  firstFailureOf,
  mutantMistakes,
  omissionMistakes,
  type ServiceMistake,
} from './service-census.test-helper.ts';

/** A count, and a line for each mistake whose report does not name the changed function in a sentence. */
async function censusOf(name: string, mistakes: readonly ServiceMistake[]): Promise<string> {
  const misses: string[] = [];
  let reports = 0;
  for (const mistake of mistakes) {
    const choice = await firstFailureOf(mistake);
    if (choice === null) continue;
    reports++;
    const { result, code } = describeService(choice, { traceUpTo: 0, alive() {} });
    const { kind } = aimOf([result.text, ...code].join('\n'), mistake.changed);
    expect.soft(code.join(), mistake.id).not.toMatch(/service.(map|effects)\.ts/);
    if (kind !== 'sentence') misses.push(`${kind}: ${mistake.id}\n`);
  }
  const hits = `${reports - misses.length} of their reports name the changed function`;
  return `${name}: ${reports} of ${mistakes.length} fail, and ${hits}.\n${misses.join('')}`;
}

describeSlow('the census of lab 3', () => {
  it.each(['3A', '3B', '3C', '3D'])(
    'misses only the known cases of %s',
    { timeout: LONG_MS },
    async (lab) => {
      const omissions = (await omissionMistakes()).filter(({ step }) => step.startsWith(lab));
      const parts = [
        await censusOf('Wrong services', mutantMistakes(lab)),
        await censusOf('Omissions', omissions),
      ];
      await expect(parts.join('\n')).toMatchFileSnapshot(`reports/missed-${lab}.txt`);
    },
  );
});
