import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { buildProgram } from '../grade/build.ts';
import { compileScenarios } from '../practice/own-scenarios/compile.ts';
import { runStudentTests, type TestRun } from '../practice/own-scenarios/run-tests.ts';
import { scoreLines, scoreOf, testRunLines } from '../practice/own-scenarios/score.ts';
import { readSubjects, subjectsText } from '../practice/own-scenarios/test-subjects.ts';
import { unpainted } from '../run/report/terminal.ts';
import { load } from '../sandbox/load/load.ts';
import { writeSubmission } from '../sandbox/submissions.test-helper.ts';
import { expectQuote, INDENTED_BLOCK } from '../testing/quotes.test-helper.ts';
import { buildSubjects, ofKind, subjects } from './test-subjects.test-helper.ts';

const REFERENCE = fileURLToPath(new URL('../../reference/', import.meta.url));
const EXAMPLE = fileURLToPath(new URL('../../labs/2T/scenarios.ts', import.meta.url));

buildSubjects();

describe('the subjects', () => {
  it('is one file that can be read again', () => {
    expect(readSubjects(subjectsText(subjects))).toEqual(subjects);
    expect(readSubjects('{"version":2,"rafts":[{}]}')).toBe(null);
    expect(readSubjects('no JSON')).toBe(null);
  });

  it('are ten correct and twenty wrong Rafts', () => {
    expect(ofKind('right').length).toBe(10);
    expect(ofKind('wrong').length).toBe(20);
    expect(new Set(subjects.rafts.map(({ id }) => id)).size).toBe(30);
  });

  it('have nothing of the labs after 2B', () => {
    const later = /persist|restore|PreVote|conflictIndex|lastIncluded|"configuration"/;
    expect(subjects.rafts.filter(({ bundle }) => later.test(bundle.code))).toEqual([]);
  });

  it('has no line, no comment and no function name of the reference', () => {
    const text = readdirSync(REFERENCE)
      .filter((file) => file.endsWith('.ts') && !file.includes('.test'))
      .map((file) => readFileSync(`${REFERENCE}/${file}`, 'utf8'))
      .join('\n');
    const names = [...text.matchAll(/^(?:export )?function (\w+)/gm)].map(([, name = '']) => name);
    const handlers = new Set(
      Object.keys(load(subjects.rafts[0]?.bundle ?? emptyBundle).boot().raft),
    );
    const own = names.filter((name) => !handlers.has(name));
    expect(own.length).toBeGreaterThan(40);
    for (const { bundle } of subjects.rafts) {
      expect(bundle.code.trim().split('\n').length).toBeLessThan(5);
      expect(bundle).not.toHaveProperty('sources');
      expect(bundle.sourceMap).not.toMatch(/reference|\.ts/);
      expect(own.filter((name) => new RegExp(`\\b${name}\\(`).test(bundle.code))).toEqual([]);
    }
  });
});

/** Expects that the handout quotes the result of the first scenario alone. */
function expectQuoted(whole: TestRun): void {
  const rafts = whole.rafts.map((one) => ({
    ...one,
    rejections: one.rejections.filter(({ scenario }) => scenario.id === 'T.1'),
  }));
  const run = { ...whole, rafts, scenarios: whole.scenarios.slice(0, 1) };
  expect(scoreOf(run).exposed).toBe(4);
  const lines = [testRunLines, scoreLines].flatMap((format) => format(run, unpainted));
  const from = (id: string) => lines.slice(lines.findIndex((line) => line.includes(id)));
  const [survivor = '', story = ''] = from('same-candidate-is-refused');
  const shown = [
    ...lines.slice(0, 2),
    '...',
    ...from('half-is-a-majority').slice(0, 2),
    survivor,
    story.replace(/,.*/s, ', ...'),
    '...',
    ...from('T.1 two-sides'),
  ];
  expectQuote(
    { page: 'labs/2T/README.md', after: 'With only `two-sides`', pattern: INDENTED_BLOCK },
    shown.join('\n').replace(/^(?=.)/gm, '    '),
  );
}

/** The given file, with the worked scenario where the handout says to put it. */
async function withWorkedScenario(): Promise<string> {
  const handout = readFileSync(join(dirname(EXAMPLE), 'README.md'), 'utf8');
  const [, worked] = /^```ts\n(.*?)^```/ms.exec(handout) ?? [];
  const text = readFileSync(EXAMPLE, 'utf8')
    .replace('export const scenarios', (list) => `${worked}${list}`)
    .replace('[twoSides]', '[twoSides, emptyLog]')
    .replaceAll("from '../", `from '${dirname(EXAMPLE)}/../`);
  return join(await writeSubmission({ 'scenarios.ts': text }), 'scenarios.ts');
}

describe('the example, with the scenario of the handout,', () => {
  it('exposes some wrong Rafts and rejects no correct one', { tags: 'renew' }, async () => {
    const program = await buildProgram('grader/practice/own-scenarios/worker.ts');
    const script = await compileScenarios(await withWorkedScenario());
    const run = await runStudentTests({ subjects, program, script, sandbox: 'process' });
    const { rafts, setAside } = run;
    expect(setAside).toEqual([]);
    const rejected = rafts.filter(({ rejections }) => rejections.length > 0);
    expect(rejected.map(({ raft }) => raft.id)).toContain('half-is-a-majority');
    const voter = rejected.find(({ raft }) => raft.id === 'any-log-wins');
    expect(voter?.rejections).toMatchObject([{ scenario: { id: 'T.2' }, rule: 'up-to-date' }]);
    expect(rejected.filter(({ raft }) => raft.kind === 'right')).toEqual([]);
    expectQuoted(run);
  });
});

const emptyBundle = { name: '', code: '', sourceMap: '', insertions: [] };
