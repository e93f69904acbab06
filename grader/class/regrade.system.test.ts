import { expect, it } from 'vitest';
import { graded, rowsOf } from './regrade.test-helper.ts';
import { classListOf } from './regrade.ts';

it('a regrade with only the new submissions keeps all other grades', async () => {
  const list = ['ada', 'bo', 'cy', 'di', 'eve', 'fay'].map((login) => ({ login }));
  const from = await graded(['ada-final', 'bo+cy', 'di', 'di-2'], { list });
  const earlier = { from, only: 'latest' } as const;
  const after = await graded(['bo', 'di', 'eve'], { list: await classListOf(from), earlier });
  expect(await rowsOf(after)).toEqual({
    'ada-final': 'ada',
    bo: 'bo',
    'bo+cy': 'cy',
    di: 'di',
    eve: 'eve',
    fay: 'nothing handed in',
  });
});
