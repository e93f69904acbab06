import { expect, it } from 'vitest';
import { shard } from '../testing/exam.test-helper.ts';
import { writes } from './correct/slow-disk.ts';
import { labsOf } from './labs.ts';
import { mutationTest } from './mutation-test.ts';
import { STORE_AFTER_SENDING } from './rafts.test-helper.ts';
import { variants } from './variants.ts';

/**
 * The variants of lab 2E that are edits of the reference, and so have its layer for a slow disk. The layer needs a leader
 * that begins its write at once. One that stores later stalls under it, or overwrites its `ownMatchIndex`.
 */
const layered = variants.filter(
  (one) =>
    one.folder === undefined &&
    !STORE_AFTER_SENDING.includes(one.id) &&
    labsOf(one).some(({ id }) => id === '2E'),
);
/** The layer takes back the vote of a server that is alone, so it must know where the votes are. */
const ownField = writes('votesGranted: [] }', 'votesGranted: [], voters: [] }');
const OWN_FIELD = 'votes-in-another-field';

it.each(shard(layered, []))('lab 2H does not blame $id under the layer', async (variant) => {
  const edits = [...variant.edits, ...(variant.id === OWN_FIELD ? [ownField] : [])];
  const rafts = [{ ...variant, edits, hasSlowDisk: true as const }];
  const [result] = await mutationTest({ rafts, labs: ['2H'], bases: [1], seeds: 2 });
  expect(result?.gradings.flatMap(({ failures }) => failures)).toEqual([]);
});

const storingLate = variants.filter(({ id }) => STORE_AFTER_SENDING.includes(id));

it.each(shard(storingLate, []))('lab 2H blames $id under the layer', async (variant) => {
  const rafts = [{ ...variant, hasSlowDisk: true as const }];
  const [result] = await mutationTest({
    rafts,
    labs: ['2H'],
    only: ['2H.6'],
    bases: [1],
    seeds: 2,
  });
  expect(result?.gradings.flatMap(({ failures }) => failures)).toMatchObject([
    { scenario: '2H.6' },
  ]);
});
