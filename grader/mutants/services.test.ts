import { describe, expect, it } from 'vitest';
import { codeOf } from './mutation-test.ts';
import { testedServices } from './services.ts';
import { testedRafts } from './tested-rafts.ts';

describe('the wrong and right services', () => {
  it('have ids that no other service and no Raft has', () => {
    const ids = [...testedRafts, ...testedServices].map(({ id }) => id);
    expect(ids.filter((id, at) => ids.indexOf(id) !== at)).toEqual([]);
  });

  it.each(testedServices)('$id compiles', async (one) => {
    await codeOf(one);
  });
});
