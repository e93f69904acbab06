import { describe, expect, it } from 'vitest';
import { mutants } from '../../mutants/mutants.ts';
import { temporaryFolder } from '../../sandbox/process/cleanup.ts';
import { shard } from '../../testing/exam.test-helper.ts';
import { closingLines, headingLines, openingLines } from './plain-output.ts';
import { roundOf, runOf } from './play-labs.test-helper.ts';

const SCREENS = [
  { columns: 100, rows: 48 },
  { columns: 80, rows: 24 },
];

/** The most lines of output that goes to no terminal, and is therefore not shortened. */
const PIPED_MAX = 46;

/** The known longer outputs. This one has the table and the messages of six servers. */
const LONGER: Readonly<Record<string, number>> = { 'silent-learner-is-never-retried': 55 };

const paint = (_: unknown, text: string) => text;

describe('a lab', () => {
  const some = mutants.filter((_, at) => at % 25 === 0);
  const killed = some.map(({ id, lab }) => [id, lab] as const);
  it.each(shard(killed))('fits on a screen if the Raft %s fails it', async (id, lab) => {
    const run = await runOf(lab, id);
    // A search saves its finding in this folder.
    const round = roundOf({ ...run, submission: { ...run.submission, folder: temporaryFolder() } });
    await round.play();
    const { results } = round;
    for (const size of SCREENS) {
      const output = { size, paint };
      const lines = [...openingLines(results, output), ...closingLines(results, output)];
      const text = lines.join('\n');
      const report = lines.findIndex((line) => line.startsWith(`${results.next?.grade.id} `));
      expect(report, text).not.toBe(-1);
      const lastParagraph = lines.slice(lines.lastIndexOf('')).join(' ');
      expect(lastParagraph).toMatch(/scenarios passed\. .* points/);
      // The shell's prompt needs a row too.
      expect(lines.length - report, text).toBeLessThan(size.rows);
    }
    const piped = [headingLines, openingLines, closingLines].flatMap((linesOf) =>
      linesOf(results, { size: null, paint }),
    );
    const firstToFix = piped.findLastIndex((line) => /^Fix \S+ first: /.test(line));
    expect(piped.length - Math.max(0, firstToFix)).toBeLessThanOrEqual(LONGER[id] ?? PIPED_MAX);
  });
});
