import { expect, it } from 'vitest';
import { fullComponentIn, hasBug } from './known-bugs.ts';
import { unmarkedLines } from './messages.ts';

it.each([
  ['unknown', true, true],
  ['TLC2 Version 2.18 of 20 March 2023', true, true],
  ['TLC2 Version 2.19 of 08 August 2024 (rev: 5a47802)', false, true],
  ['TLC2 Version 2026.03.02.213938', false, true],
  ['TLC2 Version 2026.12.31.143017', false, false],
])('knows the bugs of %s', (version, withWorkers, inComponents) => {
  expect(hasBug(version, 'livenessWithWorkers')).toBe(withWorkers);
  expect(hasBug(version, 'fullComponent')).toBe(inComponents);
});

const histogram = (title: string, size: number): string =>
  `====%n=Histogram ${title}=%n====%nObservations: 1\nMin: 96\nnumEdges/occurrences (log scale)%n----%n01:07 #%n${size}:01 %n====\n`;

it.each([
  [95, null],
  [96, 96],
  [192, 192],
  [384, null],
  [386, 386],
  [773, 773],
])('a component of %i states gives %j', (size, found) => {
  const printed = `Hello\n${histogram('vertex in-degree', 96)}${histogram('SCC sizes', size)}8 SCCs found during liveness checking.\n`;
  for (const output of [printed, printed.replaceAll('%n', '\r\n')]) {
    expect(fullComponentIn(output)).toBe(found);
    expect(unmarkedLines(output)).toEqual(['Hello']);
  }
});
