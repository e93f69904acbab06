/**
 * Loads a compiled submission in a browser, as a `Subject`: the object from which the simulator starts servers.
 * TypeScript arrives as a script, and Go as a WebAssembly module.
 */

import type { Subject } from '../../run/subject.ts';
import { SubmissionError } from '../../run/submission-error.ts';
import type { Guarded } from '../../sandbox/compile/instrument.ts';
import type { CompiledCode } from '../../sandbox/compiled-code.ts';
import { unconfined } from '../../sandbox/load/built-ins.ts';
import { explainError } from '../../sandbox/load/explain.ts';
import { checkedRaft } from '../../sandbox/load/handlers.ts';
import { moduleSubject } from '../../sandbox/wasm/module-subject.ts';
import { evaluateScript } from './evaluate.ts';

/**
 * Compiles a submission. Its code can do whatever the calling page or worker may do. So load a student's code only in a
 * worker that cannot send requests.
 *
 * @throws {@link SubmissionError} if it throws while it loads, or exports no valid `raft`.
 */
export function subjectOf(submission: CompiledCode): Subject {
  if ('wasm' in submission) return moduleSubject(submission);
  const { source, globals, bundle } = unconfined(submission);
  // Each call of the factory evaluates the student's files anew, so that no two servers share a variable. `beginCall`
  // and `endCall` surround each call into that code, for the counter that stops endless loops.
  const factory = (evaluateScript(source) as () => () => Guarded).call(globals);
  const boot: Subject['boot'] = (_server, name) => {
    const { exports, beginCall, endCall } = factory();
    endCall();
    return { raft: checkedRaft(exports, name), beginCall, endCall };
  };
  // Starts one server now, so that an invalid export fails here and not in the middle of a run.
  const firstServer = 0;
  try {
    boot(firstServer);
  } catch (error) {
    throw error instanceof SubmissionError ? error : new SubmissionError(`${error}`);
  }
  return { boot, explain: (thrown) => explainError(thrown, bundle) };
}
