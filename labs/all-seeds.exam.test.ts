/** The reference in every run of a grading. `npm test` plays one seed of each scenario, and judges lab 2S whole. */
import { moduleOf } from '../grader/run/lab.ts';
import { shard } from '../grader/testing/exam.test-helper.ts';
import { allLabs } from './optional.ts';
import { suite } from './suite.test-helper.ts';

const labs = allLabs.filter((one) => moduleOf(one) === null);
// On every commit, the demo grades labs 2A to 2E, and variants play the searches of labs 2F to 2H.
const sample = labs.filter(({ id }) => id === '3D');

for (const lab of shard(labs, sample)) suite(lab, false);
