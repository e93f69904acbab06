/**
 * Finds out which stubs a student has replaced, in TypeScript or in Go. A stub is a function of the skeleton that only
 * calls `notWrittenYet` with its name and its lab.
 */

import { readFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { decodeText } from '../../../base/decode.ts';
import { readStarters } from '../../../publish/handout/starters.ts';

/**
 * Matches a call such as `notWrittenYet('commitTo', '2B')` outside a comment, and captures the name and the lab. A
 * formatter may have changed its quotes and lines.
 */
const STUB = /^[^/*\n]*[nN]otWrittenYet\(\s*['"]([\w.]+)['"],\s*['"](\w+)['"]/gm;

interface SkeletonStub {
  readonly name: string;
  readonly lab: string;
  /** `log.ts:12`; `null` if the student's file no longer has the stub. */
  readonly where: string | null;
  /** False if the student has deleted the function or its file. */
  readonly exists: boolean;
}

/**
 * Returns each stub that was handed out, and what has become of it. The original files are known only for `skeleton/`
 * in a students' folder, so any other folder gives an empty list.
 */
export async function stubsOf(folder: string): Promise<readonly SkeletonStub[]> {
  const stubs: SkeletonStub[] = [];
  for (const [path, given] of await readStarters(dirname(folder))) {
    const file = path.replace('skeleton/', '');
    const text = await readFile(join(folder, file)).then(decodeText, () => '');
    for (const [, name = '', lab = ''] of `${given}`.matchAll(STUB)) {
      const left = [...text.matchAll(STUB)].find((match) => match[1] === name);
      const where = left ? `${file}:${text.slice(0, left.index).split('\n').length}` : null;
      // Matches `function name` and `const name`, and Go's `func name` and `func (s *Server) name`.
      const declaration = `\\b(function|const|func( \\(.*\\))?) ${name.split('.').at(-1)}\\b`;
      stubs.push({ name, lab, where, exists: new RegExp(declaration).test(text) });
    }
  }
  return stubs;
}
