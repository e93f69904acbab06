/** Runs the model checker on an example of the handout of lab 2S, such as `Toy.tla` with its `Toy.cfg`. */

import { shortened } from '../../base/text/shortened.ts';
import { located } from '../../formal/exercises/answers.ts';
import { compileModel } from '../../formal/tla/check/model.ts';
import { search } from '../../formal/tla/check/search.ts';
import { SpecError, ValueError } from '../../formal/tla/error.ts';
import { reportLines } from '../../formal/tla/report.ts';
import type { Module } from '../../formal/tla/syntax/ast.ts';
import { parseConfig } from '../../formal/tla/syntax/config.ts';
import type { Parse } from '../../formal/tla/syntax/parse.ts';
import type { ExampleReport, TlaJobs } from './protocol.ts';

/** The limits of a check. A student can enlarge an example, and that must not fill the memory or the page. */
const EXAMPLE_MAX = { states: 100_000, printedLines: 200, lineLength: 2_000 } as const;

const TOO_DEEP = 'A recursion does not end, or a value is too large.';

/** Checks an example. The report begins with the values that the module has printed. */
export function checkExample(example: TlaJobs['check'][0], parse: Parse): ExampleReport {
  const printed: string[] = [];
  const { log } = console;
  // `Print` writes to the console.
  console.log = (line: string): void => {
    if (printed.length < EXAMPLE_MAX.printedLines) printed.push(line);
  };
  try {
    const { lines, ...result } = runChecker(example, parse);
    return {
      ...result,
      lines: [...printed, ...lines].map((line) => shortened(line, EXAMPLE_MAX.lineLength)),
    };
  } finally {
    console.log = log;
  }
}

function runChecker({ name, files }: TlaJobs['check'][0], parse: Parse): ExampleReport {
  const [module, config] = [`${name}.tla`, `${name}.cfg`];
  try {
    const root = parseExample(files[module] ?? '', module, parse);
    // An example is checked alone, so no other file is found as a module.
    const findModule = (): null => null;
    const model = compileModel(root, parseConfig(files[config] ?? '', config), findModule);
    const report = search(model, { stateLimit: EXAMPLE_MAX.states });
    const [headline = '', ...lines] = reportLines(report);
    // A module without variables only prints values, like a calculator. Its numbers of states would mean nothing.
    const isCalculator = report.variables.length === 0;
    const holds = report.outcome.kind === 'holds' && report.unchecked.length === 0;
    return { holds, headline, lines: isCalculator ? [] : lines };
  } catch (error) {
    // JavaScript throws a `RangeError` if the stack overflows, or an array gets too long.
    if (error instanceof RangeError) return { holds: false, headline: TOO_DEEP, lines: [] };
    if (!(error instanceof SpecError || error instanceof ValueError)) throw error;
    const [headline = '', ...lines] = error.message.split('\n');
    return { holds: false, headline, lines };
  }
}

/** Parses a module. After a syntax error, `located` finds a more precise place for it. */
function parseExample(text: string, file: string, parse: Parse): Module {
  try {
    return parse(text, file);
  } catch (error) {
    throw error instanceof SpecError ? located(error, text, parse) : error;
  }
}
