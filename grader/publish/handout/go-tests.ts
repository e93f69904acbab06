/** Decides what an update does with the kit's tests in a students' folder in Go. */
import { existsSync, readFileSync } from 'node:fs';

/** The tests with which `go test -run 2A` plays a lab. */
export const GO_LAB_TESTS = ['skeleton/raft_lab_test.go', 'skeleton/kv/raft_lab_test.go'];
/**
 * Matches a test, a benchmark or an example that the kit has not written, such as `func TestVote(`. The kit's tests are
 * named like `TestRaftLab2A`, or just `TestRaftLab`.
 */
const OWN_TEST = /^func (Test(?!RaftLab(\d[A-G])?\()|Benchmark|Example|Fuzz)/m;

/** The text of a file, which is empty if the file is missing. */
export const textOf = (file: string): string =>
  existsSync(file) ? readFileSync(file, 'utf8') : '';

/** True if a file of Go tests is the kit's, and a student has added no test to it. */
export function onlyPlaysLabs(file: string): boolean {
  const text = textOf(file);
  const isKitsFile = text.includes('func findGrader(');
  return isKitsFile && !OWN_TEST.test(text);
}
