import { expect, it } from 'vitest';
import { goRuns } from './go-runs.ts';

const CODE = `func count(votes []string, servers []string) bool {
	sum := 0
	for _, server := range servers {
		if contains(votes, server) { sum++ }
	}
	return sum > len(servers)/2
}`;

const hashesOf = (code: string): readonly string[] => goRuns(code).map(({ hash }) => hash);

it('names, comments and layout do not change the runs', () => {
  const disguised = CODE.replaceAll('sum', 'größe')
    .replace('server) {', '\n/* for { */ server,\n) { // if\n')
    .replaceAll('\n', '\r\n');
  expect(hashesOf(CODE)).not.toEqual([]);
  expect(hashesOf(disguised)).toEqual(hashesOf(CODE));
});

it('another operator changes them', () => {
  expect(hashesOf(CODE.replace('>', '<'))).not.toEqual(hashesOf(CODE));
});

it('a run has the lines of its tokens', () => {
  const runs = goRuns(`/*\n*/ ${CODE}`);
  expect([runs[0]?.lines[0], runs.at(-1)?.lines.at(-1)]).toEqual([2, 8]);
});
