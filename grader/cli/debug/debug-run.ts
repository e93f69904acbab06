/** Plays one run under a debugger, and stops in the student's file. */
import { close, open, url } from 'node:inspector';
import { type AddressInfo, createServer } from 'node:net';
import { debuggable, playAndStop } from '../../debug/debuggable.ts';
import { type HandlerEvent, isHandlerEvent } from '../../debug/repeat-step.ts';
import { suspectOf } from '../../debug/suspect.ts';
import { quietly } from '../../grade/worker/console.ts';
import { describeUntimed } from '../../report/story.ts';
import { plainly } from '../../report/terminal.ts';
import { type Divergence, firstDivergence } from '../../run/replay.ts';
import { handlerOf } from '../../trace/handler.ts';
import { UsageError } from '../command-line.ts';
import { print } from '../common/terminal.ts';
import { type FoundRun, findRun } from './find-run.ts';
import { loadForDebugging } from './load-raft.ts';

/** An inspector can run any code, so only this machine may reach it. */
const HOST = '127.0.0.1';
/** The port on which Chrome and the launch configuration look for Node.js. */
const USUAL_PORT = 9229;

export interface DebugOptions {
  readonly folder: string;
  readonly seed?: number;
  readonly step?: number;
  readonly port?: number;
}

/** Returns the exit code. */
export async function debugRun(
  name: string,
  { folder, seed, step, port }: DebugOptions,
): Promise<0 | 1> {
  const submission = await loadForDebugging(folder);
  if (submission === null) return 1;
  const { subject, original } = submission;
  const found = await findRun(name, submission, seed);
  // A trace can be older than the code.
  const divergence = quietly(() => firstDivergence(found, subject, {}));
  const event =
    step === undefined
      ? (divergence?.event ?? failingStep(found))
      : stepOf(found, step, divergence);
  if (event === undefined) {
    print([plainly(`${found.title}: the run passes. To stop in it anyway, add --step N.`)]);
    return 0;
  }
  print(introduction(found, event, divergence).map(plainly));
  const isOwn = url() === undefined;
  if (isOwn) await awaitDebugger(port);
  const raft = debuggable({ ...subject, bundle: original }, folder);
  playAndStop(
    raft,
    found,
    event.n,
    divergence === null ? Infinity : Math.max(divergence.event.n, event.n),
  );
  // With this option, Node.js does not wait for a debugger.
  const mayBeAlone = process.execArgv.some((option) => /^--inspect(=|$)/.test(option));
  print([
    `The run has ended.${mayBeAlone ? ' If no debugger has stopped it, leave out --inspect.' : ''}`,
  ]);
  if (isOwn) close();
  return 0;
}

/** The step that the report names, or else the last one. */
function failingStep({ events, ended }: FoundRun): HandlerEvent | undefined {
  if (!ended || ended.verdict === 'passed') return undefined;
  return suspectOf(events, ended)?.event ?? events.findLast(isHandlerEvent);
}

function stepOf(
  { events, title }: FoundRun,
  step: number,
  divergence: Divergence | null,
): HandlerEvent {
  if (divergence?.seen instanceof Error && divergence.event.n < step) {
    const reason = plainly(divergence.seen.message);
    throw new UsageError(`Your code does not get past step #${divergence.event.n}: ${reason}`);
  }
  const steps = events.filter(isHandlerEvent);
  const event = steps.find(({ n }) => n === step);
  if (event !== undefined) return event;
  const near = [steps.findLast(({ n }) => n < step), steps.find(({ n }) => n > step)];
  const numbers = near.flatMap((one) => (one === undefined ? [] : [one.n]));
  throw new UsageError(
    `${title}: no handler runs in step #${step}. Try --step ${numbers.join(' or ')}.`,
  );
}

function introduction(
  { title, ended }: FoundRun,
  event: HandlerEvent,
  divergence: Divergence | null,
): readonly string[] {
  const hasFailed = ended && ended.verdict !== 'passed';
  const now = divergence?.seen instanceof Error ? divergence.seen : ended;
  return [
    title,
    ...(hasFailed ? [`Verdict: ${ended.verdict}: ${ended.text}`] : []),
    ...(divergence === null
      ? []
      : [`Your code no longer does what was recorded, from step #${divergence.event.n} on.`]),
    ...(now?.verdict === 'endless loop'
      ? ['Nothing ends the endless loop here. Pause it in the debugger.']
      : []),
    `The debugger stops in ${handlerOf(event.input)}, at the start of this step:`,
    ...describeUntimed(event).map((line) => `  ${line}`),
  ];
}

async function awaitDebugger(chosen: number | undefined): Promise<void> {
  const port =
    (await freePort(chosen ?? USUAL_PORT)) ?? (chosen === undefined ? await freePort(0) : null);
  if (port === null)
    throw new UsageError(
      `Cannot listen on port ${chosen ?? USUAL_PORT}. Name another one with --port.`,
    );
  const [address, isUsual] = [`${HOST}:${port}`, port === USUAL_PORT];
  print([
    '',
    'Waiting for a debugger. Start one of these, or press Ctrl+C to quit:',
    `  VS Code    Run and Debug, then ${isUsual ? '"Attach to raft-lab debug"' : '"Debug a scenario"'}`,
    `  Chrome     open chrome://inspect, ${isUsual ? '' : `add ${address} in "Configure", `}click "inspect"`,
    `  terminal   node inspect ${address}`,
    '',
  ]);
  await new Promise((flushed) => process.stdout.write('', flushed));
  // Opens and waits in one call. Otherwise a quick debugger could say "run" before the wait has begun.
  open(port, HOST, true);
}

/** Returns the port if it is free, any free port for 0, and otherwise `null`. */
function freePort(port: number): Promise<number | null> {
  return new Promise((resolve) => {
    const server = createServer((socket) => socket.destroy()).on('error', () => resolve(null));
    server.listen(port, HOST, () => {
      const opened = (server.address() as AddressInfo).port;
      server.close(() => resolve(opened));
    });
  });
}
