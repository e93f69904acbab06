import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { type TerminalSize, widthOf } from '../../base/text/columns.ts';
import {
  MISTAKE_NAMES,
  MISTAKES,
  type MistakeName,
  studentRaft,
} from '../../mutants/student.test-helper.ts';
import { hintsFor } from '../../practice/round/hints.ts';
import { type LabChoice, type LabResults, noResults } from '../../practice/round/results.ts';
import { LabRound } from '../../practice/round/round.ts';
import type { Workers } from '../../practice/round/runner.ts';
import { isFaultyStep } from '../../run/report/blocks.ts';
import { headlineOf } from '../../run/report/failure-text.ts';
import { quotedRows } from '../../run/report/quoted-lines.ts';
import { unpainted } from '../../run/report/terminal.ts';
import { shard } from '../../testing/exam.test-helper.ts';
import { resultsWithPaths } from '../common/code-paths.ts';
import { selectByName, selectLabs } from '../common/selection.ts';
import { inFiles } from '../lab/in-files.ts';
import { closingLines, openingLines } from '../lab/plain-output.ts';
import { inThisProcess, inWorkers } from '../lab/workers.ts';
import { afterKey } from './keys.ts';
import { screenRows } from './screen.ts';
import type { ScreenState } from './views.ts';

const USUAL = { columns: 80, rows: 24 };

/** Plays until the next failure has its steps. */
async function firstReport(choice: LabChoice, workers: Workers): Promise<LabResults> {
  const running = new AbortController();
  const onResults = ({ next }: LabResults): void => {
    if (next?.failure?.steps !== undefined) running.abort();
  };
  const round = new LabRound(choice, {
    workers,
    keeper: inFiles,
    signal: running.signal,
    onResults,
  });
  await round.play().catch((error: unknown) => {
    if (!running.signal.aborted) throw error;
  });
  return round.results;
}

function stateOf(results: LabResults): ScreenState {
  return { results, view: 'verdict', scroll: 0, hint: null, notice: null, usualFolder: 'skeleton' };
}

/** The words of some rows, without their breaks. */
function wordsOf(rows: readonly string[]): string {
  return rows.join(' ').replace(/\s+/g, ' ');
}

/** The rows that end although the first word of their continuation would fit. */
function brokenEarly(rows: readonly string[], columns: number): readonly string[] {
  return rows.filter((row, at) => {
    const [, word] = /^ {10,}(\S+)/.exec(rows[at + 1] ?? '') ?? [];
    return word !== undefined && widthOf(`${row} ${word}`) <= columns;
  });
}

/** `> #29` */
function failingStepOf({ next }: LabResults): string | undefined {
  const faulty = next?.failure?.keySteps?.find(isFaultyStep);
  return faulty && `> #${faulty.n}`;
}

