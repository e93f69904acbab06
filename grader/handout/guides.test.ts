import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { labs } from '../../labs/index.ts';
import { KIT } from './kit-files.ts';

function page(name: string): string {
  return readFileSync(join(KIT, 'docs', name), 'utf8');
}

describe('docs/instructor-guide.md', () => {
  it('has the points of all labs', () => {
    const rows = page('instructor-guide.md')
      .split('\n')
      .filter((line) => /^\| 2[A-E] /.test(line))
      .map((line) =>
        line
          .split('|')
          .slice(1, -1)
          .map((cell) => cell.trim()),
      );
    const expected = labs.map(({ id, title, scenarios }) => {
      const of = (kind: string): number =>
        scenarios.reduce((sum, one) => sum + (one.kind === kind ? one.points : 0), 0);
      const points = ['safety', 'liveness', 'efficiency'].map(of);
      const sum = points.reduce((all, some) => all + some, 0);
      return [id, title, scenarios.length, ...points, sum].map(String);
    });
    expect(rows).toEqual(expected);
  });
});
