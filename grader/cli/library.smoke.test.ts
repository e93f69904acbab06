import { cpSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { readTrace } from '../trace/file.ts';
import { gradeFolder, playScenario } from './library.ts';

const wrong = mkdtempSync(join(tmpdir(), 'raft-library-'));
cpSync('reference', wrong, { recursive: true });
const election = readFileSync('reference/election.ts', 'utf8');
writeFileSync(
  join(wrong, 'election.ts'),
  election.replace(/const voteFree = .*;/, 'const voteFree = true;'),
);

it('gradeFolder returns the grade, and reports each scenario', async () => {
  const seen: string[] = [];
  const { earned, points } = await gradeFolder(wrong, {
    scenarios: ['2a.6', '2A.11'],
    seeds: 1,
    jobs: 1,
    onScenario: ({ id, verdict }) => void seen.push(`${id} ${verdict}`),
  });
  expect(seen).toEqual(['2A.6 passed', '2A.11 wrong']);
  expect(earned).toBeLessThan(points);
});

it('playScenario returns the broken rule, the steps and a whole trace', async () => {
  const { verdict, rule, steps, trace } = await playScenario(wrong, '2A.11');
  expect([verdict, rule?.id]).toEqual(['wrong', 'one-vote-per-term']);
  expect(steps.join('\n')).toContain('RequestVote');
  expect(readTrace(trace).run).toMatchObject({ scenario: '2A.11', seed: 1 });
});

it.each([
  [{ seeds: 0 }, 'seeds is 0; it must be an integer ≥ 1'],
  [{ sandbox: 'strong' as 'os' }, 'sandbox is strong; it must be one of none, ses, process, os'],
  [{ labs: ['7Q'] }, 'There is no lab 7Q.'],
])('gradeFolder refuses %j', async (options, message) => {
  await expect(gradeFolder('reference', options)).rejects.toThrow(message);
});