describe('the screen', () => {
  let state: ScreenState;
  beforeAll(async () => {
    const labs = selectLabs({ scenario: ['2A.6', '2A.11'] });
    const choice = { labs, folder: await studentRaft('log'), isWhole: true, past: [], earlier: [] };
    state = stateOf({ ...(await firstReport(choice, inThisProcess)), isPlaying: false });
  });
  const after = (keys: readonly string[], size: TerminalSize = USUAL, from = state) =>
    screenRows(
      keys.reduce((now, key) => afterKey(now, key, size), from),
      size,
      unpainted,
    );

  it('fits every size, in every view', () => {
    for (const columns of [1, 20, 47, 80, 200]) {
      for (const rows of [1, 3, 8, 14, 60]) {
        for (const keys of [[], ['f', 'end'], ['l'], ['h']]) {
          const screen = after(keys, { columns, rows });
          expect(screen).toHaveLength(rows);
          expect(Math.max(...screen.map(widthOf))).toBeLessThanOrEqual(columns);
        }
      }
    }
  });

  it.each([2, 5, 8, 14, 24, 60])('has the verdict and the failing step in %i rows', (rows) => {
    const words = wordsOf(after([], { columns: 60, rows }));
    expect(words).toContain('s2 voted for s3');
    expect(words).toContain(`${failingStepOf(state.results)}: s2 (candidate`);
  });

  it('has the progress above, and the keys below', () => {
    const screen = after([]);
    expect(screen[0]).toMatch(/^Lab 2A Leader election +2A 1\/\d+ {2}2B · /);
    expect(screen[1]).toMatch(/^✓✗ Step \d+ of \d+: /);
    expect(screen[23]).toBe('r rerun  h hint  f full report  o picture  l list  d debug  q quit');
  });

  it('offers the next lab while a save is played, until a scenario fails', () => {
    const replayed = { ...noResults(state.results), passedBefore: new Set(['2A.6', '2A.11']) };
    const keysWith = (change: Partial<LabResults>) =>
      after([], USUAL, stateOf({ ...replayed, ...change }))[23];
    expect(keysWith({})).toContain('n next lab');
    expect(keysWith({ next: state.results.next })).not.toContain('  n ');
    expect(keysWith({ passedBefore: new Set(['2A.6']) })).not.toContain('  n ');
  });

  it('shows a hint stage by stage, the list, and the full report, and goes back', () => {
    const stages = hintsFor('2A.11');
    const keys: string[] = [];
    for (const [at, [heading]] of stages.entries()) {
      keys.push('h');
      expect(wordsOf(after(keys))).toContain(`Hint ${at + 1} of ${stages.length}. ${heading}`);
    }
    expect(after([...keys, 'h'])).toEqual(after(['h']));
    expect(wordsOf(after(['l']))).toContain('✗ 2A.11 one-vote-per-term: wrong');
    expect(wordsOf(after(['f', 'end']))).toContain('Run it again: npx raft-lab grade');
    expect(after(['f', 'end', 'down', 'up'])).toEqual(after(['f', 'end', 'up']));
    expect(after(['f', 'escape'])).toEqual(after([]));
  });

  it('shows type errors first, and the text of students as text', () => {
    const text = '\x1b[2J\r\u202E語🔥\n'.repeat(30);
    const results = {
      ...state.results,
      typeErrors: [`log.ts:3: ${text}`],
      changed: text,
      isPlaying: true,
    };
    const screen = after([], USUAL, stateOf(results));
    expect(screen[3]).toMatch(/^Type error: \S+\/log\.ts:3: /);
    expect(wordsOf(screen)).toContain('s2 voted for s3');
    const all = [...screen, ...after([], USUAL, stateOf({ ...results, problem: text }))];
    expect(all.join('')).not.toMatch(/[\p{Cc}\u202E]/u);
    expect(Math.max(...all.map(widthOf))).toBe(80);
  });
});

describe('in 80 columns and 24 rows', () => {
  let workers: Workers;
  beforeAll(async () => {
    workers = await inWorkers(1);
  });
  afterAll(() => workers.close());

  async function resultsOf(name: MistakeName): Promise<LabResults> {
    const [labs, folder] = [selectByName(MISTAKES[name].lab), await studentRaft(name)];
    return await firstReport({ labs, folder, isWhole: true, past: [], earlier: [] }, workers);
  }

  it.each(shard(MISTAKE_NAMES))(
    'the mistake %s shows its verdict, and no line breaks twice',
    async (name) => {
      const results = await resultsOf(name);
      const { problem, next } = resultsWithPaths(results);
      const verdict = wordsOf([problem ?? headlineOf(next?.failure?.run ?? expect.fail())]);
      const screen = screenRows(stateOf(results), USUAL, unpainted);
      const plain = [openingLines, closingLines]
        .flatMap((lines) => lines(results, { size: USUAL, paint: unpainted }))
        .slice(-(USUAL.rows - 1));
      const { crash = [], quote = [] } = next?.failure?.focus ?? {};
      const [first] = [...crash, ...quote];
      if (first) expect(wordsOf(screen)).toContain(wordsOf(quotedRows(first)));
      for (const rows of [screen, plain]) {
        expect(wordsOf(rows)).toContain(verdict);
        expect(wordsOf(rows)).toContain(failingStepOf(results) ?? verdict);
        expect(brokenEarly(rows, 80)).toEqual([]);
        // The terminal breaks a long command, once.
        expect(rows.filter((row) => widthOf(row) > 80 && !row.trim().startsWith('npx '))).toEqual(
          [],
        );
      }
      expect(Math.max(...screen.map(widthOf))).toBeLessThanOrEqual(80);
      const named =
        screen
          .slice(2)
          .join(' ')
          .match(/\b2[A-E]\.\d+/g) ?? [];
      expect([...new Set(named)]).toEqual(next === null ? [] : [next.grade.id]);
    },
  );
});
