/** Stryker's instrumenter, which generates mutants. Node.js finds the package only from this folder. */
import { Instrumenter } from '@stryker-mutator/instrumenter';
import type { StrykerInstrument } from '../../grader/mutants/generated/mutations.ts';

const never = (): boolean => false;

/** A logger that prints nothing. */
const silence: ConstructorParameters<typeof Instrumenter>[0] = {
  isTraceEnabled: never,
  isDebugEnabled: never,
  isInfoEnabled: never,
  isWarnEnabled: never,
  isErrorEnabled: never,
  isFatalEnabled: never,
  trace: never,
  debug: never,
  info: never,
  warn: never,
  error: never,
  fatal: never,
};

export const instrument: StrykerInstrument = async ({ file, text, excluded, shouldIgnore }) => {
  const { mutants } = await new Instrumenter(silence).instrument(
    [{ name: file, content: text, mutate: true }],
    {
      plugins: null,
      legacyDecorators: false,
      excludedMutations: [...excluded],
      ignorers: [{ shouldIgnore }],
    },
  );
  return mutants;
};
