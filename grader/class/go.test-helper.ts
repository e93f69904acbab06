import { cpSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll } from 'vitest';
import { GO_SOLUTION, goCopy } from '../testing/go.test-helper.ts';
import { type Printed, raftLab } from '../testing/run.test-helper.ts';
import { folderOf, newFolder } from './samples.test-helper.ts';

const folder = newFolder();

export const at = (path: string): string => join(folder, path);

export const read = (path: string): string => readFileSync(at(path), 'utf8');

export const GRADE = [
  'class',
  'grade',
  at('class'),
  '--scenario',
  '2A.1',
  '--seeds',
  '1',
  '--jobs',
  '2',
];

export function handIn(id: string, source: string): void {
  cpSync(source, at(`class/${id}`), { recursive: true });
}

const withFile = (text: string): string =>
  goCopy([{ file: 'own.go', find: '', replace: `package main\n${text}\n` }]);

export let graded: Printed;

export function gradeOnce(): void {
  beforeAll(async () => {
    handIn('ada', folderOf('reference'));
    handIn('bob/skeleton', folderOf('skeleton'));
    handIn('bob/skeleton/go', GO_SOLUTION);
    writeFileSync(at('class/bob/skeleton/go/raft.go'), '// Hours: 2A 7.5\n', { flag: 'a' });
    // A copy with other names, comments and layout.
    handIn('cleo', GO_SOLUTION);
    for (const name of readdirSync(GO_SOLUTION).filter((one) => one.endsWith('.go'))) {
      const text = read(`class/cleo/${name}`)
        .replaceAll(/\bs\b/g, 'node')
        .replaceAll('lastIndex', 'End')
        .replaceAll(' {\n', ' { // Mine.\n\n');
      writeFileSync(at(`class/cleo/${name}`), text);
    }
    writeFileSync(at('class/cleo/raft copy.go'), read('class/cleo/raft.go'));
    handIn('dan', withFile('var term int = "one"'));
    handIn('eve', withFile('import _ "net"'));
    mkdirSync(at('class/fay'));
    writeFileSync(at('class/fay/raft.wasm'), '\0asm');
    graded = await raftLab(...GRADE, '--out', at('results'));
  });
}
