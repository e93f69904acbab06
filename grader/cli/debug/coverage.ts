/** `raft-lab lab --coverage`: lists the lines of a Raft that no scenario has run. */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { coverageOf, type UnrunCode } from '../../debug/coverage.ts';
import { ProbedRaft } from '../../debug/probed-raft.ts';
import { playScenario } from '../../grade/local/in-process.ts';
import { plainly } from '../../report/terminal.ts';
import { counted } from '../../report/words.ts';
import type { Lab } from '../../run/lab.ts';
import { withoutRules } from '../common/selection.ts';
import { print } from '../common/terminal.ts';
import { loadForDebugging } from './load-raft.ts';

const WIDTH = 80;

/** Returns whether all scenarios passed. */
export async function printCoverage(
  labs: readonly Lab[],
  { folder, past = [] }: { readonly folder: string; readonly past?: readonly string[] },
): Promise<boolean> {
  const judging = withoutRules(labs, past);
  const submission = await loadForDebugging(folder);
  if (submission === null) return false;
  const subject = new ProbedRaft(submission.subject, { logs: false });
  const grades = judging.flatMap((lab) =>
    lab.scenarios.map((scenario) => playScenario(lab, scenario, { ...submission, subject })),
  );
  const passed = grades.filter(({ verdict }) => verdict === 'passed').length;
  const { all, ran, unrun } = coverageOf(subject);
  const places = unrun.map((code) => placeOf(code, folder));
  const width = Math.max(...places.map(({ length }) => length));
  const lines = unrun.map(async (code, at) => {
    const head = `  ${places[at]?.padEnd(width)}  `;
    const text = await textOf(code, folder);
    const room = Math.max(30, WIDTH - head.length);
    return plainly(head + (text.length > room ? `${text.slice(0, room - 1)}…` : text));
  });
  print([
    ...(unrun.length === 0
      ? []
      : ['No scenario ran this code:', ...(await Promise.all(lines)), '']),
    `${ran} of ${all} statements and branches ran. Functions that nothing uses do not count.`,
    `${passed} of ${counted(grades.length, 'scenario')} passed.${passed < grades.length ? ' A run ends at its failure, so later code may be listed.' : ''}`,
  ]);
  return passed === grades.length;
}

/** `skeleton/log.ts:5-9`, which an editor can open. */
function placeOf({ place: { file, line }, lastLine }: UnrunCode, folder: string): string {
  return `${join(folder, file)}:${line}${lastLine > line ? `-${lastLine}` : ''}`;
}

async function textOf({ place, uncalled }: UnrunCode, folder: string): Promise<string> {
  if (uncalled !== null) return `all of ${uncalled}`;
  const lines = (await readFile(join(folder, place.file), 'utf8'))
    .replace(/^\uFEFF/, '')
    .split(/\r\n?|\n/);
  return lines[place.line - 1]?.slice(place.column).trim() ?? '';
}
