/**
 * Rewrites the places in a report as paths from the working folder, so that a click in an editor's terminal opens them:
 * `election.ts:83` becomes `skeleton/election.ts:83`. Results, pictures and the lab page keep the short form.
 *
 * In all functions, `folder` is the folder of the student's code.
 */
import { existsSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import type { LabResults } from '../../practice/round/results.ts';
import { type FailureDetails, isUnloaded } from '../../run/report/failure-text.ts';

/** A string in double quotes, in which a backslash escapes a character. Its closing quote can be missing. */
const STRING = /"(?:\\.|[^"\\])*"?/;
/** Code in backticks. The closing one can be missing. */
const CODE = /`[^`]*`?/;
/** Captures words that end in a file name before a line number: `in log.ts` from `in log.ts:83`. */
const WORDS_BEFORE_LINE = /([^"`:(]+\.\w+)(?=:\d)/;
/** Matches any of the three. Strings and code are matched only so that places in them are skipped. */
const QUOTE_OR_PLACE = new RegExp(
  `${STRING.source}|${CODE.source}|${WORDS_BEFORE_LINE.source}`,
  'g',
);

/** Matches the first line of a crash up to its first `: `, or all of that line if it has none. */
const BEFORE_CRASH_MESSAGE = /^.*?(?=: |$)/m;
/** Matches each line that is not indented, up to its first `: `. That is `log.ts:3:7` in `log.ts:3:7: Oops`. */
const BEFORE_COMPILER_MESSAGE = /^\S.*?(?=: )/gm;

/** The failure with paths in its verdict, its sentences about the code, and the headings of its listing. */
export function withPaths(failure: FailureDetails, folder: string): FailureDetails {
  const { run, code = [], focus, listing, earlier } = failure;
  const inSentence = (text: string): string => pathsIn(text, folder);
  // A crash reads `<place>: <message>`. The message is the student's own text, so only the part before it is rewritten.
  const inCrash = (text: string): string => text.replace(BEFORE_CRASH_MESSAGE, inSentence);
  const inRun = run.verdict === 'crashed' ? inCrash : inSentence;
  return {
    ...failure,
    run: { ...run, text: isUnloaded(run) ? errorWithPaths(run.text, folder) : inRun(run.text) },
    code: code.map(inSentence),
    focus: focus && { ...focus, place: inSentence(focus.place) },
    earlier: earlier?.map((violation) => ({ ...violation, code: violation.code.map(inSentence) })),
    listing: listing && {
      ...listing,
      functions: listing.functions.map((one) => ({ ...one, file: pathOf(one.file, folder) })),
    },
  };
}

export function resultsWithPaths(results: LabResults): LabResults {
  const { folder, problem, typeErrors, next } = results;
  return {
    ...results,
    problem: problem && errorWithPaths(problem, folder),
    typeErrors: typeErrors.map((error) => errorWithPaths(error, folder)),
    next: next && { ...next, failure: next.failure && withPaths(next.failure, folder) },
  };
}

/** Rewrites the place at the start of each line of a compiler's errors. Indented lines quote code, and are skipped. */
export function errorWithPaths(text: string, folder: string): string {
  return text.replace(BEFORE_COMPILER_MESSAGE, (start) => pathsIn(start, folder));
}

/** Rewrites each place in a text that names a file of the folder. */
function pathsIn(text: string, folder: string): string {
  return text.replace(QUOTE_OR_PLACE, (part, words: string | undefined) => {
    // A file name can contain spaces, so it is unclear where it begins. For `in my log.ts`, we try `in my log.ts`, `my
    // log.ts` and `log.ts`, and take the first that exists.
    const endings = words?.split(' ').map((_, at, all) => all.slice(at).join(' ')) ?? [];
    const file = endings.find((ending) => existsSync(join(folder, ending)));
    return file === undefined ? part : part.slice(0, -file.length) + pathOf(file, folder);
  });
}

/**
 * Returns a file's path from the working folder. For a file outside the working folder, the path begins with `folder`
 * as the user typed it. A file that does not exist keeps its bare name.
 */
function pathOf(file: string, folder: string): string {
  const path = join(folder, file);
  if (!existsSync(path)) return file;
  const fromHere = relative('.', path);
  const isOutside = fromHere.startsWith('..');
  return (isOutside ? path : fromHere).replaceAll(sep, '/');
}
