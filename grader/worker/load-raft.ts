/** Loads a Raft in any language, in Node.js. The result is a `Subject`, from which the simulator starts servers. */

import { ProbedGo } from '../diagnosis/go/probed-go.ts';
import type { Subject } from '../run/subject.ts';
import type { CompiledCode } from '../sandbox/compiled-code.ts';
import { type LoadOptions, load } from '../sandbox/load/load.ts';
import { type ModuleSubjectOptions, moduleSubject } from '../sandbox/wasm/module-subject.ts';

/** @throws SubmissionError if the code cannot be loaded. */
export function loadRaft(
  code: CompiledCode,
  options: LoadOptions & ModuleSubjectOptions = {},
): Subject {
  if (!('wasm' in code)) return load(code, options);
  const module = moduleSubject(code, options);
  // A module has a `source` if the kit has built it from Go. Its probes then let reports name the student's lines.
  return code.source === undefined ? module : new ProbedGo(module, code.source).subject();
}
