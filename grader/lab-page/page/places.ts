/** Finds the places in the student's code that a handout, a hint or a report names. */
import type { SourceFiles } from '../lab-site.ts';

export interface EditorPlace {
  readonly path: string;
  /** Starts at 1; `null` means the file as a whole. */
  readonly line: number | null;
}

/** A part of a sentence. */
export interface LinkedPart {
  readonly text: string;
  /** True if the sentence had it between backticks. */
  readonly isCode: boolean;
  readonly place: EditorPlace | null;
}

const IN_BACKTICKS = /`[^`\n]+`/u;
/** A whole path with its extension, such as `skeleton/election.ts`. */
const FILE_PATH = /(?<![\p{L}\p{N}_./-])[\p{L}\p{N}_./-]+\.\w+/u;
/** The lines after a path: `:32-35,39`, or `, line 3` after a TLA+ file. */
const LINES = /(?::\d+(?:[-,:]\d+)*|(?<=\.tla|\.cfg), line \d+)/u;
/** A name between backticks, or a file with its lines: `election.ts:32-35,39`, or `Toy.tla, line 3`. */
const MENTION = new RegExp(`(${IN_BACKTICKS.source}|${FILE_PATH.source}${LINES.source})`, 'u');

/**
 * Captures a path without its leading folder, and the first line number, if there is one: `election.ts` and `32` in
 * `skeleton/election.ts:32-35`, or `Toy.tla` and `3` in `labs/2S/Toy.tla, line 3`.
 */
const PATH_AND_LINE = /^(?:skeleton\/|labs\/\w+\/|\.\/)?(.*?)(?:(?::|, line )(\d+)|:|$)/;
/** Matches the text up to "Your task.", and the text from "Read:" on. */
const AROUND_TASK = /^.*<strong>Your task\.|<strong>Read:.*/gs;

/**
 * Finds the place that a name means, or returns `null`. The name can be a file (`election.ts`), a line
 * (`skeleton/election.ts:32` or `Toy.tla, line 3`), or something that a file declares (`electionTimeout` or
 * `IsQuorum`).
 */
export function placeOf(name: string, files: SourceFiles): EditorPlace | null {
  const [, path = '', line] = PATH_AND_LINE.exec(name) ?? [];
  const file = [path, `contract/${path}`].find((one) => Object.hasOwn(files, one));
  if (file !== undefined) return { path: file, line: line === undefined ? null : Number(line) };
  if (!/^\w+$/.test(name)) return null;
  // TypeScript declares a name with a keyword. TLA+ defines one with `Name(arguments) ==`.
  const declaration = new RegExp(`^(export )?(function|const|interface|type) ${name}\\b`);
  const definition = new RegExp(`^${name} *(\\([^)]*\\))? *==`);
  for (const [path, text] of Object.entries(files)) {
    const pattern = path.endsWith('.tla') ? definition : declaration;
    const at = text.split(/\r\n?|\n/).findIndex((line) => pattern.test(line));
    if (at >= 0) return { path, line: at + 1 };
  }
  return null;
}

/**
 * Returns the names in `<code>` in the task of a handout's step: the text between "Your task." and "Read:". The rest of
 * the step is skipped, because it also names the code of other steps.
 */
export function namesInTask(html: string): readonly string[] {
  const task = html.replace(AROUND_TASK, '');
  return task.match(/(?<=<code>)[^<]+/g) ?? [];
}

/** Splits a sentence at the names and places that it mentions. */
export function linkedParts(sentence: string, files: SourceFiles): readonly LinkedPart[] {
  return sentence.split(MENTION).map((part, at) => {
    // `split` puts the matches at the odd indexes, between the plain parts.
    const isMention = at % 2 === 1;
    const isCode = isMention && part.startsWith('`');
    const text = isCode ? part.slice(1, -1) : part;
    return { text, isCode, place: isMention ? placeOf(text, files) : null };
  });
}

/** The first place that a sentence mentions. */
export function firstPlaceIn(sentence: string, files: SourceFiles): EditorPlace | null {
  return linkedParts(sentence, files).find(({ place }) => place !== null)?.place ?? null;
}
