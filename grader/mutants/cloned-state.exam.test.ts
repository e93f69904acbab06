import { expect, it } from 'vitest';
import { labs } from '../../labs/index.ts';
import { raft } from '../../reference/raft.ts';
import { play } from '../run/play.ts';
import { subjectOf } from '../run/scenarios.test-helper.ts';
import { shard } from '../testing/exam.test-helper.ts';

/** The reference, but each handler returns a deep copy of its result. */
const cloning = new Proxy(raft, {
  get(handlers, name) {
    const handler: unknown = Reflect.get(handlers, name);
    if (typeof handler !== 'function') return handler;
    return (...given: unknown[]): unknown => JSON.parse(JSON.stringify(handler(...given)));
  },
});

const runs = labs
  .filter(({ id }) => id === '2D')
  .flatMap(({ scenarios, properties }) =>
    scenarios.map((scenario) => ({ scenario, properties, seed: 1 })),
  );

it.each(shard(runs))('$scenario.id does not depend on the identity of objects', (run) => {
  expect(play({ ...run, subject: subjectOf(cloning) })).toEqual(
    play({ ...run, subject: subjectOf(raft) }),
  );
});
