import { describe, expect, it, vi } from 'vitest';
import { labs } from '../../labs/index.ts';
import { resultWithoutRun } from '../run/verdict.ts';
import type { RunJob } from './jobs.ts';
import { endOf, endsOf, job, KNOWN, poolOf, writes } from './worker-process.test-helper.ts';

const passed = { ...resultWithoutRun(job, 'passed', ''), events: 100 };

/** A script that runs `first` in the first process, and `then` in the others. */
const inTurn = (first: string, then: string): string => `
  import { existsSync, writeFileSync } from 'node:fs';
  const file = import.meta.filename + '.played';
  const isFirst = !existsSync(file);
  writeFileSync(file, '');
  if (isFirst) { ${first} }
  ${then}`;

describe('the grader owns the verdict', () => {
  const foreign = "crashed: the submission wrote to the grader's private pipe";

  it('counts a run as killed if its process wrote to the pipe', async () => {
    const pool = await poolOf(writes(KNOWN, 'hello'), 'process', {});
    const { result } = await pool.do(job).finally(() => pool.close());
    expect(result.unfinished).toBe('killed');
  });

  it('accepts a report with the token', async () => {
    expect(await endOf(writes(KNOWN, { kind: 'played', result: passed }))).toBe('passed: ');
  });

  it.each([
    ['without the token', writes('Buffer.alloc(16)', { kind: 'played', result: passed })],
    ['on another run', writes(KNOWN, { kind: 'played', result: { ...passed, seed: 2 } })],
    [
      'with an unknown verdict',
      writes(KNOWN, { kind: 'played', result: { ...passed, verdict: 'best' } }),
    ],
    [
      'with a string instead of a number',
      writes(KNOWN, { kind: 'played', result: { ...passed, events: '9' } }),
    ],
    ['that is null', writes(KNOWN, null)],
  ])('refuses a report %s', async (_, script) => {
    expect(await endOf(script)).toBe(foreign);
  });

  it('does not pass a run without a report, whatever the exit code', async () => {
    const end = 'crashed: the submission ended its process (exit code 0)';
    expect(await endOf('process.exit(0);')).toBe(end);
  });

  it('accepts a report just before the process ends, but none for later jobs', async () => {
    const script = `${writes(KNOWN, { kind: 'played', result: passed })}
      process.stdin.once('data', () => process.exit(0));`;
    const end = 'crashed: the submission ended its process (exit code 0)';
    expect(await endsOf(script, { runs: 3 })).toEqual(['passed: ', end, 'passed: ']);
  });

  it('accepts the report of a second try after the first one hung', async () => {
    const script = inTurn('while (true);', writes(KNOWN, { kind: 'played', result: passed }));
    expect(await endOf(script, 'ses')).toBe('passed: ');
  });
});

describe('a process that the system ends', () => {
  const dies = "process.kill(process.pid, 'SIGKILL');";

  it('does not cost a point, because the run is played again', async () => {
    const script = inTurn(dies, writes(KNOWN, { kind: 'played', result: passed }));
    expect(await endOf(script, 'ses')).toBe('passed: ');
  });

  it('costs the run if the system also ends the second process', async () => {
    expect(await endOf(dies)).toBe(
      "crashed: the system ended the submission's process twice (SIGKILL)",
    );
  });
});

