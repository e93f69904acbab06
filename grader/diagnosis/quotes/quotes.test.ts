import { expect, it } from 'vitest';
import { quotedRows } from '../../run/report/quoted-lines.ts';
import { bundle } from '../../sandbox/compile/bundle.ts';
import { loadWith } from '../../sandbox/load/load.ts';
import { writeSubmission } from '../../sandbox/submissions.test-helper.ts';
import { ProbedCode } from '../probed-code.ts';
import type { StepPath } from '../step-code.ts';
import { StepQuotes } from './quotes.ts';

interface OneHandler {
  handle(): unknown;
}

async function probed(folder: string, isQuoted = true): Promise<ProbedCode<OneHandler>> {
  const code = await bundle(folder, { isQuoted });
  return new ProbedCode(
    loadWith(code, {}, ({ exports }) => exports as OneHandler),
    { logs: true },
  );
}

/** The rows for lines of a handler's body. */
async function rowsOf(
  body: string,
  lines: number | readonly number[],
  path: StepPath = [],
  isQuoted = true,
): Promise<string[]> {
  const folder = await writeSubmission({ 'raft.ts': `export function handle() {\n${body}\n}` });
  const code = await probed(folder, isQuoted);
  for (const { again } of code.watchingLast([{ again: () => code.boot().handle() }])) again();
  const quote = new StepQuotes(code, path).of(
    [lines].flat().map((line) => ({ file: 'raft.ts', line: line + 1 })),
  );
  return quote.flatMap(quotedRows).map((row) => row.slice('   1 │ '.length));
}

it('shows a value as the line read it', async () => {
  const body = 'const list = [2, 1];\nconst has = list.includes(3);\nlist.push(3);';
  expect((await rowsOf(body, 2))[1]).toBe('  list = [2, 1]; list.includes(3) = false');
  expect(await rowsOf(body, 2, [], false)).toEqual([]);
});

it('shows the pass that made the wrong effect', async () => {
  const body = `const effects = [];
    for (const n of [5, 6, 7])
      effects.push({ type: 'apply', index: n + 1 });
    return { effects };`;
  expect((await rowsOf(body, 3, ['effects', '1', 'index']))[1]).toBe('  n = 6 (pass 2 of 3)');
  expect(await rowsOf(body, 4)).toEqual(['return { effects };']);
});

it('shows a helper in the call that the quoted line made', async () => {
  const body = `function twice(n) {
      return 2 * n; }
    if (twice(1) > 0)
      twice(2);`;
  expect((await rowsOf(body, [3, 2])).at(-1)).toBe('  n = 1 (pass 1 of 2)');
});

it('quotes the operand that led to a bare return', async () => {
  const body = `const state = { a: 1, b: 2 };
    if (state.a > 1 ||
      state.b > 1) {
      return state;
    }`;
  expect((await rowsOf(body, 4)).slice(0, 3)).toEqual([
    'state.b > 1) {',
    '  state.b = 2',
    'return state;',
  ]);
});

it.each([
  ['{ get a() { for (;;); }, toJSON() { for (;;); } }', '  odd = {a: …, toJSON: …}'],
  ['new Proxy({}, { ownKeys() { throw 1; } })', undefined],
  ['Array(1e9)', '  odd = [1000000000 items]'],
  ["'\\u202e\\x1b' + 'x'.repeat(1e5)", `  odd = "\uFFFD\\u001b${'x'.repeat(18)}…"`],
])('reads %s safely', async (value, row) => {
  const rows = await rowsOf(
    `const odd = ${value};\nreturn odd === 1; // \x1b${'y'.repeat(500)}`,
    2,
  );
  expect(rows[0]).toMatch(/^return odd === 1; \/\/ \uFFFDy{68}…$/);
  expect(rows[1]).toBe(row);
});

it('shows no value of the part that a long line loses', async () => {
  const body = `const [seen, hidden] = [1, 2];
    const list = [
      seen,
      '${'x'.repeat(80)}', hidden,
    ];`;
  expect((await rowsOf(body, 2))[1]).toBe('  seen = 1');
});

it.each(['wähler.ts', 'my votes.ts', '100%.ts', 'a%20b.ts'])(
  'names the file %s as it is spelled',
  async (file) => {
    const folder = await writeSubmission({
      'raft.ts': `export { handle } from './${file}';`,
      [file]: 'export function handle() {\nreturn 1;\n}',
    });
    const { parsed, sites } = await probed(folder);
    expect(sites.map(({ place }) => place.file)).toContain(file);
    expect(parsed.sources).toHaveProperty([file]);
  },
);

it('shows the calls of a callback up to the one that made the wrong effect', async () => {
  const body = `const effects = ['s2', 's3', 's4'].map((peer) => ({ type: 'note', text: peer }));
    return { effects };`;
  expect((await rowsOf(body, 1, ['effects', '0']))[1]).toMatch(/^ {2}peer = "s2";/);
});
