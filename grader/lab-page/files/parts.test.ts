import { unzipSync } from 'fflate';
import { describe, expect, it } from 'vitest';
import type { SourceFiles } from '../lab-site.ts';
import {
  FakeBrowser,
  IN_2A,
  IN_2S,
  IN_3A,
  judgeStep,
  SKELETON,
  zipOf,
} from './storage.test-helper.ts';
import type { Work } from './work.ts';

const SERVICE = { 'kv.ts': 'kv\n', 'service/client.ts': 'client\n' };
const STUBS = { ...SKELETON, ...SERVICE };
/** Work on every part. Only the service imports `queue.ts`. */
const EDITS = {
  'log.ts': 'mine',
  'kv.ts': "import './queue.ts';",
  'queue.ts': 'mine',
  'Specify.tla': 'mine',
  'Toy.tla': 'mine',
};
const MINE = { ...STUBS, ...EDITS };

function workWith(edits: SourceFiles = EDITS): Work {
  const work = new FakeBrowser().open();
  work.addService(SERVICE);
  for (const [path, text] of Object.entries(edits)) work.write(path, text);
  return work;
}

it('refuses a new file that the open lab would hide', () => {
  const work = new FakeBrowser().open();
  for (const path of ['kv.ts', 'KV.ts', 'service/mine.ts'])
    expect(() => work.add(path, IN_2A.lab)).toThrow('belongs to the service of lab 3');
  work.remove('term.ts');
  expect(() => work.add('term.ts', IN_3A.lab)).toThrow('belongs to the Raft of lab 2');
  work.add('term.ts', IN_2A.lab);
  work.add('service/mine.ts', IN_3A.lab);
  expect(work.files.value).toMatchObject({ 'term.ts': '', 'service/mine.ts': '' });
});

describe('loading a zip', () => {
  it("of one's own brings back no removed file", async () => {
    const work = new FakeBrowser().open();
    work.remove('term.ts');
    const before = work.files.value;
    await work.load([work.download()], IN_2A);
    expect(work.files.value).toEqual(before);
  });

  const solution3A = { ...STUBS, 'kv.ts': 'solved', 'Specify.tla': 'stubs\n' };

  it("changes only the open lab's part, and says so", async () => {
    const work = workWith();
    const message = await work.load([zipOf(solution3A)], IN_3A);
    const { 'queue.ts': _, ...others } = MINE;
    expect(work.files.value).toEqual({ ...others, 'kv.ts': 'solved' });
    expect(message).toContain('Your Raft stays as it is, because the zip has only its stubs.');
  });

  it.each([IN_2A, IN_2S])('replaces no work by stubs, and names the lab to open', async (lab) => {
    const work = workWith();
    expect(await work.load([zipOf(solution3A)], lab)).toContain('open lab 3A');
    expect(work.files.value).toEqual(MINE);
  });

  it('with a Raft keeps a file that only the service imports', async () => {
    const work = workWith();
    await work.load([zipOf({ ...SKELETON, 'log.ts': 'solved' })], IN_2A);
    expect(work.files.value).toEqual({ ...MINE, 'log.ts': 'solved' });
  });

  it('takes the files for tools that the code imports, also through each other', async () => {
    const code = {
      'raft.ts': "import './timing.config.ts'; import type {} from './types';",
      'timing.config.ts': "import './data/limits.json';",
      'data/limits.json': '{}',
      'types.d.ts': '',
    };
    const work = new FakeBrowser().open();
    const zip = zipOf({ ...code, 'vitest.config.ts': '', 'practice/Toy.tla': 'toy' });
    expect(await work.load([zip], IN_2A)).toContain('Left out: vitest.config.ts.');
    expect(work.files.value).toEqual({ ...code, 'Toy.tla': 'toy' });
  });
});

describe("the page's own zip", () => {
  it('gives back every file', async () => {
    const from = workWith({
      ...EDITS,
      'timing.config.ts': '\uFEFFa\0',
      'types.d.ts': 'b',
      'x.test.ts': "import 'vitest';",
      'notes.json': '{}',
      'old/raft.ts': 'first try',
      'large.ts': 'x'.repeat(1_100_000),
    });
    const work = new FakeBrowser().open();
    await work.load([from.download()], IN_2A);
    expect(work.files.value).toEqual(from.files.value);
  });

  it('has each file that the page calls downloaded', async () => {
    const work = workWith({ 'Toy.tla': 'mine' });
    const zip = unzipSync(new Uint8Array(await work.download().arrayBuffer()));
    expect([work.needsDownload.value, 'practice/Toy.tla' in zip]).toEqual([false, true]);
  });
});

it('a single file goes to the namesake that it resembles', async () => {
  const work = workWith({ 'log.ts': 'one\ntwo', 'service/log.ts': 'other' });
  const shown = { 'service/log.ts': 'other' };
  await work.load([new File(['one\ntwo\nthree'], 'log.ts')], { ...IN_3A, shown });
  expect(work.files.value).toMatchObject({ ...shown, 'log.ts': 'one\ntwo\nthree' });
});

describe('restoring', () => {
  it.each([IN_2A, IN_2S, IN_3A])(
    'a step of lab 2A changes only the Raft, in any lab',
    ({ lab }) => {
      const work = workWith();
      judgeStep(work, 1, true, { ...SKELETON, 'log.ts': 'passed' });
      expect(work.restore(work.earlier.value[0] ?? expect.fail(), lab)).toEqual(['log.ts']);
      expect(work.files.value).toEqual({ ...MINE, 'log.ts': 'passed' });
    },
  );

  it('a visit from before lab 2S was begun keeps the module', () => {
    const browser = new FakeBrowser();
    browser.open().write('log.ts', 'mine');
    const work = browser.open();
    work.write('Specify.tla', 'later');
    expect(work.restore(work.earlier.value[0] ?? expect.fail(), IN_2S.lab)).toEqual([]);
  });

  it('undoes a reset, except in another part that has new work', () => {
    const work = workWith();
    work.reset();
    work.write('log.ts', 'later');
    work.write('Specify.tla', 'later');
    work.restore(work.earlier.value[0] ?? expect.fail(), IN_2A.lab);
    expect(work.files.value).toEqual({ ...MINE, 'Specify.tla': 'later' });
  });
});
