import { join } from 'node:path';
import { expect, it } from 'vitest';
import { ROOT } from '../../sandbox/root.ts';
import { adviceToInit } from './own-work.ts';

it("only a learner who begins in the clone's skeleton is sent to init", async () => {
  expect(await adviceToInit(join(ROOT, 'skeleton'))).toContain('npx raft-lab init ../my-labs');
  expect(await adviceToInit(join(ROOT, 'reference'))).toBeNull();
});
