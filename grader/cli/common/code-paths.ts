/**
 * Makes the places in a report start in the working folder, so that a click in an editor's terminal opens them:
 * `election.ts:83` becomes `skeleton/election.ts:83`. Results, pictures and the lab page keep the short form.
 */
import { existsSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import type { LabResults } from '../../practice/round/results.ts';
import { type FailureDetails, isUnloaded } from '../../run/report/failure-text.ts';

/** A quoted value or piece of code, which stays as it is; or words that end in a file's name before a line number. */
const QUOTE_OR_PLACE = /"(?:\\.|[^"\\])*"?|`[^`]*`?|([^"`:(]+\.\w+)(?=:\d)/g;

/** The failure with paths in its verdict, its sentences about the code, and the headings of its listing. */
export function withPaths(failure: FailureDetails, folder: string): FailureDetails {
  const { run, code = [], focus, listing } = failure;
  const inSentence = (text: string): string => pathsIn(text, folder);
  // The message of a crash is the student's own text. It follows the place and a colon.
  const inCrash = (text: string): string => text.replace(/^.*?(?=: |$)/m, inSentence);
  const inRun = run.verdict === 'crashed' ? inCrash : inSentence;
  return {
    ...failure,
    run: { ...run, text: isUnloaded(run) ? errorWithPaths(run.text, folder) : inRun(run.text) },
    code: code.map(inSentence),
    focus: focus && { ...focus, place: inSentence(focus.place) },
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

/** For a compiler's errors, whose lines begin with their places. An indented line quotes code. */
export function errorWithPaths(text: string, folder: string): string {
  return text.replace(/^\S.*?(?=: )/gm, (start) => pathsIn(start, folder));
}

function pathsIn(text: string, folder: string): string {
  return text.replace(QUOTE_OR_PLACE, (part, words: string | undefined) => {
    // A file's name can have spaces, so the longest ending that is a file counts.
    const endings = words?.split(' ').map((_, at, all) => all.slice(at).join(' ')) ?? [];
    const file = endings.find((one) => existsSync(join(folder, one)));
    return file === undefined ? part : part.slice(0, -file.length) + pathOf(file, folder);
  });
}

/** A folder outside the working folder keeps the user's spelling. */
function pathOf(file: string, folder: string): string {
  const path = join(folder, file);
  const near = relative('', path);
  return existsSync(path) ? (near.startsWith('..') ? path : near).replaceAll(sep, '/') : file;
}
