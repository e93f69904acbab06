/** Turns a Raft in any language into a subject, in Node.js. `module-subject.ts` has all the code for a module. */
import type { Subject } from '../../run/subject.ts';
import type { CompiledCode } from '../code.ts';
import { type LoadOptions, load } from '../sandbox/load.ts';
import { type ModuleSubjectOptions, moduleSubject } from './module-subject.ts';

/** @throws SubmissionError if the code cannot be loaded. */
export function loadRaft(
  code: CompiledCode,
  options: LoadOptions & ModuleSubjectOptions = {},
): Subject {
  return 'wasm' in code ? moduleSubject(code, options) : load(code, options);
}
