import { readFile, writeFile } from 'node:fs/promises';
import type { Debugger } from 'node:inspector';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { originalPositionFor, TraceMap } from '@jridgewell/trace-mapping';
import { describe, expect, it } from 'vitest';
import { MISTAKES, studentRaft } from '../mutants/student.test-helper.ts';
import { scheduleText } from '../run/search/file.ts';
import { scheduleOf } from '../run/search/recorded.ts';
import { raftLab } from '../testing/run.test-helper.ts';
import { traceText } from '../trace/file.ts';
import { findRun } from './debug/find-run.ts';
import { type InspectedProcess, inspected } from './debug/inspector.test-helper.ts';
import { raftForDebugging } from './debug/load-code.ts';
import { inKit } from './places.ts';

const PROGRAM = inKit('grader/cli/raft-lab.mjs');
const START = 'Runtime.runIfWaitingForDebugger';

type Paused = Awaited<ReturnType<InspectedProcess['pauseAfter']>>;

/** `election.ts:31`, as a debugger without source maps shows it. */
function placeOf({ script, location }: Paused): string {
  return `${script.url.split('/').at(-1)}:${location.lineNumber + 1}`;
}

async function evaluate(
  debug: InspectedProcess,
  { callFrameId }: Paused,
  expression: string,
): Promise<unknown> {
  const params = { callFrameId, expression, returnByValue: true };
  return (
    await debug.send<Debugger.EvaluateOnCallFrameReturnType>('Debugger.evaluateOnCallFrame', params)
  ).result.value;
}

describe('a debugger', () => {
  it('stops in election.ts at the failing step, and hits a breakpoint there', async () => {
    const folder = await studentRaft('typo-state');
    const file = join(folder, 'election.ts');
    const debug = await inspected(PROGRAM, ['2A.11', '--folder', folder]);
    const stop = await debug.pauseAfter(START);
    expect([stop.script.url, stop.functionName]).toEqual([
      pathToFileURL(file).href,
      'handleRequestVoteRequest',
    ]);
    expect(placeOf(stop)).toBe('election.ts:31');
    // This is the first request of term 8, whose vote goes into the wrong field.
    expect(await evaluate(debug, stop, 'm')).toMatchObject({
      type: 'RequestVoteRequest',
      from: 's3',
      term: 8,
    });
    expect(await evaluate(debug, stop, '[state.votedFor, lastIndex(state)]')).toEqual(['s1', 0]);

    await debug.send('Debugger.setBreakpointByUrl', { url: stop.script.url, lineNumber: 35 });
    const hit = await debug.pauseAfter('Debugger.resume');
    expect(placeOf(hit)).toBe('election.ts:36');
    expect(await evaluate(debug, hit, 'grant')).toBe(true);
    const map = new TraceMap(
      Buffer.from(hit.script.sourceMapURL?.split(',')[1] ?? '', 'base64').toString(),
    );
    expect(map.sourcesContent).toEqual([await readFile(file, 'utf8')]);
    const mapped = originalPositionFor(map, { line: 36, column: hit.location.columnNumber ?? 0 });
    expect(mapped).toMatchObject({ source: stop.script.url, line: 36, column: 4 });

    expect(placeOf(await debug.pauseAfter('Debugger.stepOver'))).toBe('election.ts:37');
    expect(placeOf(await debug.pauseAfter('Debugger.stepInto'))).toBe('effects.ts:35');
    // The second request of the term follows.
    expect(placeOf(await debug.pauseAfter('Debugger.resume'))).toBe('election.ts:36');
    const { code, text } = await debug.finish();
    expect(text).toContain('#6: s1 (candidate, term 1) gets RequestVoteRequest from s3');
    expect(text).toMatch(/node inspect 127\.0\.0\.1:\d+/);
    expect(code).toBe(0);
  });

  it('stops at a chosen step, and at a `debugger` statement only in the shortest run', async () => {
    const { replace } = MISTAKES['typo-state'];
    const folder = await studentRaft({
      ...MISTAKES['typo-state'],
      replace: `debugger; ${replace}`,
    });
    const debug = await inspected(PROGRAM, ['2A.11', '--folder', folder, '--step', '2']);
    const places = [placeOf(await debug.pauseAfter(START))];
    for (const _ of [6, 8]) places.push(placeOf(await debug.pauseAfter('Debugger.resume')));
    expect(places).toEqual(['election.ts:21', 'election.ts:36', 'election.ts:36']);
    expect((await debug.finish()).code).toBe(0);
  });

  it('stops in a saved schedule, and in a trace where the code now differs', async () => {
    const folder = await studentRaft('typo-state');
    const run = await findRun(
      '2A.11',
      (await raftForDebugging(folder)) ?? expect.fail('not loaded'),
    );
    await writeFile(
      join(folder, 'saved.json'),
      scheduleText(scheduleOf(run) ?? expect.fail('no schedule')),
    );
    await writeFile(join(folder, 'trace.jsonl'), traceText(run));
    const saved = await inspected(PROGRAM, ['saved.json', '--folder', folder]);
    expect(await evaluate(saved, await saved.pauseAfter(START), 'm.from')).toBe('s3');
    const fixed = await inspected(PROGRAM, [
      join(folder, 'trace.jsonl'),
      '--folder',
      await studentRaft(),
    ]);
    expect(await evaluate(fixed, await fixed.pauseAfter(START), 'm.from')).toBe('s3');
    expect((await fixed.finish()).text).toContain(
      'no longer does what was recorded, from event #6 on',
    );
  });

  it.each([
    [['2Z.1'], 2, 'There is no scenario or file 2Z.1. Scenarios: 2A.1 to'],
    [['swarm'], 2, 'Several labs have a scenario swarm. Name one of them: 2A.33, '],
    [['2A.11', '--step', '3'], 2, 'no handler runs in event #3. Try --step 2 or 6.'],
    [['raft.ts'], 2, 'raft.ts: trace line 1: not valid JSON'],
    [['raft.ts', '--seed', '2'], 2, 'holds one run. Leave out --seed.'],
  ])('is not needed for %j', async (args, code, text) => {
    const printed = await raftLab('debug', ...args, '--folder', await studentRaft('typo-state'));
    expect(printed).toEqual({ code, text: expect.stringContaining(text) });
  });
});

