/** Loads a service in any language. */

import { type GoService, loadGoService } from '../diagnosis/go/go-service-lines.ts';
import { type CompiledCode, isWasm } from '../sandbox/compiled-code.ts';
import type { LoadOptions } from '../sandbox/load/load.ts';
import { type LoadedService, loadService } from '../sandbox/load/load-service.ts';
import type { ModuleSubjectOptions } from '../sandbox/wasm/module-subject.ts';

/** @throws SubmissionError if the code cannot be loaded. */
export function loadAnyService(
  code: CompiledCode,
  options: LoadOptions & ModuleSubjectOptions,
): LoadedService | GoService {
  return isWasm(code) ? loadGoService(code, options) : loadService(code, options);
}
