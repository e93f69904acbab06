/**
 * Compares the grading of a class of repositories with that of their last states. Everybody is on time with all points.
 *
 * The grading has one run of one scenario, so that the costs of the history show as clearly as they can.
 */
import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { execa } from 'execa';
import { UsageError } from '../cli/command-line.ts';
import { inKit } from '../cli/places.ts';
import { temporaryFolder } from '../sandbox/process/cleanup.ts';
import { costOf } from './cost.ts';
import { COMMAND, costIn, line } from './grading.ts';

const HISTORY_LENGTHS = [200, 2_000];

const DUE = '2026-11-30T23:59:00Z';
const COURSE = `version: 5\nlabs:\n  2A: { due: ${DUE} }\nlate: { percentPerDay: 10, daysMax: 5 }\n`;

/** Yields the ratio for each length of the history. */
export async function* measureRepositories(students: number): AsyncGenerator<string> {
  const folder = temporaryFolder();
  const work = join(folder, 'work');
  await costIn(inKit('.'), ['kit', 'students', '--out', work]);
  const onlyRaft = (path: string): boolean => !/\.(test|test-helper)\.ts$/.test(path);
  cpSync(inKit('reference'), join(work, 'skeleton'), { recursive: true, filter: onlyRaft });
  const files = await gradeCopies(work, students);
  for (const length of HISTORY_LENGTHS) {
    const clone = await cloneWithHistory(work, length);
    const repositories = await gradeCopies(clone, students);
    const seconds = `${repositories.toFixed(1)} s / ${files.toFixed(1)} s`;
    yield line(
      repositories / files,
      `processor time of ${students} repositories with ${length} commits / their last states (${seconds})`,
    );
  }
}

/** Returns a clone of the files, in which each commit has changed a line of the Raft. */
async function cloneWithHistory(work: string, length: number): Promise<string> {
  const [origin, clone] = [join(temporaryFolder(), 'origin'), join(temporaryFolder(), 'clone')];
  cpSync(work, origin, { recursive: true });
  const git = execa({ cwd: origin });
  const identity = ['-c', 'user.name=Student', '-c', 'user.email=student@example.edu'];
  const secondsAt = (at: number): number => Date.parse(DUE) / 1000 - 60 * (length - at);
  await git('git', ['init', '--initial-branch=main']);
  await git('git', ['add', '--all']);
  const env = { GIT_COMMITTER_DATE: `${secondsAt(0)} +0000` };
  await git('git', [...identity, 'commit', '--no-gpg-sign', '--message=Start'], { env });
  const code = readFileSync(join(origin, 'skeleton/raft.ts'), 'utf8');
  const commits = Array.from({ length: length - 1 }, (_, at) => {
    const text = `${code}// Step ${at}\n`;
    return [
      'commit refs/heads/main',
      `committer Student <student@example.edu> ${secondsAt(at + 1)} +0000`,
      `data 4\nWork${at === 0 ? '\nfrom refs/heads/main^0' : ''}`,
      `M 100644 inline skeleton/raft.ts\ndata ${Buffer.byteLength(text)}\n${text}\n`,
    ].join('\n');
  });
  await git('git', ['fast-import'], { input: commits.join('') });
  await git('git', ['clone', '--no-local', '.', clone]);
  return clone;
}

/** Grades a class of copies of a folder, and returns the processor time in seconds. */
async function gradeCopies(folder: string, students: number): Promise<number> {
  const term = temporaryFolder();
  mkdirSync(join(term, 'download'));
  writeFileSync(join(term, 'course.yaml'), COURSE);
  for (let at = 1; at <= students; at += 1)
    cpSync(folder, join(term, 'download', `student${at}`), { recursive: true });
  const tests = ['--scenario', '2A.1', '--seeds', '1', '--seed', '1', '--sandbox', 'process'];
  const args = [resolve(inKit(COMMAND)), 'class', 'grade', 'download', ...tests];
  const { processor, failed, output } = await costOf(process.execPath, args, term);
  if (failed) throw new UsageError(`class grade fails:\n${output}`);
  return processor;
}
