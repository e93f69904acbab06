/**
 * `raft-lab debug` for a Raft or a service in Go. The kit runs Go as WebAssembly, where no debugger can stop it. So
 * this file writes an ordinary Go test, which gives one server the same inputs as in the run, up to the failing step.
 * Then it runs that test in Delve, the debugger of Go.
 */

import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { plainly } from '../../../base/text/visible.ts';
import { goLibrary } from '../../../grade/go/library.ts';
import { findGo } from '../../../grade/go/toolchain.ts';
import { writeKitFile } from '../../../output/file.ts';
import { writeFiles } from '../../../output/folder.ts';
import {
  GO_LAUNCH,
  GO_SERVICE_LAUNCH,
  STEP_TEST,
  STOP_VARIABLE,
} from '../../../publish/handout/go-launch.ts';
import { RAFT_FILE, SERVICE_FILE } from '../../../run/lab.ts';
import { shellWord } from '../../../run/report/replay-hint.ts';
import { temporaryFolder } from '../../../sandbox/process/cleanup.ts';
import type { ServiceRecording } from '../../../service/event.ts';
import type { ServiceSubject } from '../../../service/subject.ts';
import { quietly } from '../../../worker/console.ts';
import { UsageError } from '../../command-line.ts';
import { printBuildNotes } from '../../common/building.ts';
import { print } from '../../common/terminal.ts';
import { announceStop, type DebugOptions, isEndless } from '../debug-run.ts';
import type { DebuggedRun } from '../debugged-run.ts';
import { debuggedRaft, type FoundRun } from '../find-run.ts';
import type { DebuggedSubmission } from '../load-code.ts';
import { type ServerCall, serverCalls, serviceCalls } from './server-calls.ts';
import { type GoStepTest, methodOf, writeStepTest } from './test-file.ts';

interface DebuggedGo<Handlers> extends Pick<GoStepTest, 'part'> {
  readonly folder: string;
  readonly run: DebuggedRun<Handlers>;
  /** Returns the calls that the server of event `last` got, from its latest start up to that event. */
  callsUpTo(last: number): readonly ServerCall[];
}

export function debugGo(
  found: FoundRun,
  code: DebuggedSubmission,
  options: DebugOptions,
): Promise<void> {
  const { folder, subject } = code;
  const callsUpTo = (last: number) => serverCalls(found, subject, last);
  return debugStep({ part: RAFT_FILE, folder, run: debuggedRaft(found, code), callsUpTo }, options);
}

export function debugGoService<Handlers>(
  { run, recording }: { readonly run: DebuggedRun<Handlers>; readonly recording: ServiceRecording },
  { folder, subject }: { readonly folder: string; readonly subject: ServiceSubject },
  options: DebugOptions,
): Promise<void> {
  const callsUpTo = (last: number) => serviceCalls(recording, subject, last);
  return debugStep({ part: SERVICE_FILE, folder, run, callsUpTo }, options);
}

async function debugStep<Handlers>(
  { part, folder, run, callsUpTo }: DebuggedGo<Handlers>,
  { step, port }: DebugOptions,
): Promise<void> {
  if (port !== undefined) throw new UsageError('Delve needs no port. Leave out --port.');
  const stop = announceStop(run, step, methodOf);
  if (stop === undefined) return;
  const calls = quietly(() => callsUpTo(stop));
  if (calls.at(-1)?.n !== stop) {
    throw new UsageError(`Your code has no handler for event #${stop}. Name another with --step.`);
  }
  const path = await writeStepTest(folder, {
    part,
    title: run.title,
    calls,
    isEndless: isEndless(run),
  });
  const [place, launch] = [dirname(path), part === RAFT_FILE ? GO_LAUNCH : GO_SERVICE_LAUNCH];
  await completeModule(folder);
  // A client begins with `start`, as a service does, but has no Raft below it.
  const isClient = calls[0]?.handler === 'start' && !calls[0].env.raft;
  print(
    [
      '',
      `Wrote the inputs of this ${isClient ? 'client' : 'server'} as a test, ${path}. To run it yourself:`,
      `  terminal   go test -C ${shellWord(place)} -vet=off -v -run ${STEP_TEST}`,
      `  VS Code    Run and Debug, then "${launch.name}"; F11 enters the handler`,
      '',
    ].map(plainly),
  );
  await printBuildNotes(folder);
  const delve = findDelve();
  if (delve === undefined) runAlone(place);
  else runInDelve(delve, place);
}

