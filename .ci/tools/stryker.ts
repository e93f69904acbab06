/** Stryker's instrumenter, which generates mutants. Node.js finds the package only from this folder. */
export { Instrumenter } from '@stryker-mutator/instrumenter';
