import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import { beforeAll, describe, expect, it } from 'vitest';
import { buildFile } from '../grade/build.ts';
import { folderWith, textsIn } from './disk.test-helper.ts';
import { OutputFile, writeKitFile } from './file.ts';
import { OutputFolder } from './folder.ts';

describe('a link', () => {
  it('does not hide an input or a source file', () => {
    const at = folderWith({ 'in/list.csv': 'name', 'raft.ts': 'code' });
    fs.symlinkSync('in/list.csv', at('soft.csv'));
    fs.linkSync(at('in/list.csv'), at('hard.csv'));
    fs.symlinkSync('in', at('folder'));
    fs.symlinkSync('raft.ts', at('grade.json'));
    const inputs = [at('in/list.csv')];
    for (const name of ['soft.csv', 'hard.csv', 'folder/list.csv']) {
      expect(() => new OutputFile(at(name), { inputs })).toThrow('which this command uses');
    }
    expect(() => new OutputFile(at('grade.json'), { inputs })).toThrow('it is a source file');
    expect(() => new OutputFolder(at('folder/out'), { inputs: [at('in')] })).toThrow('is inside');
  });

  it('that the user names stays, and its file keeps its permissions', () => {
    const at = folderWith({ 'old.csv': 'old' });
    fs.chmodSync(at('old.csv'), 0o600);
    for (const name of ['old.csv', 'new.csv']) {
      fs.symlinkSync(name, at(`to-${name}`));
      new OutputFile(at(`to-${name}`), { inputs: [] }).write('new');
      expect(fs.readlinkSync(at(`to-${name}`))).toBe(name);
    }
    expect(textsIn(at())).toEqual({ 'old.csv': 'new', 'new.csv': 'new' });
    expect(fs.statSync(at('old.csv')).mode & 0o777).toBe(0o600);
  });

  it('in the place of a picture is not followed', () => {
    const at = folderWith({ 'raft.ts': 'code' });
    fs.symlinkSync('raft.ts', at('2A.1.html'));
    writeKitFile(at('2A.1.html'), 'picture');
    expect(textsIn(at())).toEqual({ 'raft.ts': 'code', '2A.1.html': 'picture' });
  });
});

describe('after a kill at any step, the same command finishes the job', () => {
  let program = '';
  beforeAll(async () => {
    program = (await buildFile('grader/output/killed.test-helper.ts')).path;
  });
  const CONTENT = { 'README.md': 'new', 'code/a.ts': 'new' };
  const below = Object.fromEntries(
    Object.entries(CONTENT).map(([name, text]) => [`out/${name}`, text]),
  );

  it.each([
    ['file', { out: 'old' }, { out: 'new' }],
    ['folder', {}, below],
    ['folder', { 'out/.DS_Store': '' }, { ...below, 'out/.DS_Store': '' }],
    [
      'update',
      { 'out/README.md': 'old', 'out/mine.ts': 'mine' },
      { ...below, 'out/mine.ts': 'mine' },
    ],
  ])('for a %s, from %j', (kind, before, after) => {
    let kills = 0;
    for (let isKilled = true; isKilled; kills++) {
      const at = folderWith(before);
      const run = (step: number) =>
        spawnSync(process.execPath, [program, kind, at('out'), `${step}`]);
      isKilled = run(kills + 1).signal === 'SIGKILL';
      const left = textsIn(at());
      for (const [name, text] of Object.entries(before))
        expect([text, 'new']).toContain(left[name]);
      expect(run(0).status).toBe(0);
      expect(textsIn(at())).toEqual(after);
    }
    expect(kills).toBeGreaterThan(3);
  });
});