describe('a process is killed', () => {
  it.runIf(process.platform === 'linux')('if it fills memory outside its heap', async () => {
    const script = 'const kept = []; for (;;) kept.push(Buffer.alloc(10_000_000, 1));';
    expect(await endsOf(script, { memoryMb: 32 })).toEqual([
      'out of budget: the submission needs more than 32 MB of memory',
    ]);
  });

  const encoded = (message: object) => Buffer.from(JSON.stringify(message)).toString('base64');
  const alive = encoded({ kind: 'alive' });
  /** Reports that it is alive, but never a result. */
  const script = `
    import { writeSync } from 'node:fs';
    process.stdin.once('data', (asked) => {
      const body = Buffer.from('${alive}', 'base64');
      const length = Buffer.alloc(4);
      length.writeUInt32BE(body.length);
      for (;;) writeSync(3, Buffer.concat([asked.subarray(0, 16), length, body]));
    });`;

  it('if a single run is too slow', async () => {
    const end = 'out of budget: the run takes more than 0.5 s of processor time';
    expect(await endsOf(script, { runs: 2, runMs: () => 500 })).toEqual([end, end]);
  });

  it('and the verdict names deep copies', async () => {
    const copying = script.replace(alive, encoded({ kind: 'alive', isCopying: true }));
    const [end] = await endsOf(copying, { runs: 1, runMs: () => 500 });
    expect(end).toContain('processor time, while its handlers make deep copies');
  });

  it('if the submission has used up its processor time, and no further run is played', async () => {
    const end = 'out of budget: the submission has used up its 1 s of processor time for this lab';
    expect(await endsOf(script, { runs: 2, processorMs: 1_000 })).toEqual([end, end]);
  });

  it('but each lab has its own time', async () => {
    const seedChoice = { firstSeed: 1 };
    const planned = labs.map((lab, at) => ({ lab, seedChoice, processorMs: 1_000 * (at + 1) }));
    const pool = await poolOf(script, 'process', { planned });
    const textOf = async (scenario: string) =>
      (await pool.do({ kind: 'play', scenario, seed: 1, checkDeterminism: false })).result.text;
    const texts = [await textOf('2A.1'), await textOf('2B.1'), await textOf('2A.2')];
    pool.close();
    expect(texts.map((text) => /used up its (\d) s/.exec(text)?.[1])).toEqual(['1', '2', '1']);
  });
});

it('a run that had to be killed is not played again to describe it', async () => {
  const pool = await poolOf(inTurn('process.exit(1);', 'process.exit(2);'), 'none');
  const { scenario, seed } = job;
  const { result } = await pool.do(job);
  const described = await pool.do({ kind: 'describe', scenario, seed, traceUpTo: 0 });
  pool.close();
  expect(result.text).toContain('exit code 1');
  expect(described).toMatchObject({ kind: 'described', result });
});

describe('a process under the control of a submission', () => {
  /** Exits with the number of successful actions as its code. */
  const tries = `
    import { execFileSync } from 'node:child_process';
    import { readFileSync, rmSync, writeFileSync } from 'node:fs';
    import { Worker } from 'node:worker_threads';
    const file = import.meta.filename + '.made';
    const attempts = [
      () => readFileSync(process.execPath),
      () => { writeFileSync(file, ''); rmSync(file); },
      () => execFileSync(process.execPath, ['--version']),
      () => new Worker('', { eval: true }),
      () => { if (Object.keys(process.env).length === 0) throw new Error('empty'); },
    ];
    let done = 0;
    for (const attempt of attempts) try { attempt(); done += 1; } catch {}
    process.exit(done);`;

  it.each([
    ['ses', 5],
    ['process', 0],
  ] as const)('at level %s can do %i of five things', async (level, count) => {
    expect(await endOf(tries, level)).toContain(`(exit code ${count})`);
  });
});

it('runs are played in their order, and a request to describe a run comes before waiting runs', async () => {
  const pool = await poolOf('process.exit(0);', 'none');
  const { scenario } = job;
  const jobs: readonly RunJob[] = [
    { ...job, seed: 1 },
    { ...job, seed: 2 },
    { ...job, seed: 3 },
    { kind: 'describe', scenario, seed: 4, traceUpTo: 0 },
  ];
  const order: number[] = [];
  await Promise.all(jobs.map((each) => pool.do(each).then(() => order.push(each.seed))));
  pool.close();
  expect(order).toEqual([1, 4, 2, 3]);
});

it('after three kills, each further scenario loses one process, also with several workers', async () => {
  const pool = await poolOf('process.exit(0);', 'none', { size: 2 });
  const play = (scenario: string) =>
    Promise.all(
      [1, 2, 3].map((seed) => pool.do({ kind: 'play', scenario, seed, checkDeterminism: false })),
    );
  await play('2A.2');
  const reports = await play('2A.3').finally(() => pool.close());
  expect(reports.map(({ result }) => result.unfinished)).toEqual([
    'killed',
    'not played',
    'not played',
  ]);
});

it("a process cannot write escape sequences to the grader's terminal", async () => {
  const write = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  await endOf("process.stderr.write('\\x1b[2Jforged', () => process.exit(1));");
  const written = write.mock.calls.map(([text]) => text).join('');
  write.mockRestore();
  expect(written).toContain('\uFFFD[2Jforged');
});
