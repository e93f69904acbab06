import { isServiceLab } from '../grader/run/lab.ts';
import { allLabs } from './optional.ts';
import { isSearch, serviceSuite, suite } from './suite.test-helper.ts';

for (const lab of allLabs) {
  const searches = lab.scenarios.filter(isSearch);
  if (searches.length > 0) (isServiceLab(lab) ? serviceSuite : suite)(lab, searches);
}
