/**
 * SARIF 2.1.0: errors found before the submission runs, such as forbidden names and imports.
 *
 * SARIF describes source locations, so failed runs are left out.
 */
import { RAFT_FILE, SERVICE_FILE } from '../../run/lab.ts';
import type { Results } from './results.ts';
import { type FormatContext, interruptionText, loadingErrorOf } from './test-result.ts';
import { jsonDocument, withoutEscapes } from './text.ts';

const SCHEMA = 'https://docs.oasis-open.org/sarif/sarif/v2.1.0/os/schemas/sarif-schema-2.1.0.json';

/** The ids of the labs that judge the service's file. The results do not name the file, so the id must tell. */
const SERVICE_LAB = /^3[A-Z]$/;

const RULES = {
  forbidden: 'The code uses a clock, random numbers, asynchronous code or the machine.',
  crashed: 'The submission cannot be loaded.',
} as const;

export function sarif(results: Results, context: FormatContext): string {
  const rules = Object.entries(RULES).map(([id, text]) => ({ id, shortDescription: { text } }));
  const driver = { name: 'raft-lab-kit', version: `${results.version}`, rules };
  const run = {
    tool: { driver },
    invocations: [invocationOf(results)],
    results: findingsOf(results, context),
    columnKind: 'utf16CodeUnits',
  };
  return jsonDocument({ $schema: SCHEMA, version: '2.1.0', runs: [run] });
}

/** An empty list of findings means "no errors" only if the execution was successful. */
function invocationOf(results: Results): object {
  const text = interruptionText(results);
  if (text === '') return { executionSuccessful: true };
  const notification = { level: 'error', message: { text } };
  return { executionSuccessful: false, toolExecutionNotifications: [notification] };
}

function findingsOf(
  results: Results,
  { folder, raftFile = RAFT_FILE, serviceFile = SERVICE_FILE }: FormatContext,
): readonly object[] {
  const errors = results.labs.flatMap((lab) => {
    const error = loadingErrorOf(lab);
    return error ? [{ ...error, main: SERVICE_LAB.test(lab.id) ? serviceFile : raftFile }] : [];
  });
  // Several labs can have the same error, which is reported only once.
  const byText = new Map(errors.map((error) => [withoutEscapes(error.text), error]));
  const findings = [...byText.values()].flatMap(({ text, problems, verdict, main }) =>
    (problems ?? [{ message: text }]).map((problem) => ({ file: main, ...problem, verdict })),
  );
  return findings.map(({ file, line = 1, message, verdict }) => ({
    ruleId: verdict === 'forbidden' ? 'forbidden' : 'crashed',
    level: 'error',
    message: { text: withoutEscapes(message) },
    locations: [
      {
        physicalLocation: {
          artifactLocation: { uri: uriOf(folder, file) },
          region: { startLine: Math.max(line, 1) },
        },
      },
    ],
  }));
}

/** The start of an absolute path, such as `/` or `C:\`; empty for a relative path. The group is the drive. */
const PATH_ROOT = /^(?:([a-z]:)?[\\/])?/i;

/** Returns a relative reference, or a `file:` URI if the folder is absolute. */
function uriOf(folder: string, name: string): string {
  // A submission can be a single WebAssembly module. `folder` is then the path of that file.
  const file = folder.endsWith('.wasm') ? '' : name;
  const [root = '', drive] = PATH_ROOT.exec(folder) ?? [];
  const path = withoutEscapes(`${folder.slice(root.length)}/${file}`)
    .split(/[\\/]/)
    .filter((part) => part !== '' && part !== '.')
    .map(encodeURIComponent)
    .join('/');
  if (root === '') return path;
  return drive === undefined ? `file:///${path}` : `file:///${drive}/${path}`;
}
