/** Reads a student's TLA+ module as text. Nothing here parses it. */
import { realpath } from 'node:fs/promises';
import { join } from 'node:path';
import { SubmissionError } from '../run/submission-error.ts';
import { isInside, realFolder } from '../sandbox/files/paths.ts';
import { decodeSource } from '../sandbox/files/saved-files.ts';
import { readLimited } from '../sandbox/files/source.ts';

/** The text of a module, or the error that is the verdict of all its exercises. */
export type StudentModule = string | SubmissionError;

/** Returns the text without a byte order mark, and with LF line ends. */
export async function readModule(folder: string, name: string): Promise<StudentModule> {
  const root = realFolder(folder);
  const path = await realpath(join(root, name)).catch(() => null);
  if (path === null)
    return new SubmissionError(`there is no ${name}. It belongs beside your Raft.`);
  // A syntax error quotes the text, so a link could reveal any file of the machine.
  if (!isInside(root, path)) {
    return new SubmissionError('this is a link to a file outside its folder.', name, 'forbidden');
  }
  const bytesOrProblem = await readLimited(path);
  if (typeof bytesOrProblem === 'string') return new SubmissionError(bytesOrProblem, name);
  const text = decodeSource(bytesOrProblem);
  return text === null
    ? new SubmissionError('this is not text in UTF-8. Save the file as UTF-8.', name)
    : text.replace(/\r\n?/g, '\n');
}
