import { describe, expect, it } from 'vitest';
import { shard } from '../../../testing/exam.test-helper.ts';
import { agreementCases, embeddedVerdict, readAgreement } from './agreement.ts';

const { tlc, verdicts } = await readAgreement();
const cases = await agreementCases();

describe(`the kit's own checker agrees with ${tlc}`, () => {
  it.each(shard(cases))('$job.name', async (one) => {
    const expected = verdicts.find(({ name }) => name === one.job.name);
    if (expected === undefined)
      expect.fail('no verdict of TLC: npx raft-lab spec agreement --write');
    expect(await embeddedVerdict(one)).toEqual(expected);
  });
});
