/**
 * The messages between the grader and a reader, which is a process that reads the files of one submission.
 *
 * Files can be hostile even if nobody runs them: they can make a compiler, a parser or an unpacker run for hours or
 * exhaust the memory. So only readers unpack, compile and compare them. The grader gets small results, and checks their
 * lengths.
 */

import { isRecord } from '../base/objects.ts';
import type { SubmissionError } from '../run/submission-error.ts';

/** A task of a reader. Both sides know it by its name. */
export interface Task<Input, Output> {
  readonly name: string;
  /**
   * Validates the output of a reader, and returns it without any extra fields; `null` if it is too long or has the
   * wrong type.
   */
  check(output: unknown): Output | null;
  /** Never set. It exists only to carry the input type. */
  readonly input?: Input;
}

/** A {@link SubmissionError} as data. */
export type ErrorData = Pick<SubmissionError, 'text' | 'where' | 'verdict'>;

export function errorData({ text, where, verdict }: SubmissionError): ErrorData {
  return { text, where, verdict };
}

/** The request for a task. */
export interface ReaderRequest {
  readonly task: string;
  readonly input: unknown;
}

/** The grader's answer to the message `wants`. */
export interface ProvidedFile {
  /** `null` when the file is in its place, or the reason why there is no such file. */
  readonly problem: object | null;
}

export type ReaderMessage =
  | { readonly kind: 'done'; readonly output: unknown }
  /** The submission is to blame. */
  | { readonly kind: 'refused'; readonly error: ErrorData }
  /** A bug in the kit. */
  | { readonly kind: 'fault'; readonly text: string }
  /** The reader asks the grader to put a file where it can read it. The task's input gives the files their numbers. */
  | { readonly kind: 'wants'; readonly file: number };

/** Parses a message from a reader; `null` if it is invalid. The output is not checked yet. */
export function parseReaderMessage(value: unknown): ReaderMessage | null {
  if (!isRecord(value)) return null;
  const { kind, text, file, output } = value;
  if (kind === 'done') return { kind, output };
  if (kind === 'fault' && isText(text)) return { kind, text };
  if (kind === 'wants' && Number.isSafeInteger(file)) return { kind, file: Number(file) };
  const error = kind === 'refused' ? parseErrorData(value['error']) : null;
  return error === null ? null : { kind: 'refused', error };
}

export function parseErrorData(value: unknown): ErrorData | null {
  if (!isRecord(value)) return null;
  const { text, where, verdict } = value;
  if (!isText(text) || !(where === null || isText(where))) return null;
  return verdict === 'crashed' || verdict === 'forbidden' ? { text, where, verdict } : null;
}

export { isRecord };

/** @param most - The maximum length, in characters. */
export function isText(value: unknown, most = 10_000): value is string {
  return typeof value === 'string' && value.length <= most;
}

export function isTexts(value: unknown, most = 100): value is readonly string[] {
  return Array.isArray(value) && value.length <= most && value.every((text) => isText(text));
}
