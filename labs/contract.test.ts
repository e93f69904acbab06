import { expect, it } from 'vitest';
import { hasFeature, raftLabs } from '../grader/run/lab.ts';
import { clusterOf } from '../grader/run/search/walk-profile.ts';
import { Stream } from '../grader/sim/random.ts';
import { allLabs } from './optional.ts';

it.each(raftLabs(allLabs).filter((lab) => !hasFeature(lab, 'membership')))(
  'no scenario, schedule or search of lab $id starts a server outside its env.servers',
  ({ scenarios, features = [] }) => {
    for (const { id, setup, seeds, search } of scenarios) {
      for (let seed = 1; seed <= Math.max(40, seeds); seed += 1) {
        const random = new Stream(`${seed}`, id);
        const clusters = [setup(random, seed), ...(search ? [clusterOf(features, random)] : [])];
        const outside = clusters.flatMap(({ servers, initial = servers }) =>
          servers.filter((server) => !initial.includes(server)),
        );
        expect(outside, `${id}, seed ${seed}`).toEqual([]);
      }
    }
  },
);
