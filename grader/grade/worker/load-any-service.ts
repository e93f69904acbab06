/** Loads a service in any language. */
import { type CompiledCode, isWasm } from '../code.ts';
import { type GoService, loadGoService } from '../debug/go/go-service-lines.ts';
import type { LoadOptions } from '../sandbox/load.ts';
import { type LoadedService, loadService } from '../sandbox/load-service.ts';
import type { ModuleSubjectOptions } from '../wasm/module-subject.ts';

/** @throws SubmissionError if the code cannot be loaded. */
export function loadAnyService(
  code: CompiledCode,
  options: LoadOptions & ModuleSubjectOptions,
): LoadedService | GoService {
  return isWasm(code) ? loadGoService(code, options) : loadService(code, options);
}
