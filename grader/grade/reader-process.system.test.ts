import { mkdtemp, realpath, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { whyNot } from '../sandbox/launch/launch.ts';
import type { SandboxLevel } from '../sandbox/launch/level.ts';
import { READY } from '../sandbox/process/frames.ts';
import { raftText, writeSubmission } from '../sandbox/submissions.test-helper.ts';
import { buildPrograms, type Programs } from './build.ts';
import { bundleIn, readerOf } from './bundle-task.ts';
import { textUpTo } from './message-schemas.ts';
import type { Task } from './reader-messages.ts';
import { Reader } from './reader-process.ts';

let programs: Programs;
beforeAll(async () => {
  programs = await buildPrograms();
});

const levels = (['process', 'os'] as const).filter((level) => whyNot(level) === null);

/** Compiles a submission in a reader, and returns its code or the refusal. */
async function compiled(
  files: Readonly<Record<string, string>>,
  sandbox: SandboxLevel = 'process',
): Promise<string> {
  return compiledFolder(await writeSubmission(files), sandbox);
}

async function compiledFolder(folder: string, sandbox: SandboxLevel): Promise<string> {
  const reader = readerOf(folder, { programs, sandbox });
  try {
    return (await bundleIn(reader, folder)).bundle.code;
  } catch (error) {
    return String(error);
  } finally {
    reader.close();
  }
}

describe.each(levels)('a reader at level %s', (level) => {
  it('compiles a submission with its own files and the contract', async () => {
    const top = "import { notWrittenYet } from './contract/index.ts'; import { a } from './a.ts';";
    const files = { 'raft.ts': raftText({ top, restart: 'notWrittenYet(a)' }) };
    const code = await compiled({ ...files, 'a.ts': 'export const a = "from a";' }, level);
    expect(code).toContain('from a');
    expect(code).toContain('not written yet');
  });

  it('compiles a folder that contains the contract', async () => {
    expect(await compiledFolder('skeleton', level)).toContain('not written yet');
  });

  it('says why a submission cannot be compiled', async () => {
    expect(await compiled({ 'raft.ts': 'const = 1;' }, level)).toMatch(
      /^SubmissionError: raft\.ts:1: Expected identifier/,
    );
    const outside = "export * from '../../../etc/passwd';";
    expect(await compiled({ 'raft.ts': outside }, level)).toMatch(/is outside the submission's/);
  });

  it('ends if the compiler takes too much memory', async () => {
    // The texts have two gigabytes together, and the compiler may use one.
    const members = Array.from({ length: 26 }, (_, at) => `a${at + 1} = a${at} + a${at}`).join();
    const bomb = `enum E { a0 = "${'x'.repeat(16)}", ${members} }`;
    expect(await compiled({ 'raft.ts': `${raftText()}${bomb} E;` }, level)).toMatch(
      /^SubmissionError: the (files take more than|code makes the compiler crash)/,
    );
  });
});

/** A reader that runs this script, as if a file had taken it over. */
async function readerThat(script: string): Promise<Reader> {
  const folder = await realpath(await mkdtemp(join(tmpdir(), 'raft-reader-')));
  const program = join(folder, 'reader.mjs');
  await writeFile(
    program,
    `import { writeSync } from 'node:fs'; writeSync(3, '${READY}');\n${script}`,
  );
  return new Reader({ program, sandbox: 'process', reads: [folder], processorMs: 1_000 });
}

/** Answers each request with a message. */
const says = (message: object): string => `
  process.stdin.on('data', (asked) => {
    const body = Buffer.from(${JSON.stringify(JSON.stringify(message))});
    const length = Buffer.alloc(4);
    length.writeUInt32BE(body.length);
    writeSync(3, Buffer.concat([asked.subarray(0, 16), length, body]));
  });`;

const SHORT_TEXT: Task<object, string> = {
  name: 'x',
  output: textUpTo(5),
};

describe('the grader does not trust a reader', () => {
  it.each([
    ['a correct answer', says({ kind: 'done', output: 'short' }), 'short'],
    ['a long answer', says({ kind: 'done', output: 'longer' }), /makes the compiler crash/],
    ['another message', says({ kind: 'passed' }), /makes the compiler crash/],
    ['a long error', says({ kind: 'fault', text: 'x'.repeat(1e6) }), /makes the compiler crash/],
    ['no answer', 'process.exit();', /makes the compiler crash/],
    ['an endless loop', 'for (;;);', /take more than 1 s to read/],
  ])('%s', async (_, script, expected) => {
    const reader = await readerThat(script);
    const answer = await reader.do(SHORT_TEXT, {}).catch(String);
    reader.close();
    expect(answer).toMatch(expected);
  });
});
