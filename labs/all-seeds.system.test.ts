/** The reference in every run of a grading. `npm test` plays one seed of each scenario, and judges lab 2S whole. */
import { isServiceLab, moduleOf } from '../grader/run/lab.ts';
import { allLabs } from './optional.ts';
import { serviceSuite, suite } from './suite.test-helper.ts';

for (const lab of allLabs.filter((one) => moduleOf(one) === null))
  (isServiceLab(lab) ? serviceSuite : suite)(lab, false);
