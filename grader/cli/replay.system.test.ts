import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { beforeAll, describe, expect, it } from 'vitest';
import { playOn, scenarioOf } from '../run/scenarios.test-helper.ts';
import { ROOT } from '../sandbox/root.ts';
import { writeSubmission } from '../sandbox/submissions.test-helper.ts';
import { type Printed, printed } from '../testing/run.test-helper.ts';
import { freshState } from '../trace/events.test-helper.ts';
import { toLines } from '../trace/file.ts';
import { loadSubmission } from '../worker/local/load-submission.ts';
import { replayOn } from './replay.ts';

const HANDLERS = [
  ...['electionTimeout', 'heartbeatTimeout', 'handleRequestVoteRequest', 'clientRequest'],
  ...['handleRequestVoteResponse', 'handleAppendEntriesRequest', 'handleAppendEntriesResponse'],
  ...['handleInstallSnapshotRequest', 'handleInstallSnapshotResponse', 'takeSnapshot'],
  'changeServers',
];

/** A Raft whose `restart` does this, and whose other handlers do nothing. */
function raftThat(restart: string): Promise<string> {
  const idle = HANDLERS.map((name) => `${name}: (state: any) => ({ state, effects: [] })`);
  const text = `export const raft: any = { restart: () => ${restart}, ${idle.join(', ')} };`;
  return writeSubmission({ 'raft.ts': text });
}

/** The trace of a short run of the reference, and its number of events. */
const trace = join(mkdtempSync(join(tmpdir(), 'raft-trace-')), 'trace.jsonl');
let events = 0;
beforeAll(async () => {
  const { subject } = await loadSubmission('reference');
  const { recording } = playOn(
    subject,
    scenarioOf((world) => world.agree('x')),
    { record: true },
  );
  if (recording === null) throw new Error('the run was not recorded');
  events = recording.events.length;
  writeFileSync(trace, [...toLines(recording.run, recording.events)].join('\n'));
});

function replay(folder: string): Promise<Printed> {
  return printed(() => replayOn(trace, folder));
}

describe('replay', () => {
  it('prints the hash if the Raft is the same', async () => {
    const { code, text } = await replay('reference');
    expect(text).toMatch(new RegExp(`^All ${events} events are the same\\. Hash: [0-9a-f]{64}\n$`));
    expect(code).toBe(0);
  });

  it('prints the event, the field and both values of the first difference', async () => {
    const state = JSON.stringify(freshState);
    const raft = await raftThat(
      `({ state: ${state}, effects: [{ type: 'setTimer', timer: 'election', ms: 7 }] })`,
    );
    const { code, text } = await replay(raft);
    expect(text).toMatch(/^Event 1 differs\. Recorded:\n {2}#1 at 0 ms: s1 starts/);
    expect(text).toMatch(/\nNow: effects\[0\]\.ms is 7\. It was \d+(\.\d+)?\.\n$/);
    expect(code).toBe(1);
  });

  it('prints the verdict if a handler is missing, or the whole Raft', async () => {
    const { code, text } = await replay('skeleton');
    expect(text).toMatch(/\nNow: not written yet: `restart` \(lab 2A\)\n$/);
    expect(code).toBe(1);
    const broken = await writeSubmission({ 'raft.ts': 'export const raft = {' });
    expect((await replay(broken)).text).toContain('cannot be replayed. raft.ts:1: ');
  });

  it('confines the submission', async () => {
    const raft = await raftThat(`([] as any).constructor.constructor('return process')().exit(7)`);
    const args = ['grader/cli/raft-lab.mjs', 'replay', trace, raft];
    const { exitCode, stdout } = await execa(process.execPath, args, { cwd: ROOT, reject: false });
    expect(stdout).toContain('Event 1 differs.');
    expect(exitCode).toBe(1);
  });

  it.each([
    ['no/such.jsonl', 'Cannot read no/such.jsonl (ENOENT). To record a run: npx raft-lab grade'],
    ['reference/raft.ts', 'reference/raft.ts: trace line 1: '],
  ])('refuses %s', async (file, message) => {
    await expect(replayOn(file, 'reference')).rejects.toThrow(message);
  });
});
