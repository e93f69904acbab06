import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { labs } from '../../../labs/index.ts';
import { ROOT } from '../../sandbox/root.ts';
import { expectQuote } from '../../testing/quotes.test-helper.ts';
import { filesOf } from './files.ts';

function page(name: string): string {
  return readFileSync(join(ROOT, 'docs', name), 'utf8');
}

/** Returns an aligned Markdown table, with numbers to the right. */
function formatTable(head: readonly string[], rows: readonly (readonly string[])[]): string {
  const columns = head.map((title, at) => {
    const cells = rows.map((row) => row[at] ?? '');
    const width = Math.max(title.length, ...cells.map(({ length }) => length));
    return cells.every((cell) => Number.isFinite(Number(cell)))
      ? [title, ':'.padStart(width, '-'), ...cells].map((cell) => cell.padStart(width))
      : [title, '-'.repeat(width), ...cells].map((cell) => cell.padEnd(width));
  });
  const line = (at: number): string => `| ${columns.map((cells) => cells[at]).join(' | ')} |`;
  return Array.from({ length: rows.length + 2 }, (_, at) => line(at)).join('\n');
}

describe('docs/teachers/scoring.md', () => {
  it('has the points of all labs', { tags: 'renew' }, () => {
    const rows = labs.map(({ id, title, scenarios }) => {
      const of = (kind: string): number =>
        scenarios.reduce((sum, one) => sum + (one.kind === kind ? one.points : 0), 0);
      const points = ['safety', 'liveness', 'efficiency'].map(of);
      const sum = points.reduce((all, some) => all + some, 0);
      return [id, title, scenarios.length, ...points, sum].map(String);
    });
    const head = ['lab', 'topic', 'scenarios', 'safety', 'liveness', 'efficiency', 'points'];
    expectQuote(
      {
        page: 'docs/teachers/scoring.md',
        after: '## Points',
        pattern: /^\|.*?(?=\n\n)/ms,
      },
      formatTable(head, rows),
    );
  });
});

describe('docs/contributors/contributing.md', () => {
  it('names only words that `npm run exam` accepts', async () => {
    const [table = ''] =
      /^\| you changed .*?\n\n/ms.exec(page('contributors/contributing.md')) ?? [];
    const words = [...table.matchAll(/.\| `([^`]+)`/g)].flatMap(([, row = '']) => row.split(' '));
    const files = [
      ...(await filesOf(join(ROOT, 'grader'))),
      ...(await filesOf(join(ROOT, 'labs'))),
    ];
    const names = files.flatMap((path) => /^.*(?=\.exam\.test\.ts$)/.exec(path) ?? []);
    expect(words).toContain('conformance');
    expect(words.filter((word) => !names.some((name) => name.includes(word)))).toEqual([]);
  });
});

describe('docs/look-up/limits.md', () => {
  const lines = page('look-up/limits.md').split('\n');

  // The start of a row, the file and name of its constant, and the row's unit in that of the constant.
  it.each([
    [
      'loop iterations and function calls in',
      'sandbox/compile/instrument',
      'TICKS_PER_CALL_MAX',
      1,
    ],
    ['loop iterations and function calls by', 'sim/machine', 'TURNS_PER_RUN', 1],
    ['cost of the copies', 'sandbox/compile/copy-costs', 'COPY_COST_MAX', 1],
    ['events in one run', 'run/play', 'EVENTS_PER_RUN', 1],
    ['messages of one server', 'sim/storms', 'MESSAGES_PER_SECOND', 1],
    ['levels of nesting', 'sandbox/load/copy/refused', 'DEEPEST', 1],
    ['values in', 'sandbox/load/copy/refused', 'VALUES_MAX', 1],
    ["characters in a handler's", 'sandbox/load/copy/refused', 'TEXT_MAX', 1],
    ['trace of a run', 'grade/verify-pass', 'TRACE_MAX', 1e6],
    ['processor time for one handler', 'sandbox/process/limits', 'SILENT_MS', 1e3],
    ['processor time for one run', 'sandbox/process/limits', 'RUN_MS', 1e3],
    ['added to both', 'sandbox/process/limits', 'SEARCH_STEP_MS', 1],
    ['heap of a worker', 'sandbox/process/limits', 'MEMORY_MB', 1],
    ['memory of a worker', 'sandbox/process/limits', 'BESIDE_HEAP_MB', 1],
    ['killed runs', 'grade/kill-limit', 'KILLS_MAX', 1],
    ['one source file', 'sandbox/files/source-limits', 'FILE_MAX', 1024],
    ['levels of nested brackets', 'sandbox/files/source-limits', 'NESTING_MAX', 1],
    ['the bundled code', 'sandbox/files/source-limits', 'OUTPUT_MAX', 1e6],
    ['processor time for reading', 'grade/reader-process', 'PROCESSOR_MS', 1e3],
    ['memory for reading', 'grade/reader-process', 'MEMORY_MB', 1],
    ['one archive', 'class/intake/archives', 'BYTES_MAX', 1e6],
    ['entries in a zip', 'class/intake/archives', 'ENTRIES_MAX', 1],
    ['files and archives', 'class/intake/open-submission', 'PROVIDED_MAX', 1e6],
    ['code of a Raft', 'class/intake/imported-files', 'CODE_MAX', 1e6],
    ['files and folders', 'class/intake/handed-in', 'FILES_MAX', 1],
    ['attempts', 'class/intake/attempts', 'ATTEMPTS_MAX', 1],
    ['a list', 'class/lists/table', 'TABLE_BYTES_MAX', 1e6],
    ['cells in a sheet', 'class/lists/xlsx/grid', 'CELLS_MAX', 1],
    ['title rows', 'class/lists/table', 'TITLE_ROWS_MAX', 1],
    ['members who share', 'class/intake/partners', 'GROUP_MAX', 1],
    ['events of one liveness check', 'run/search/liveness-check', 'EVENTS_MAX', 1],
    ['states of one cluster', 'run/search/worlds', 'STATES_MAX', 1],
    ['one value in the store', 'real-cluster/api', 'VALUE_MAX', 1e6],
  ])('has the value of the source for: %s', (row, file, name, unit) => {
    const source = readFileSync(join(ROOT, `grader/${file}.ts`), 'utf8');
    const [, product = ''] = new RegExp(`const ${name} = ([\\d_ *]+);`).exec(source) ?? [];
    const constant = product
      .split('*')
      .reduce((all, factor) => all * Number(factor.replaceAll('_', '')), 1);
    const [, , cell = ''] = lines.find((line) => line.startsWith(`| ${row}`))?.split('|') ?? [];
    expect(Number.parseInt(cell.replaceAll(',', ''), 10) * unit).toBe(constant);
  });
});
