import { serviceSuite } from '../suite.test-helper.ts';
import { lab } from './lab.ts';

serviceSuite(lab);
