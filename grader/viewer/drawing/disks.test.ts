import { expect, it } from 'vitest';
import { lastIndex } from '../../trace/log.ts';
import { failedIn } from '../pictures.test-helper.ts';
import { disksAt } from './disks.ts';
import { pictureOf } from './picture.ts';

it.each([
  ['acknowledges-before-it-persists', '2C.17', ['disk when it sends: 0, 0', 'disk after: 4, 1']],
  ['last-entry-not-restored', '2C.36', ['disk: 1, 1']],
  ['vote-not-persisted', '2C.16', ['disk before: 5, 0', 'disk after: 9, 0']],
])('the term and the last index on the disk of %s', async (mutant, scenario, expected) => {
  const { lanes, moments } = pictureOf((await failedIn(mutant, scenario)).recording);
  const last = moments.at(-1) ?? expect.fail('the run must have events');
  const disks = lanes.flatMap((lane) => (lane.server === last.server ? disksAt(lane, last) : []));
  expect(
    disks.map(({ label, disk }) => `${label}: ${disk.currentTerm}, ${lastIndex(disk)}`),
  ).toEqual(expected);
});
