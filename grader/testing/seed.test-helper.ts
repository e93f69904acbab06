/** Gives fast-check a seed in every test file. By default it takes one from the clock. */
import fc from 'fast-check';

fc.configureGlobal({ seed: 1 });
