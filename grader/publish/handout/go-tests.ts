/** Decides what an update does with the kit's tests in a students' folder in Go. */
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { GO_LAB_TESTS, GO_SERVICE_EXAMPLE } from './starters.ts';

const OWN_TEST = /^func (Test(?!RaftLab(\d[A-G])?\()|Benchmark|Example|Fuzz)/m;

const textOf = (file: string): string => (existsSync(file) ? readFileSync(file, 'utf8') : '');

/** True if a file of Go tests is the kit's, and a student has added no test to it. */
export function onlyPlaysLabs(file: string): boolean {
  const text = textOf(file);
  return text.includes('func findGrader(') && !OWN_TEST.test(text);
}

/** Says how to renew a kept file that has one test for all labs. */
export function goTestNotes(out: string): readonly string[] {
  return GO_LAB_TESTS.map((path) => join(out, path))
    .filter((file) => textOf(file).includes('func TestRaftLab(') && OWN_TEST.test(textOf(file)))
    .flatMap((file) => [
      `Kept ${file}, because it has tests of your own.`,
      '  To get a Go test for each lab, move yours to another _test.go file, and repeat this command.',
    ]);
}

/** The tests that an older folder lacks. The example of lab 3 needs the two functions that it calls. */
export function lackingGoTests(out: string): readonly string[] {
  const has = (path: string): boolean => existsSync(join(out, path));
  const main = textOf(join(out, 'skeleton/kv/kv.go'));
  const example = main.includes('(startService, startClient)') ? [GO_SERVICE_EXAMPLE] : [];
  return [...GO_LAB_TESTS, ...example].filter((path) => has(dirname(path)) && !has(path));
}
