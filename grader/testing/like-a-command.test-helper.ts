/** Gives a test the settings of a command, see `grader/cli/from-sources.mjs`. They make the programs that it builds and starts faster. */
import { setSourceMapsSupport } from 'node:module';

// Vitest turns source maps on. Stripped types need none, and they would double the size of each built program.
setSourceMapsSupport(false);
process.env['GOGC'] ??= '400';
