import { expect, it } from 'vitest';
import { selectByName, selectLabs } from './selection.ts';

it('2a.3 selects 2A.3', () => {
  for (const labs of [selectLabs({ scenario: ['2a.3'] }), selectByName('2a', '2a.3')]) {
    expect(labs.flatMap(({ scenarios }) => scenarios.map(({ id }) => id))).toEqual(['2A.3']);
  }
});
