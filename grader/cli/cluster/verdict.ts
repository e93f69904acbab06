/**
 * Judges a run of real servers, and prints the result. The servers have recorded their inputs. Replaying these gives a
 * trace, which is checked by the same properties as a simulated run.
 */

import { withChunks } from '../../checkers/extensions/chunks.ts';
import { durability, safetyProperties } from '../../checkers/index.ts';
import { writeKitFile } from '../../output/file.ts';
import type { RealCluster } from '../../real-cluster/real-cluster.ts';
import { judgeRealRun, type RealResult, type RealRun } from '../../real-cluster/recorded-run.ts';
import { withShortCommands } from '../../real-cluster/short-commands.ts';
import { gradeScenario } from '../../run/points.ts';
import { shellWord } from '../../run/report/replay-hint.ts';
import { failureReport } from '../../run/report/terminal.ts';
import type { Subject } from '../../run/subject.ts';
import { exportOf } from '../../trace/disks.ts';
import type { RunInfo } from '../../trace/event.ts';
import { toLines, traceText } from '../../trace/file.ts';
import { LineWriter } from '../../trace/lines.ts';
import { quietly } from '../../worker/console.ts';
import { describeFailedRun } from '../../worker/describe/describe-run.ts';
import { savePicture, withPicture } from '../common/picture.ts';
import { counted, paint, print } from '../common/terminal.ts';
import { inProject } from '../places.ts';

/** A failure on real servers is reported as a failed scenario worth 0 points. */
const ABOUT = {
  name: 'real-servers',
  title: 'Real servers follow the same rules as simulated ones',
  kind: 'safety',
  points: 0,
} as const;

/** The maximum length of a saved trace, in characters. Browsers cannot display a longer one. */
const TRACE_MAX = 20_000_000;

interface RealRunOptions {
  /** Names the files, so that one command does not overwrite those of the other. */
  readonly command: 'cluster' | 'torture';
  readonly folder: string;
  readonly subject: Subject;
}

/** Prints the broken rule with the shortest run that breaks it, or that no rule was broken. Returns the exit code. */
export async function reportRealRun(
  real: RealRun,
  { command, folder, subject }: RealRunOptions,
): Promise<0 | 1> {
  const rules = [...safetyProperties, durability];
  // The export `pipelined` sends snapshots in chunks, which the rules must allow for.
  const properties = exportOf(real.run) === 'pipelined' ? withChunks(rules) : rules;
  const judged = { subject, properties };
  const result = quietly(() => judgeRealRun(real, judged));
  const whole = quietly(() => traceOf(real.run, result));
  const events = counted(result.events, 'event');
  if (result.verdict === 'passed') {
    print([`Your Raft broke no rule in ${events}.`]);
    if (result.isCut) print(['The later events are not checked, because a recording was full.']);
    if (whole !== null) {
      const traces = { shortest: null, whole: shortenCommands(whole) };
      const about = { title: 'Real servers', story: '', specification: [], replay: null };
      const picture = await savePicture({ ...about, traces }, inProject(`out/${command}.html`));
      print([`See the run in your browser: ${picture}`]);
    }
  } else {
    const { steps, listing, shorter } = describeFailedRun(result, judged);
    const details = {
      scenario: gradeScenario({ ...ABOUT, id: command }, [result]),
      // If a shorter run fails too, `steps` describes that run. The text must then come from it as well.
      run: { ...result, text: shorter?.ended?.text ?? result.text },
      steps,
      listing,
      replay: null,
    };
    const shortest = shorter === null ? null : shortenCommands(traceText(shorter));
    const traces = { shortest, whole: whole === null ? null : shortenCommands(whole) };
    print(failureReport(await withPicture(details, traces), paint));
  }
  if (whole === null) {
    print(['The run is too long to save as a trace.']);
  } else {
    const trace = inProject(`out/${command}.jsonl`);
    writeKitFile(trace, `${whole}\n`);
    print([`Run it again: npx raft-lab replay ${trace} ${shellWord(folder)}`]);
  }
  return result.verdict === 'passed' ? 0 : 1;
}

/** Prints the first failure of a handler in `kv.ts`, if there was one. Returns the exit code. */
export function reportService({ serviceFailure }: RealCluster): 0 | 1 {
  if (serviceFailure === null) return 0;
  print([`Your service failed: ${serviceFailure}`]);
  return 1;
}

/** Prepares a trace for the picture, by replacing each command with just the clients' requests in it. */
function shortenCommands(trace: string): string {
  const lines = trace.split('\n');
  return lines.map((line) => JSON.stringify(JSON.parse(line), withShortCommands)).join('\n');
}

/** The trace of the run, or `null` if it is too long. */
function traceOf(run: RunInfo, result: RealResult): string | null {
  // A first pass only measures the length. `toLines` also computes the trace's hash, which reads the whole snapshot at
  // each event. That is slow, and would be wasted on a trace that is too long.
  const writer = new LineWriter();
  let length = 0;
  for (const event of result.replay()) {
    length += JSON.stringify(writer.lineOf(event)).length + 1;
    if (length > TRACE_MAX) return null;
  }
  return [...toLines(run, result.replay(), result)].join('\n');
}
