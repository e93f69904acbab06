import { expect, it } from 'vitest';
import { testedServices } from './services.ts';
import { testedRafts } from './tested-rafts.ts';

it('no two services or Rafts have the same id', () => {
  const ids = [...testedRafts, ...testedServices].map(({ id }) => id);
  expect(ids.filter((id, at) => ids.indexOf(id) !== at)).toEqual([]);
});