it('debug says so if the scenario passes', async () => {
  const { code, text } = await raftLab(
    'debug',
    'one-vote-per-term',
    '--folder',
    await studentRaft(),
  );
  expect([code, text]).toEqual([
    0,
    expect.stringContaining('the run passes. To stop in it anyway, add --step N.'),
  ]);
});

it('lab --coverage runs a whole lab, with its search', async () => {
  const { code, text } = await raftLab('lab', '2A', '--coverage', '--folder', 'skeleton');
  expect(text).toContain('all of electionTimeout');
  expect(text).toMatch(/^0 of \d+ scenarios passed/m);
  expect(code).toBe(1);
});

it('lab --coverage lists lines, parts of lines and functions that did not run', async () => {
  const folder = await studentRaft();
  const { code, text } = await raftLab(
    'lab',
    '2A',
    '--test',
    '2A.1',
    '--coverage',
    '--folder',
    folder,
  );
  const lines = text
    .replaceAll(join(folder, '/'), '')
    .split('\n')
    .map((line) => line.trim().replace(/ +/g, ' '));
  expect(lines).toContain('snapshot.ts:9-11 all of takeSnapshot');
  expect(lines).toContain('log.ts:6 all of entryAt');
  expect(lines.join('\n')).toMatch(/^election.ts:24 return becomeLeader/m);
  expect(lines.filter((line) => /^(restart|quorum)\.ts:(?!20)/.test(line))).toEqual([]);
  expect(lines.at(-2)).toBe('1 of 1 scenario passed.');
  expect(code).toBe(0);
});
