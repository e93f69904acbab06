/**
 * Writes the Go test with which `raft-lab debug` repeats the calls of one server or client. In outline:
 *
 *     env := &contract.Environment{...}   // with the recorded random numbers
 *     s := restart(nil, env)              // the student's function that starts a server
 *     s.ElectionTimeout()                 // one call for each event
 *     stop()                              // a breakpoint, if a debugger runs the test
 *     s.HandleRequestVoteRequest(...)     // the step to debug
 *
 * The test must compile with the contract of every release.
 */

import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import type { Packet } from '../../../../skeleton/contract/service.ts';
import { codeIn } from '../../../grade/code.ts';
import { OutputFile } from '../../../output/file.ts';
import { STEP_TEST, STOP_VARIABLE } from '../../../publish/handout/go-launch.ts';
import { RAFT_FILE, type SERVICE_FILE } from '../../../run/lab.ts';
import { UsageError } from '../../command-line.ts';
import { GoLiterals } from './literal.ts';
import type { ServerCall } from './server-calls.ts';

/** Matches the place after the name in `linkname servedRestart`, `var servedRestart` and `:= servedRestart`. */
const AFTER_SERVED_RESTART = /(?<=(linkname|var|:=) servedRestart)/g;
/** Matches a file such as `raft_test.go`. Go ignores files that begin with `.` or `_`. */
const TEST_FILE = /^[^._].*_test\.go$/;

/** The statements of a test that differ between a Raft and a service. */
interface TestBody {
  /** Declares `env`. */
  readonly setup: string;
  /** For each call, the statements before it and the call itself. */
  readonly steps: readonly (readonly [before: string, call: string])[];
  /** A statement that logs the effects of the last call. It is left out if that call is an endless loop. */
  readonly logging?: string;
  /** Declarations that need the package unsafe. */
  readonly linked?: string;
}

export interface GoStepTest {
  /** The file of the lab, which says whether a Raft or a service gets the calls. */
  readonly part: typeof RAFT_FILE | typeof SERVICE_FILE;
  readonly title: string;
  /** The first one starts the server, and a debugger stops at the last one. */
  readonly calls: readonly ServerCall[];
  readonly isEndless: boolean;
}

/** The name of a handler in Go: `client.receive` becomes `Receive`. `start` and `restart` are no methods, and stay. */
export function methodOf(handler: string): string {
  const name = handler.replace(/^\w+\./, '');
  return /^(re)?start$/.test(name) ? handler : name.charAt(0).toUpperCase() + name.slice(1);
}

/**
 * Writes the test beside the student's code, and returns its path. It replaces an earlier test of this kind, unless the
 * student has changed that.
 */
export async function writeStepTest(folder: string, test: GoStepTest): Promise<string> {
  const { file, compiler } = codeIn(folder, test.part);
  const place = join(folder, dirname(file));
  const path = earlierTest(place) ?? freePath(place);
  const files = [...((await compiler?.sources()) ?? [])];
  const ofMainPackage = files.filter(([source]) => dirname(source) === dirname(file));
  const code = ofMainPackage.map(([, text]) => text).join('\n');
  const body = test.part === RAFT_FILE ? raftBody(test.calls, code) : serviceBody(test.calls, code);
  // A test that the student has kept may declare `servedRestart` too, so the name gets this file's number.
  const fileNumber = basename(path).replace(/\D/g, '');
  const text = testText(test, body).replace(AFTER_SERVED_RESTART, fileNumber);
  // The path is free, or `earlierTest` has checked the content of its file.
  new OutputFile(path, { inputs: [], isOwn: () => true }).write(`${headingOf(text)}\n${text}`);
  return path;
}

/**
 * Returns the first line of a test, whose checksum later shows whether the student has changed the test. The checksum
 * leaves out spaces and line ends, which gofmt and Git can change.
 */
function headingOf(text: string): string {
  const sum = createHash('sha256').update(text.replace(/\s/g, '')).digest('hex').slice(0, 8);
  return `// Written by raft-lab debug (${sum}), and never graded. To keep this test, rename its function.`;
}

/** Returns the path of the test that an earlier command wrote, if any. Throws a UsageError if it was changed. */
function earlierTest(folder: string): string | undefined {
  for (const name of readdirSync(folder).filter((file) => TEST_FILE.test(file))) {
    const path = join(folder, name);
    if (!statSync(path, { throwIfNoEntry: false })?.isFile()) continue;
    const [heading, ...lines] = readFileSync(path, 'utf8').split(/\r?\n/);
    if (!lines.some((line) => line.startsWith(`func ${STEP_TEST}(`))) continue;
    if (heading === headingOf(lines.join(''))) return path;
    throw new UsageError(
      `${path} has your own changes, so it is not replaced. Rename its function ${STEP_TEST}, or delete the file.`,
    );
  }
  return undefined;
}

function freePath(folder: string): string {
  const taken = readdirSync(folder).map((name) => name.toLowerCase());
  let name = 'failing_step_test.go';
  for (let number = 2; taken.includes(name); number++) name = `failing_step${number}_test.go`;
  return join(folder, name);
}

/**
 * Finds the student's functions that start a server or a client. The code passes them to the contract, so
 * `contract.Serve(restart)` gives `['restart']`. A test can only call a named function of the package main. Any other
 * argument is `undefined` or missing in the result.
 *
 * @param serve - `Serve` or `ServeService`. If the code calls it several times, the last call counts.
 */
