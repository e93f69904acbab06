/**
 * The work of `raft-lab debug`. Its argument is a scenario or a file, and can belong to a Raft (lab 2) or to a service
 * (lab 3). This file finds out which it is, loads that code, and starts the debugger for its language.
 */
import { existsSync } from 'node:fs';
import { labs as raftCourse } from '../../../labs/index.ts';
import { allLabs } from '../../../labs/optional.ts';
import { type Lab, serviceLabs } from '../../run/lab.ts';
import type { ServiceRecording } from '../../service/event.ts';
import { isServiceScenario } from '../../service/scenario.ts';
import { readServiceTrace } from '../../service/trace/file.ts';
import { isServiceTrace } from '../../service/trace/lines.ts';
import { TraceError } from '../../trace/file.ts';
import { refuseOn, UsageError } from '../command-line.ts';
import { prepareWork } from '../common/begin-labs.ts';
import { checkSubmission, checkWork } from '../common/files.ts';
import { onOwnRaft } from '../common/own-raft.ts';
import { requireSupport, selectLabs, usualLabs } from '../common/selection.ts';
import { readRunText } from '../common/trace-file.ts';
import { type DebugOptions, debugRun } from './debug-run.ts';
import { debuggedRaft, type FoundRun, findRun } from './find-run.ts';
import { debugGo, debugGoService } from './go/debug-go.ts';
import {
  type DebuggedServiceCode,
  type DebuggedSubmission,
  raftForDebugging,
  serviceForDebugging,
} from './load-code.ts';
import { debuggedService, serviceRunToDebug } from './service-run.ts';

interface NamedOptions extends DebugOptions {
  readonly folder: string;
  readonly seed?: number;
  /** The value of `--raft`, which runs a service on the student's own Raft. */
  readonly raft?: string;
}

const services = serviceLabs(allLabs);

/**
 * Debugs the run that `name` names. Returns the exit code, which is 1 if the code cannot be loaded.
 *
 * @param name - The id or the name of a scenario, or the path of a schedule or a trace.
 */
export async function debugNamed(name: string, options: NamedOptions): Promise<0 | 1> {
  const { folder, seed, raft } = options;
  requireSupport(usualLabs({ scenario: [name] }), 'debug');

  // A scenario of the service.
  const matching = serviceLabsWith(name);
  const labs = raft === undefined ? matching : onOwnRaft(matching, [raft]);
  if (labs.length > 0) return debugServiceScenario(labs, options);

  // A trace of the service. If a file has the name of a scenario, the name means the scenario.
  const isFile = existsSync(name) && !raftCourse.some((lab) => hasScenario(lab, name));
  if (isFile) {
    const text = await readRunText(name);
    if (isServiceTrace(text)) return debugServiceTrace(name, text, options);
  }

  // A scenario, a schedule or a trace of a Raft.
  checkWork(
    folder,
    allLabs.filter((lab) => hasScenario(lab, name)),
  );
  const code = await raftForDebugging(folder);
  if (code === null) return 1;
  await debugRaft(await findRun(name, code, seed), code, options);
  return 0;
}

/** Starts the debugger for the code's language. Only TypeScript has an `original`. */
function debugRaft(
  found: FoundRun,
  code: DebuggedSubmission,
  options: DebugOptions,
): Promise<void> {
  if (!('original' in code)) return debugGo(found, code, options);
  return debugRun(debuggedRaft(found, code), code, options);
}

function debugService(
  recording: ServiceRecording,
  title: string,
  code: DebuggedServiceCode,
  options: DebugOptions,
): Promise<void> {
  const run = debuggedService(recording, title, code);
  if ('original' in code) return debugRun(run, code, options);
  return debugGoService({ run, recording }, code, options);
}

function hasScenario({ scenarios }: Lab, name: string): boolean {
  return scenarios.some((one) => one.name === name);
}

/**
 * Returns the labs of the service that have a scenario of this id or name, each with only that scenario. If lab 2 has a
 * scenario of the same name, the name means that one, and the result is empty.
 */
function serviceLabsWith(name: string): readonly Lab[] {
  // The labs of the service are optional, so `usualLabs` includes one only for an id such as 3A.2.
  const isServiceId = serviceLabs(usualLabs({ scenario: [name] })).length > 0;
  if (isServiceId) return selectLabs({ from: services, scenario: [name] });
  if (raftCourse.some((lab) => hasScenario(lab, name))) return [];
  return services
    .map((lab) => ({ ...lab, scenarios: lab.scenarios.filter((one) => one.name === name) }))
    .filter(({ scenarios }) => scenarios.length > 0);
}

/** Debugs the one scenario of these service labs. If the student's Raft causes the failure, it debugs the Raft. */
async function debugServiceScenario(labs: readonly Lab[], options: NamedOptions): Promise<0 | 1> {
  const { folder, seed } = options;
  const all = labs.flatMap(({ scenarios }) => scenarios).filter(isServiceScenario);
  const [scenario, other] = all;
  if (scenario === undefined || other !== undefined) {
    const ids = all.map(({ id }) => id).join(', ');
    throw new UsageError(`Several labs have a scenario ${other?.name}. Name one of them: ${ids}.`);
  }
  await prepareWork(folder, labs);
  if (options.raft !== undefined) checkSubmission(folder);
  const code = await serviceForDebugging(folder);
  const raft = options.raft === undefined ? undefined : await raftForDebugging(folder);
  if (code === null || raft === null) return 1;
  const { title, service, ofRaft } = serviceRunToDebug(
    scenario,
    { subject: code.subject, raft: raft?.subject },
    seed,
  );
  if (raft !== undefined && ofRaft !== null) await debugRaft({ ...ofRaft, title }, raft, options);
  else await debugService(service, title, code, options);
  return 0;
}

async function debugServiceTrace(
  file: string,
  text: string,
  options: NamedOptions,
): Promise<0 | 1> {
  if (options.seed !== undefined) throw new UsageError(`${file} holds one run. Leave out --seed.`);
  const recording = await Promise.resolve(text)
    .then(readServiceTrace)
    .catch(refuseOn(TraceError, file));
  await prepareWork(options.folder, services);
  const code = await serviceForDebugging(options.folder);
  if (code === null) return 1;
  await debugService(recording, file, code, options);
  return 0;
}
