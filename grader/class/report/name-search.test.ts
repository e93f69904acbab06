import { expect, it } from 'vitest';
import { matchesName } from './name-search.ts';

it.each([
  ['Anna Müller', 'muller'],
  ['Anna Müller', 'Mueller, A'],
  ['Anna Mu\u0308ller', 'MÜLLER'],
  ['María José', 'maria'],
  ['Łukasz Strauß', 'lukasz strauss'],
  ['Søren O’Neil', "soren o'neil"],
  ['İpek Yılmaz', 'ipek yilmaz'],
  ['Nguyễn Đức', 'duc nguyen'],
  ['王伟', '伟'],
  ['Ada', ' '],
])('%s is found by "%s"', (name, query) => {
  expect(matchesName(name, query)).toBe(true);
});

it('a name must have every word', () => {
  expect(matchesName('Anna Müller', 'anna miller')).toBe(false);
});