function findStartFunctions(code: string, serve: string): readonly (string | undefined)[] {
  // Matches `contract.Serve(restart)` outside a comment. It captures the arguments if they are all plain names.
  const calls = new RegExp(`^[^/\\n]*\\bcontract\\.${serve}\\((?:([\\w\\s,]+)\\))?`, 'gm');
  const [, names = ''] = [...code.matchAll(calls)].at(-1) ?? [];
  return Array.from(names.matchAll(/\w+/g), ([name]) =>
    code.includes(`\nfunc ${name}(`) ? name : undefined,
  );
}

/**
 * Lets the test start a Raft whose start function has no name that it can call. `go:linkname` gives it access to the
 * private variable in which `contract.Serve` keeps that function.
 */
const LINKED_RESTART = `
//go:linkname servedRestart raft/contract.start
var servedRestart func(*contract.PersistentState, *contract.Environment) contract.Raft
`;
const LOG_EFFECTS = 'env.Do = func(effect contract.Effect) { t.Logf("%T%+v", effect, effect) }';
/** Ends an endless loop after a second, unless a debugger runs the test. */
const END_LOOP = `if os.Getenv("${STOP_VARIABLE}") == "" {
		defer time.AfterFunc(time.Second, func() { panic("the handler does not end") }).Stop()
	}`;

function raftBody(calls: readonly ServerCall[], code: string): TestBody {
  const go = new GoLiterals();
  const [start] = findStartFunctions(code, 'Serve');
  const steps = calls.map(({ handler, args }) => {
    // `servedRestart` returns the interface `contract.Raft`, which lacks the optional `HandleCustom`.
    const isHidden = start === undefined && handler === 'handleCustom';
    const server = isHidden ? 's.(interface{ HandleCustom(contract.Custom) })' : 's';
    const call =
      handler === 'restart'
        ? `s := ${start ?? 'servedRestart'}(${go.of('*PersistentState', args[0])}, env)`
        : `${server}.${go.call(methodOf(handler), args)}`;
    return ['', call] as const;
  });
  const setup = `env := &contract.Environment{${namesOf(calls)}}\n\tenv.Do = func(contract.Effect) {}`;
  return {
    setup,
    steps,
    logging: LOG_EFFECTS,
    ...(start === undefined && { linked: LINKED_RESTART }),
  };
}

function serviceBody(calls: readonly ServerCall[], code: string): TestBody {
  const go = new GoLiterals();
  const limits = calls[0]?.env.limits;
  // Only the environment of a service has limits.
  const [startService, startClient] = findStartFunctions(code, 'ServeService');
  const start = limits ? startService : startClient;
  if (start === undefined) {
    throw new UsageError(
      'The test cannot start your code. Give contract.ServeService the names of two functions of the package main.',
    );
  }
  // A service reads its Raft's status from `env`, so the test updates that whenever it changes.
  const statuses = calls.map(({ env }) => env.raft && go.of('RaftStatus', env.raft));
  const steps = calls.map(({ handler, args }, at) => {
    const before = statuses[at] === statuses[at - 1] ? '' : `\tenv.Raft = ${statuses[at]}\n`;
    if (handler === 'start') return [before, `s := ${start}(env)`] as const;
    const packet = handler === 'receive' ? (args[0] as Packet) : null;
    const inputs = packet === null ? args : [packet.from, packet.body];
    return [before, `s.${go.call(methodOf(handler), inputs)}`] as const;
  });
  const node = `Node: contract.Node{${namesOf(calls)}}`;
  const env = limits
    ? `ServiceEnvironment{${node}, Limits: ${go.of('ServiceLimits', limits)}}`
    : `ClientEnvironment{${node}}`;
  return { setup: `env := &contract.${env}`, steps };
}

/** Returns the fields `ID` and `Servers` of the environment. */
function namesOf([first]: readonly ServerCall[]): string {
  const go = new GoLiterals();
  return `ID: ${go.of('ServerID', first?.env.id)}, Servers: ${go.of('[]ServerID', first?.env.servers)}`;
}

function testText({ title, calls, isEndless }: GoStepTest, body: TestBody): string {
  const { setup, logging = '', linked = '' } = body;
  const steps = body.steps.map(([before, call], at) => [
    before,
    `\t// Event #${calls[at]?.n}\n\t${call}\n`,
  ]);
  const [beforeLast = '', last = ''] = steps.pop() ?? [];
  const watching = isEndless ? END_LOOP : logging;
  // A control character, such as a line break, must not get into a comment of the test.
  const inOneLine = (text: string): string => text.replace(/\p{C}/gu, ' ');
  return `
package main

import (
	"os"
	"runtime"
	"testing"${isEndless ? '\n\t"time"' : ''}${linked && '\n\t_ "unsafe"'}

	"raft/contract"
)
${linked}
// The inputs of ${calls[0] && inOneLine(calls[0].env.id)} in ${inOneLine(title)}.
// The test logs the result of the last step, and checks no rule of Raft.
func ${STEP_TEST}(t *testing.T) {
	drawn := []float64{${calls.flatMap(({ drawn }) => drawn).join(', ')}}
	${setup}
	env.Random = func() float64 {
		if len(drawn) == 0 {
			return 0.5
		}
		next := drawn[0]
		drawn = drawn[1:]
		return next
	}
${steps.flat().join('')}
${beforeLast}${watching && `\t${watching}\n`}	stop := func() {}
	if os.Getenv("${STOP_VARIABLE}") != "" {
		stop = runtime.Breakpoint
	}
	stop() // A debugger stops at the next call. Step into it: F11 in VS Code.
${last}	t.Logf("state: %+v", s)
}
`;
}
