/** The points and the first reports of wrong services in Go, beside those of their twins in TypeScript. */
import { expect, it } from 'vitest';
import { describeSlow, LONG_MS, shard } from '../../testing/exam.test-helper.ts';
import { GO_SOLUTION, goCopy } from '../../testing/go.test-helper.ts';
import { typeScriptIn } from '../../testing/go-words.test-helper.ts';
import { loadAnyService } from '../../worker/load-any-service.ts';
import { compile } from '../../worker/local/compile.ts';
import { type CensusRow, censusRow, checkCensus } from '../reports/census.test-helper.ts';
import {
  firstServiceReport,
  mutantMistakes,
  serviceRowOf,
} from '../reports/service-census.test-helper.ts';
import { hostOf, wrongServices } from '../services.ts';
import { graded, namesChange, REFERENCE } from './graded.test-helper.ts';
import { goHosts, goServices, inGo, withGlobals } from './services.test-helper.ts';
import { goSlips } from './twins.test-helper.ts';

const twins = wrongServices.filter(({ id }) => id in goServices);
const sample = twins.filter(({ id }) => id === 'empty-value-is-no-value');

/** Their reports need not name a line of a changed function. */
const WITHOUT_LINE: readonly string[] = ['follows-hints-without-a-pause', 'remembers-every-term'];
const NAMED_OR_LISTED = /^(sentence|list)$/;

it.each(shard(twins, sample))(
  '$id has the points of its twin',
  { timeout: LONG_MS },
  async (twin) => {
    const { id, lab, edits } = twin;
    const go = await graded(
      goCopy(goHosts[lab], GO_SOLUTION),
      goServices[id] ?? [],
      `--lab=${lab}`,
    );
    const typescript = await graded(goCopy(hostOf(twin), REFERENCE), edits, `--lab=${lab}`);
    expect.soft(go.points).toBeLessThan(100);
    expect.soft(go.points).toBe(typescript.points);
    expect.soft(typeScriptIn(go.report, true)).toEqual([]);
    if (WITHOUT_LINE.includes(id)) return;
    // A report that names only other functions must have the changed one in the listing of its event.
    const [mistake = expect.fail(id)] = mutantMistakes(lab).filter((one) => one.id === id);
    if (!namesChange(go)) expect.soft((await goRowOf(id, lab)).kind, 'Go').toMatch(NAMED_OR_LISTED);
    if (!namesChange(typescript))
      expect.soft((await serviceRowOf(mistake))?.kind, 'TypeScript').toMatch(NAMED_OR_LISTED);
  },
);

/** The first report of a twin or a slip. */
async function goRowOf(id: string, lab: string): Promise<CensusRow> {
  const right = id in goServices ? (goHosts[lab] ?? []) : [];
  const wrong = [...right, ...(goServices[id] ?? goSlips[id]?.edits ?? [])];
  const subject = loadAnyService(await compile(goCopy(wrong), { main: 'kv.ts' }), {});
  const report = firstServiceReport(lab, subject) ?? expect.fail(`${id} passes`);
  return censusRow(id, report, { folder: GO_SOLUTION, right, wrong });
}

describeSlow('the census of lab 3 in Go', () => {
  it('finds the changed line in the pictures', { timeout: LONG_MS }, async () => {
    const reports: CensusRow[] = [];
    for (const { id, lab } of twins) reports.push(await goRowOf(id, lab));
    for (const [id, { scenario }] of Object.entries(goSlips))
      if (scenario.startsWith('3')) reports.push(await goRowOf(id, scenario.slice(0, 2)));
    checkCensus('Services in Go', reports, [8, 13]);
  });
});

describeSlow('a debug log in a global variable', () => {
  const gradedWith = (line: string) =>
    graded(goCopy(withGlobals('var seen []string', line)), [], '--scenario=3C.7');
  const logs = 'seen = append(seen, string(text))';

  it('fails if it keeps growing', { timeout: LONG_MS }, async () => {
    const { report } = await gradedWith(logs);
    expect(report).toMatch(/variable `seen` \(kv.globals.go:2\) has grown.* limit is 500000/);
  });

  it('passes if it keeps its last lines', async () => {
    expect((await gradedWith(`${logs}; if len(seen) > 3_000 { seen = seen[1:] }`)).points).toBe(4);
  });
});

describeSlow('a service in Go', () => {
  it('a report names the loop over a map that changes a step', async () => {
    const edit = inGo.sessions(
      ' || session.usedAt < r.sessions[oldest].usedAt',
      ' && session.id > 0',
    );
    const { report, changed } = await graded(GO_SOLUTION, [edit], '--scenario=3C.8');
    expect(changed).toContain(
      / loops over a map at (\S+)\. .*Verdict: nondeterministic/.exec(report)?.[1],
    );
  });
});