/**
 * Adds `go.mod` and the contract to a folder that lacks them, as a submission or a model solution does. Go's own tools
 * need both. A folder whose `go.mod` names another module than `raft` is left alone.
 */
async function completeModule(folder: string): Promise<void> {
  const has = (path: string): boolean => existsSync(join(folder, path));
  if (has('go.mod') && !/^module raft\s/m.test(readFileSync(join(folder, 'go.mod'), 'utf8')))
    return;
  // A contract that is already there gets no further files.
  const hasContract = has('contract/contract.go');
  const missing = Object.entries(goLibrary()).filter(
    ([path]) => !has(path) && (path === 'go.mod' || !hasContract),
  );
  // That file comes last, so that the next command adds what is missing after a kill.
  const isLast = ([path]: readonly [string, string]): number =>
    Number(path === 'contract/contract.go');
  await writeFiles(folder, new Map(missing.toSorted((a, b) => isLast(a) - isLast(b))));
  // The message names a folder once: `contract/contract.go` becomes `contract/`.
  const names = new Set(missing.map(([path]) => path.replace(/\/.*/, '/')));
  if (names.size > 0) print(['', `Added ${[...names].join(' and ')}, which the test needs.`]);
}

/** Returns the command that starts Delve, if it is installed. `go install` often puts it outside the PATH. */
export function findDelve(): string | undefined {
  const { stdout } = spawnSync(findGo().command, ['env', 'GOBIN', 'GOPATH'], { cwd: tmpdir() });
  const [goBin, goPath = ''] = `${stdout}`.split(/\r?\n/);
  // `go install` writes to GOBIN, or else to `bin` in the first folder of GOPATH.
  const [firstFolder = ''] = goPath.split(delimiter);
  const installed = join(goBin || join(firstFolder, 'bin'), 'dlv');
  return ['dlv', installed].find((command) => spawnSync(command, ['version']).status === 0);
}

function runAlone(cwd: string): void {
  print(['Running the test without a debugger. It shows the step, and checks no rule of Raft.']);
  const args = ['test', '-vet=off', '-v', ...GO_LAUNCH.args];
  spawnSync(findGo().command, args, { cwd, stdio: 'inherit' });
  print([
    '',
    "To stop in the handler, install Go's debugger Delve, and repeat this command:",
    '  go install github.com/go-delve/delve/cmd/dlv@latest',
  ]);
}

function runInDelve(delve: string, cwd: string): void {
  print([
    'Starting Delve. Useful commands: args, print s, next, step, continue, quit.',
    "Compiling the test. The first start is slow, because it also compiles Go's library for debugging.",
  ]);
  const work = temporaryFolder();
  // Delve runs to the test's breakpoint, and then steps on.
  writeKitFile(join(work, 'init'), 'continue\nstep\n');
  const args = [
    ...['test', '--init', join(work, 'init'), '--output', join(work, 'test.exe')],
    ...['--allow-non-terminal-interactive', ...GO_LAUNCH.dlvFlags, '--', ...GO_LAUNCH.args],
  ];
  const env = { ...process.env, [STOP_VARIABLE]: '1' };
  // The call blocks, so that Ctrl+C pauses the test and does not end this process before Delve.
  const { status } = spawnSync(delve, [...args, '-test.v'], { cwd, env, stdio: 'inherit' });
  if (status) throw new UsageError('Delve failed. Fix the error above, and repeat this command.');
}
