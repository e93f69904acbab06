/**
 * `raft-lab lab --coverage`: lists the lines of a Raft or a service that no scenario has run. It runs the scenarios on
 * a copy of the code with probes, which record each line that runs.
 */

import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { decodeText } from '../../base/decode.ts';
import { shortened } from '../../base/text/shortened.ts';
import { plainly } from '../../base/text/visible.ts';
import { counted } from '../../base/text/words.ts';
import { type CodeCoverage, coverageOf, type UnrunCode } from '../../diagnosis/coverage.ts';
import { goCoverage } from '../../diagnosis/go/go-coverage.ts';
import { isGo } from '../../diagnosis/go/go-lines.ts';
import { ProbedCode } from '../../diagnosis/probed-code.ts';
import { type Lab, raftLabs, serviceLabs } from '../../run/lab.ts';
import type { ScenarioGrade } from '../../run/points.ts';
import type { Subject } from '../../run/subject.ts';
import { isServiceScenario } from '../../service/scenario.ts';
import type { ServiceSubject } from '../../service/subject.ts';
import { playScenario } from '../../worker/local/in-process.ts';
import { withoutRules } from '../common/selection.ts';
import { print } from '../common/terminal.ts';
import { raftForDebugging, serviceForDebugging } from './load-code.ts';
import { playServiceScenario } from './service-run.ts';

const WIDTH = 80;
/** The columns that the quoted code gets even after a long path. */
const QUOTE_WIDTH_MIN = 30;

/**
 * Runs the scenarios of the labs, and prints the code that none of them ran. Returns whether all scenarios passed.
 *
 * @param options - `past` names the rules that are not judged.
 */
export async function printCoverage(
  labs: readonly Lab[],
  { folder, past = [] }: { readonly folder: string; readonly past?: readonly string[] },
): Promise<boolean> {
  const [rafts, services] = [raftLabs(withoutRules(labs, past)), serviceLabs(labs)];
  const passed: boolean[] = [];
  if (rafts.length > 0) passed.push(await coverRaft(rafts, folder));
  if (services.length > 0) passed.push(await coverService(services, folder));
  return passed.every(Boolean);
}

async function coverRaft(labs: readonly Lab[], folder: string): Promise<boolean> {
  const submission = await raftForDebugging(folder);
  if (submission === null) return false;
  const play = (subject: Subject): readonly ScenarioGrade[] =>
    labs.flatMap((lab) =>
      lab.scenarios.map((scenario) => playScenario(lab, scenario, { ...submission, subject })),
    );
  // Only TypeScript has an `original`. The rest of this function is for Go.
  if ('original' in submission) {
    const subject = new ProbedCode(submission.subject, { logs: false });
    return printUnrun(play(subject), coverageOf(subject), folder);
  }
  if (!isGo(submission.subject)) throw new Error('a ready module has no probes');
  const { probed } = submission.subject;
  const ran = new Set<number>();
  return printUnrun(play(probed.covering(ran)), goCoverage(probed.code, ran), folder);
}

async function coverService(labs: readonly Lab[], folder: string): Promise<boolean> {
  const code = await serviceForDebugging(folder);
  if (code === null) return false;
  const scenarios = labs.flatMap((lab) => lab.scenarios).filter(isServiceScenario);
  const play = (subject: ServiceSubject): readonly ScenarioGrade[] =>
    scenarios.map((scenario) => playServiceScenario(scenario, { subject }));
  if ('original' in code) {
    const subject = new ProbedCode(code.subject, { logs: false });
    return printUnrun(play(subject), coverageOf(subject), folder);
  }
  const { probed } = code.subject;
  if (probed === null) throw new Error('a ready module has no probes');
  const ran = new Set<number>();
  return printUnrun(play(probed.covering(ran)), goCoverage(probed.code, ran), folder);
}

/** Prints a line for each piece of code that never ran, and then the totals. Returns whether all scenarios passed. */
async function printUnrun(
  grades: readonly ScenarioGrade[],
  { all, ran, summary, unrun }: CodeCoverage,
  folder: string,
): Promise<boolean> {
  const passed = grades.filter(({ verdict }) => verdict === 'passed').length;
  const places = unrun.map((code) => placeOf(code, folder));
  const width = Math.max(...places.map(({ length }) => length));
  const lines = unrun.map(async (code, at) => {
    const head = `  ${places[at]?.padEnd(width)}  `;
    const text = await quoteUnrunCode(code, folder);
    const room = Math.max(QUOTE_WIDTH_MIN, WIDTH - head.length);
    return plainly(head + shortened(text, room));
  });
  const caveat =
    passed < grades.length ? ' A run ends at its failure, so later code may be listed.' : '';
  print([
    ...(unrun.length === 0
      ? []
      : ['No scenario ran this code:', ...(await Promise.all(lines)), '']),
    `${ran} of ${all} ${summary}`,
    `${passed} of ${counted(grades.length, 'scenario')} passed.${caveat}`,
  ]);
  return passed === grades.length;
}

/** `skeleton/log.ts:5-9`, which an editor can open. */
function placeOf({ place: { file, line }, lastLine }: UnrunCode, folder: string): string {
  return `${join(folder, file)}:${line}${lastLine > line ? `-${lastLine}` : ''}`;
}

async function quoteUnrunCode({ place, uncalled }: UnrunCode, folder: string): Promise<string> {
  if (uncalled !== null) return `all of ${uncalled}`;
  const lines = decodeText(await readFile(join(folder, place.file))).split(/\r\n?|\n/);
  return lines[place.line - 1]?.slice(place.column).trim() ?? '';
}
