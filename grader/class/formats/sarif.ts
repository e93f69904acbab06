/**
 * SARIF 2.1.0: errors found before the submission runs, such as forbidden names and imports.
 *
 * SARIF describes source locations, so failed runs are left out. Each error is one line of the loader's output:
 * `raft.ts:12: message`.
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
  const findings = [...byText].flatMap(([text, { verdict, main }]) =>
    parseFindings(text, main).map((finding) => ({ ...finding, verdict })),
  );
  return findings.map(({ file, line, message, verdict }) => ({
    ruleId: verdict === 'forbidden' ? 'forbidden' : 'crashed',
    level: 'error',
    message: { text: message },
    locations: [
      {
        physicalLocation: {
          artifactLocation: { uri: uriOf(folder, file) },
          region: { startLine: line },
        },
      },
    ],
  }));
}

interface SarifFinding {
  readonly file: string;
  readonly line: number;
  readonly message: string;
}

/** A line such as `raft.ts:12: message`. The groups are the file, the line number and the message. */
const PLACE_AND_MESSAGE = /^(\S+\.(?:[mc]?[jt]s|json|tla|go)):(\d+): (.*)$/;

/** `kv.ts` at the start of a line, or a place such as `Raft.tla, line 12`. The groups are the file and the number. */
const FILE_IN_SENTENCE = /(^kv\.ts|\w+\.tla(?=, line))(?:, line (\d+))?/;

/**
 * Splits the loader's text into findings. A line such as `raft.ts:12: message` begins one, and other lines continue it.
 * If the first line has no such place, it is about `main`, unless it names `kv.ts` or a TLA+ module.
 */
function parseFindings(text: string, main: string): readonly SarifFinding[] {
  const findings: SarifFinding[] = [];
  for (const line of text.split('\n')) {
    const place = PLACE_AND_MESSAGE.exec(line);
    const last = findings.at(-1);
    if (place !== null) {
      const [, file = '', number = '1', message = ''] = place;
      findings.push({ file, line: Math.max(Number(number), 1), message });
    } else if (last === undefined) {
      const [, file = main, number = '1'] = FILE_IN_SENTENCE.exec(line) ?? [];
      findings.push({ file, line: Number(number), message: line });
    } else findings.splice(-1, 1, { ...last, message: `${last.message}\n${line}` });
  }
  return findings;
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
