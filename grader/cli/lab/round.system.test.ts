import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { buildPrograms } from '../../grade/build.ts';
import { Session } from '../../grade/session.ts';
import { type StudentMistake, studentRaft } from '../../mutants/student.test-helper.ts';
import { type LabChoice, type LabResults, labGradeOf } from '../../practice/round/results.ts';
import { LabRound } from '../../practice/round/round.ts';
import type { RoundOptions } from '../../practice/round/round-options.ts';
import type { Workers } from '../../practice/round/runner.ts';
import { unpainted } from '../../run/report/terminal.ts';
import { selectByName, selectLabs } from '../common/selection.ts';
import { inFiles } from './in-files.ts';
import { closingLines } from './plain-output.ts';
import { inThisProcess, inWorkers } from './workers.ts';

function choiceOf(folder: string, ...scenario: string[]): LabChoice {
  return { labs: selectLabs({ scenario }), folder, isWhole: false, past: [], earlier: [] };
}

async function played(
  choice: LabChoice,
  options: Partial<RoundOptions>,
  first?: string,
): Promise<LabResults> {
  const { signal } = new AbortController();
  const round = new LabRound(choice, {
    workers: inThisProcess,
    keeper: inFiles,
    signal,
    ...options,
  });
  await round.play(first);
  return round.results;
}

/** Puts a statement at the start of `electionTimeout`. */
function withStatement(statement: string): StudentMistake {
  const find = 'electionTimeout(state: ServerState, env: Environment): Step {';
  const place = { lab: '2A', file: 'election.ts', within: 'electionTimeout' };
  return { ...place, find, replace: `${find} ${statement}` };
}

it('the last failure is played first, and its verdict comes before any other', async () => {
  const seen: string[] = [];
  const onResults = ({ grades, next }: LabResults): void => {
    if (next !== null) seen.push([...grades.keys()].join());
  };
  const choice = choiceOf(await studentRaft('log'), '2A.6', '2A.11');
  await played(choice, { onResults }, '2A.11');
  expect(seen[0]).toBe('2A.11');
  expect(seen.at(-1)).toBe('2A.11,2A.6');
});

it('finished labs end in "done", and not in a report about a lab that is not begun', async () => {
  const choice = choiceOf(await studentRaft(), '2A.6', '2B.1', '2C.1', '2D.1', '2E.1', '2E.8');
  const results = await played({ ...choice, isWhole: true }, {});
  const lines = closingLines(results, { size: null, paint: unpainted });
  expect(lines.at(-6)).toMatch(/^Labs 2A to 2D are done: (\d+) of \1 points\. What to try next:$/);
  expect(lines.at(-5)).toContain('npx raft-lab lab 2E --watch');
  expect(lines.at(-1)).toContain('npx raft-lab lab 2D --questions');
  expect(lines.at(-7)).toMatch(/^Read steps 6 to 7 of lab 2D too/);
  expect(lines).toHaveLength(14);
});

describe('a worker', () => {
  let workers: Workers;
  beforeAll(async () => {
    workers = await inWorkers(1);
  });
  afterAll(() => workers.close());

  it('gives the grades of `grade`', async () => {
    const [labs, folder] = [selectByName('2A'), await studentRaft('typo-state')];
    const results = await played(
      { labs, folder, isWhole: true, past: [], earlier: [] },
      { workers },
    );
    const programs = await buildPrograms();
    const session = await Session.open({
      folder,
      labs,
      programs,
      seedChoice: { firstSeed: 1 },
      jobs: 1,
    });
    const grade = await session.grade().finally(() => session.close());
    expect(labs.map((lab) => labGradeOf(lab, results))).toEqual(grade.labs);
  });

  it('keeps nothing of the code that it played before', async () => {
    const verdictOf = async (statement: string) => {
      const choice = choiceOf(await studentRaft(withStatement(statement)), '2A.6');
      return (await played(choice, { workers })).grades.get('2A.6')?.verdict;
    };
    expect(await verdictOf('Array.prototype.last = () => 1;')).toBe('crashed');
    expect(await verdictOf('console.last = () => 1; console.last();')).toBe('passed');
    expect(await verdictOf('console.last();')).toBe('crashed');
  });

  it.each(['.push', '.toString', '[Symbol.iterator]'])(
    'lets code assign %s of its own array',
    async (member) => {
      const statement = `const own: any = []; own${member} = () => 1;`;
      const choice = choiceOf(await studentRaft(withStatement(statement)), '2A.6');
      expect((await played(choice, { workers })).grades.get('2A.6')?.verdict).toBe('passed');
    },
  );

  it('drops an outdated round, even if it hangs in a built-in function', async () => {
    const hanging = await studentRaft(
      withStatement("if (env.servers.length > 1) /(a+)+b/.test('a'.repeat(99));"),
    );
    const running = new AbortController();
    // The worker has the next scenario when the result of this one arrives.
    const onResults = ({ grades }: LabResults): void => {
      if (grades.has('2A.6')) setImmediate(() => running.abort());
    };
    const choice = choiceOf(hanging, '2A.6', '2A.7');
    await expect(played(choice, { workers, signal: running.signal, onResults })).rejects.toThrow(
      /aborted/,
    );
    const { grades } = await played({ ...choice, folder: await studentRaft() }, { workers });
    expect([...grades.values()].map(({ verdict }) => verdict)).toEqual(['passed', 'passed']);
  });
});
