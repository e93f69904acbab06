/** Compares the grade of a wrong Raft in Go with the failure of its twin in TypeScript. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { expect } from 'vitest';
import { inLanguage } from '../../run/in-language.ts';
import { play } from '../../run/play.ts';
import type { Grade } from '../../run/points.ts';
import { shortestRun } from '../../run/search/shortest-run.ts';
import type { RunResult } from '../../run/verdict.ts';
import { load } from '../../sandbox/load/load.ts';
import { goCopy } from '../../testing/go.test-helper.ts';
import { raftLab } from '../../testing/run.test-helper.ts';
import type { FlightData } from '../../viewer/recorder/flight.ts';
import { labOf } from '../labs.ts';
import { mutants } from '../mutants.ts';
import { codeOf } from '../mutation-test.ts';
import { goTwins, twinFailures } from './twins.test-helper.ts';

/** Expects the twin's failure at the same event, in Go's names, a shortest run of its length, and a picture. */
export async function expectFailureOfTwin(id: string): Promise<{ text: string; folder: string }> {
  const { result, shortest } = await failureOfMutant(id);
  const { scenario, seed, verdict, server, events } = result;
  const rule = result.rule && { ...result.rule, sentence: inLanguage(result.rule.sentence, 'go') };
  const folder = goCopy(goTwins[id]);
  const json = join(folder, 'grade.json');
  const run = [`--scenario=${scenario}`, `--seed=${seed}`, '--seeds=1', '--jobs=1'];
  // The full report has the length of the shortest run.
  const trace = `--trace=${join(folder, 'trace.jsonl')}`;
  const { code, text } = await raftLab('grade', folder, ...run, trace, '--json', json);
  expect(code, text).toBe(1);
  const grade: Grade = JSON.parse(readFileSync(json, 'utf8'));
  expect(grade.labs[0]?.scenarios[0]?.failure).toMatchObject({ verdict, rule, server, events });
  const [, path = ''] = / in your browser: (.*)/.exec(text) ?? [];
  const [, data = ''] = /id="flight">([^<]*)/.exec(readFileSync(path, 'utf8')) ?? [];
  const picture: FlightData = JSON.parse(gunzipSync(Buffer.from(data, 'base64')).toString());
  expect(picture.about.title).toContain(scenario);
  const [, steps] = /The shortest run that .*: ([\d,]+) steps?\n/.exec(text) ?? [];
  expect(steps?.replaceAll(',', ''), text).toBe(shortest?.toString());
  expect(shortest === undefined ? picture.whole : picture.shortest).not.toBeNull();
  return { text, folder };
}

/** The first failure of a mutant in its scenario, and the number of steps in its shortest run. */
async function failureOfMutant(
  id: string,
): Promise<{ result: RunResult; shortest: number | undefined }> {
  const mutant = mutants.find((one) => one.id === id);
  if (mutant === undefined) throw new Error(`there is no mutant ${id}`);
  const { properties, scenarios } = labOf(mutant);
  const [killer, cause] = twinFailures[id] ?? expect.fail(`add ${id} to twinFailures`);
  const scenario = scenarios.find((one) => one.id === killer);
  const subject = load(await codeOf(mutant));
  for (let seed = 1; scenario !== undefined && seed <= scenario.seeds; seed++) {
    const result = play({ subject, properties, scenario, seed, record: true });
    if (result.verdict === 'passed') continue;
    expect(result.rule?.id ?? result.verdict).toBe(cause);
    const shortest = shortestRun(result, { subject, properties });
    return { result, shortest: shortest?.schedule.steps.length };
  }
  throw new Error(`${id} passes ${killer}`);
}
