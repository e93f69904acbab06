/**
 * The Web Worker that runs the model checker on the user's version of `Raft.tla`. It gets one request, reports its
 * progress, and sends the result. The page stops a check by terminating the worker.
 */
import { traceOf } from '../../formal/conformance/counterexample.ts';
import { specStates } from '../../formal/conformance/spec-state.ts';
import { compileModel, type Model } from '../../formal/tla/check/model.ts';
import type { CheckResult } from '../../formal/tla/check/outcome.ts';
import { search } from '../../formal/tla/check/search.ts';
import { SpecError, ValueError } from '../../formal/tla/error.ts';
import { outcomeLine, traceLines } from '../../formal/tla/report.ts';
import type { Module } from '../../formal/tla/syntax/ast.ts';
import { parseConfig } from '../../formal/tla/syntax/config.ts';
import { openParser } from '../../formal/tla/syntax/parse.ts';
import { brokenText } from './broken.ts';
import type {
  CheckedSpec,
  CheckResponse,
  ModelRun,
  SpecPageRequest,
  WorkerFiles,
} from './protocol.ts';

/** The modules of the specification, parsed when the site was built. */
type Modules = Readonly<Record<string, Module>>;

addEventListener('message', async ({ data }: MessageEvent<SpecPageRequest>) => {
  try {
    const modules: Modules = await (await fetchBeside('modules.json')).json();
    const model = await compileRequest(data, modules);
    const addresses = performance.getEntriesByType('resource').map(({ name }) => name);
    sendToPage({ does: 'load', addresses });
    sendToPage({ does: 'end', ...checkModel(model, modules) });
  } catch (error) {
    if (error instanceof SpecError) sendToPage({ does: 'refuse', complaints: error.complaints });
    else if (error instanceof ValueError) {
      sendToPage({ does: 'refuse', complaints: [{ at: error.at, message: error.reason }] });
    } else reportError(error);
  }
});

function sendToPage(response: CheckResponse | WorkerFiles): void {
  postMessage(response);
}

/** Loads a file from the folder of this script. */
function fetchBeside(file: string): Promise<Response> {
  return fetch(new URL(file, import.meta.url));
}

async function compileRequest({ raft, model }: SpecPageRequest, modules: Modules): Promise<Model> {
  const { Raft: original } = modules;
  const changed = raft === original?.text ? original : await parseRaft(raft);
  const library = (name: string) => (name === 'Raft' ? changed : modules[name]) ?? null;
  const root = library(model.root);
  if (root === null) throw new Error(`there is no module ${model.root}`);
  return compileModel(root, parseConfig(model.config, `${model.root}.cfg`), library);
}

/** Loads the parser, which is the largest part of the playground, and parses the user's text. */
async function parseRaft(raft: string): Promise<Module> {
  const packed = (await fetchBeside('grammar.bin')).body;
  const grammar = new Response(packed?.pipeThrough(new DecompressionStream('gzip')));
  const parse = await openParser(new Uint8Array(await grammar.arrayBuffer()));
  return parse(raft, 'Raft.tla');
}

function checkModel(model: Model, modules: Modules): CheckedSpec {
  const { outcome, variables, counts } = search(model, {
    progress: ({ distinct }) => sendToPage({ does: 'search', distinct }),
  });
  const line = outcomeLine(outcome, 'All properties hold.');
  const name = 'property' in outcome ? outcome.property : null;
  return {
    holds: outcome.kind === 'holds',
    distinct: counts.distinct,
    text: name === null ? line : brokenText(name, modules['RaftProperties']?.text ?? ''),
    formula: name === null ? null : line,
    run: runOf(outcome, variables),
    states: 'trace' in outcome ? traceLines(outcome.trace, variables) : [],
  };
}

/** Converts a counterexample into a run that the viewer can draw. Returns `null` if there is none, or if that fails. */
function runOf(outcome: CheckResult, variables: readonly string[]): ModelRun | null {
  if (!('trace' in outcome)) return null;
  try {
    return traceOf('Raft.tla', specStates(outcome.trace, variables));
  } catch {
    return null;
  }
}
