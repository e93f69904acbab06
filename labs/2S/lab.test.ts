import { suite } from '../suite.test-helper.ts';
import { lab } from './lab.ts';

suite(lab);
