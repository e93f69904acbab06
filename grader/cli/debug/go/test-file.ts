/** Writes the Go test that repeats the calls of one server. It works with the contract of every release. */
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { goSources } from '../../../grade/go/sources.ts';
import { STEP_TEST, STOP_VARIABLE } from '../../../publish/handout/go-launch.ts';
import { UsageError } from '../../command-line.ts';
import { checkOutput } from '../../common/files.ts';
import { GoLiterals } from './literal.ts';
import type { ServerCall } from './server-calls.ts';

export interface GoStepTest {
  readonly title: string;
  /** The first one starts the server, and a debugger stops at the last one. */
  readonly calls: readonly ServerCall[];
  readonly isEndless: boolean;
}

/** The name of a handler in Go. */
export function methodOf(handler: string): string {
  return handler === 'restart' ? handler : handler.charAt(0).toUpperCase() + handler.slice(1);
}

/** Returns the path of the test. It replaces only a test that this function wrote, and that nobody has changed. */
export async function writeStepTest(folder: string, test: GoStepTest): Promise<string> {
  const path = earlierTest(folder) ?? freePath(folder);
  // A test that the student has kept declares the same variable.
  const text = testText(test, await startFunction(folder)).replace(
    /(?<=(linkname|var|:=) servedRestart)/g,
    basename(path).replace(/\D/g, ''),
  );
  checkOutput(path);
  writeFileSync(path, `${headingOf(text)}\n${text}`);
  return path;
}

/** The checksum leaves out spaces and line ends, which gofmt and Git can change. */
function headingOf(text: string): string {
  const sum = createHash('sha256').update(text.replace(/\s/g, '')).digest('hex').slice(0, 8);
  return `// Written by raft-lab debug (${sum}), and never graded. To keep this test, rename its function.`;
}

function earlierTest(folder: string): string | undefined {
  for (const name of readdirSync(folder).filter((one) => /^[^._].*_test\.go$/.test(one))) {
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

/** The function that `contract.Serve` gets last, if it has a name in the package main. */
async function startFunction(folder: string): Promise<string | undefined> {
  const files = [...(await goSources(folder))].filter(([path]) => !path.includes('/'));
  const code = files.map(([, text]) => text).join('\n');
  const [, name] = [...code.matchAll(/^[^/\n]*\bcontract\.Serve\((?:(\w+)\))?/gm)].at(-1) ?? [];
  return code.includes(`\nfunc ${name}(`) ? name : undefined;
}

/** Reaches any other function that `contract.Serve` got. */
const SERVED = `
//go:linkname servedRestart raft/contract.start
var servedRestart func(*contract.PersistentState, *contract.Environment) contract.Raft
`;
const LOG_EFFECTS = 'env.Do = func(effect contract.Effect) { t.Logf("%T%+v", effect, effect) }';
const END_LOOP = `if os.Getenv("${STOP_VARIABLE}") == "" {
		defer time.AfterFunc(time.Second, func() { panic("the handler does not end") }).Stop()
	}`;

function testText({ title, calls, isEndless }: GoStepTest, start: string | undefined): string {
  const go = new GoLiterals();
  const steps = calls.map(({ n, handler, args }) => {
    const isHidden = start === undefined && handler === 'handleCustom';
    const server = isHidden ? 's.(interface{ HandleCustom(contract.Custom) })' : 's';
    const call =
      handler === 'restart'
        ? `s := ${start ?? 'servedRestart'}(${go.of('*PersistentState', args[0])}, env)`
        : `${server}.${go.call(methodOf(handler), args)}`;
    return `\t// Event #${n}\n\t${call}\n`;
  });
  return `
package main

import (
	"os"
	"runtime"
	"testing"${isEndless ? '\n\t"time"' : ''}${start === undefined ? '\n\t_ "unsafe"' : ''}

	"raft/contract"
)
${start === undefined ? SERVED : ''}
// The inputs of one server in ${title.replace(/\p{C}/gu, ' ')}.
// The test logs the result of the last step, and checks no rule of Raft.
func ${STEP_TEST}(t *testing.T) {
	drawn := []float64{${calls.flatMap(({ drawn }) => drawn).join(', ')}}
	env := &contract.Environment{ID: ${go.of('ServerID', calls[0]?.env.id)}, Servers: ${go.of('[]ServerID', calls[0]?.env.servers)}}
	env.Do = func(contract.Effect) {}
	env.Random = func() float64 {
		if len(drawn) == 0 {
			return 0.5
		}
		next := drawn[0]
		drawn = drawn[1:]
		return next
	}
${steps.slice(0, -1).join('')}
	${isEndless ? END_LOOP : LOG_EFFECTS}
	stop := func() {}
	if os.Getenv("${STOP_VARIABLE}") != "" {
		stop = runtime.Breakpoint
	}
	stop() // A debugger stops at the next call. Step into it: F11 in VS Code.
${steps.at(-1)}	t.Logf("state: %+v", s)
}
`;
}
