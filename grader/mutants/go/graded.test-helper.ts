/** Grades an edited copy of a solution, and finds the changed lines in its first report. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Grade } from '../../run/points.ts';
import type { Edit } from '../../sandbox/compile/bundle.ts';
import { ROOT } from '../../sandbox/root.ts';
import { goCopy } from '../../testing/go.test-helper.ts';
import { raftLab } from '../../testing/run.test-helper.ts';

export const REFERENCE = join(ROOT, 'reference');

interface Graded {
  readonly points: number | undefined;
  /** The first report, in one line. */
  readonly report: string;
  /** The lines of all changed declarations, such as `log.go:17`. */
  readonly changed: readonly string[];
}

export async function graded(
  original: string,
  edits: readonly Edit[],
  choice: string,
): Promise<Graded> {
  const folder = goCopy(edits, original);
  const json = join(folder, 'grade.json');
  const { text } = await raftLab('grade', folder, choice, '--seeds=1', '--jobs=1', '--json', json);
  const grade: Grade = JSON.parse(readFileSync(json, 'utf8'));
  const changed = edits.flatMap(({ file }) => {
    const [before = '', after = ''] = [original, folder].map((one) =>
      readFileSync(join(one, file), 'utf8'),
    );
    return [...after.matchAll(/^(?:export )?(?:func|function|type) .*?^}$/gms)].flatMap(
      ({ 0: code, index }) => {
        const first = after.slice(0, index).split('\n').length;
        return before.includes(code)
          ? []
          : code.split('\n').map((_, at) => `${file}:${first + at}`);
      },
    );
  });
  const [, first = ''] = /^\d\w\.\d+ [^\n]*\n(.*)/ms.exec(text) ?? [];
  const [report = ''] = first
    .replaceAll(`${folder}/`, '')
    .replace(/\s+/g, ' ')
    .split('Run it again');
  return { points: grade.labs[0]?.earned, report, changed };
}

export function namesChange({ report, changed }: Graded): boolean {
  return [...report.matchAll(/([\w/-]+\.(?:go|ts)):([\d,-]+)/g)].some(([, file, lines = '']) =>
    lines.split(/\D/).some((line) => changed.includes(`${file}:${line}`)),
  );
}
