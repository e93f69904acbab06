/** Compares the kit's checker with TLC on tabs, line ends and unusual characters. */
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execaSync } from 'execa';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { shard } from '../../../testing/exam.test-helper.ts';
import { compileModel } from '../check/model.ts';
import { SpecError } from '../error.ts';
import { tlaParser } from '../load.ts';
import { parseConfig } from '../syntax/config.ts';
import { embeddedVerdict, tlcVerdict } from './agreement.ts';
import { runTlc } from './run.ts';
import { generatedFormula, truthTable } from './white-space.test-helper.ts';

const hasJava = execaSync('java', ['-version'], { reject: false }).exitCode === 0;
const jar = hasJava ? (process.env['TLA2TOOLS_JAR'] ?? '') : '';
if (jar === '') {
  console.log('NOT CHECKED: that TLC agrees on white space (no Java, or no TLA2TOOLS_JAR).');
}

const parse = await tlaParser();

function moduleWith(body: string): string {
  return `---- MODULE M ----\nEXTENDS Naturals, Sequences, TLC\n${body}\n====\n`;
}

/** The strings that a module prints, or `null` if the checker refuses it. */
function printedByKit(text: string): string[] | null {
  const printed: string[] = [];
  const log = vi.spyOn(console, 'log').mockImplementation((line: string) => printed.push(line));
  try {
    compileModel(parse(text, 'M.tla'), parseConfig('', 'M.cfg'), () => null);
    return printed;
  } catch (error) {
    if (error instanceof SpecError) return null;
    throw error;
  } finally {
    log.mockRestore();
  }
}

async function temporaryFolder(): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), 'raft-lab-kit-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  return folder;
}

/** The strings that a module prints, or `null` if SANY refuses it. */
async function printedByTlc(text: string): Promise<string[] | null> {
  const folder = await temporaryFolder();
  const job = { name: 'M', root: 'M', config: '', modules: { 'M.tla': text } };
  const { ending, output } = await runTlc(folder, folder, job, { jar, workers: 1 });
  if (ending.kind === 'holds') return output.split(/\r?\n/).filter((line) => line.startsWith('"'));
  expect(output).toContain('Parsing or semantic analysis failed');
  return null;
}

const FORMULAS_PER_CASE = 250;
/** SANY stops at the first error, so each invalid formula needs its own run. */
const INVALID_PER_CASE = 5;

describe.skipIf(jar === '')('the checker and TLC', () => {
  it.each(shard([0, 1, 2, 3], []))('agree on the generated formulas of case %i', async (part) => {
    const bodies = Array.from({ length: FORMULAS_PER_CASE }, (_, at) => {
      const seed = part * FORMULAS_PER_CASE + at;
      return generatedFormula(`F${seed}`, seed) + truthTable(`F${seed}`);
    });
    const invalid = bodies.filter((body) => printedByKit(moduleWith(body)) === null);
    const valid = moduleWith(bodies.filter((body) => !invalid.includes(body)).join(''));
    const tables = await printedByTlc(valid);
    expect(tables).toHaveLength(bodies.length - invalid.length);
    expect(printedByKit(valid)).toEqual(tables);
    expect(invalid.length).toBeGreaterThanOrEqual(INVALID_PER_CASE);
    for (const body of invalid.slice(0, INVALID_PER_CASE)) {
      expect(await printedByTlc(moduleWith(body)), body).toBeNull();
    }
  });

  const PRINTS = moduleWith('ASSUME PrintT("one")');
  const withGap = (gap: string): string => PRINTS.replace('ASSUME ', `ASSUME${gap}`);

  const ACCEPTED_BY_BOTH = [
    ['a byte order mark', `\uFEFF${PRINTS}`],
    ['unusual spaces around the module', `\f\u2003\u2028${PRINTS}\u3000\f\x1A`],
    ['a NUL in a comment', withGap('(* \0 *)')],
    ['a CR after a comment', withGap(' \\* comment\r')],
    ['a tab in a string', moduleWith('ASSUME PrintT(ToString(Len("a\tb")))')],
  ] as const;

  it.each(shard(ACCEPTED_BY_BOTH, []))('accept %s', async (_, text) => {
    expect(printedByKit(text)).toHaveLength(1);
    expect(printedByKit(text)).toEqual(await printedByTlc(text));
  });

  // docs/look-up/tla-checker.md lists the differences.
  const REFUSED_BY_TLC = [
    ['a no-break space', withGap('\u00A0'), null],
    ['a byte order mark in a formula', withGap(' \uFEFF'), null],
    ['a CR in a string', PRINTS.replace('one', 'o\rne'), null],
    ['a form feed', withGap('\f'), ['"one"']],
    ['a vertical tab', withGap('\v'), ['"one"']],
    [
      'an item that goes on left of its bullet',
      moduleWith('ASSUME /\\ (PrintT("one")\n  )'),
      ['"one"'],
    ],
    ['a wide character in a string', PRINTS.replace('one', '漢'), ['"漢"']],
  ] as const;

  it.each(shard(REFUSED_BY_TLC, []))('treat %s as the manual says', async (_, text, printed) => {
    expect(await printedByTlc(text)).toBeNull();
    expect(printedByKit(text)).toEqual(printed);
  });

  it.each(shard(['\t', '\r', '\f', '\u00A0', '\uFEFF'], []))(
    'read a configuration past %j',
    async (gap) => {
      const folder = await temporaryFolder();
      const text = moduleWith("VARIABLE x\nInit == x = 0\nNext == x' = 1\nZero == x = 0");
      const config = `INIT Init NEXT Next${gap}INVARIANT Zero\n`;
      const model = { folder, job: { name: 'M', root: 'M', config, modules: { 'M.tla': text } } };
      const { verdict } = await tlcVerdict(model, { jar, out: folder });
      expect(verdict.violated).toBe('Zero');
      expect(await embeddedVerdict(model)).toEqual(verdict);
    },
  );
});
