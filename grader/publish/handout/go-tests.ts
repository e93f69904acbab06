/** Decides what an update does with the kit's tests in a students' folder in Go. */
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

/** The tests with which `go test -run 2A` plays a lab. */
export const GO_LAB_TESTS = ['skeleton/raft_lab_test.go', 'skeleton/kv/raft_lab_test.go'];
const GO_SERVICE_EXAMPLE = 'skeleton/kv/example_test.go';
const OWN_TEST = /^func (Test(?!RaftLab(\d[A-G])?\()|Benchmark|Example|Fuzz)/m;

const textOf = (file: string): string => (existsSync(file) ? readFileSync(file, 'utf8') : '');

/** True if a file of Go tests is the kit's, and a student has added no test to it. */
export function onlyPlaysLabs(file: string): boolean {
  const text = textOf(file);
  return text.includes('func findGrader(') && !OWN_TEST.test(text);
}

/** After an update, says how to renew each file that still has the one test for all labs of 0.13.0. */
export function goTestNotes(out: string): readonly string[] {
  return GO_LAB_TESTS.map((path) => join(out, path))
    .filter((file) => textOf(file).includes('func TestRaftLab('))
    .flatMap((file) => [
      `Kept ${file}, because it is edited. To get a Go test for each lab:`,
      '  1. Move your own tests to another _test.go file.',
      '  2. Delete the kept file, and repeat this command.',
    ]);
}

/** The tests that an older folder lacks. The example of lab 3 needs the two functions that it calls. */
export function lackingGoTests(out: string): readonly string[] {
  const has = (path: string): boolean => existsSync(join(out, path));
  const main = textOf(join(out, 'skeleton/kv/kv.go'));
  const example = main.includes('(startService, startClient)') ? [GO_SERVICE_EXAMPLE] : [];
  return [...GO_LAB_TESTS, ...example].filter((path) => has(dirname(path)) && !has(path));
}
