/** A program that writes an output, and kills itself after some changes to the disk: `<kind> <path> <changes>`. */
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { OutputFile } from './file.ts';
import { OutputFolder, writeFiles } from './folder.ts';

const [kind, path = '', changes] = process.argv.slice(2);
let left = Number(changes);
for (const name of ['writeFileSync', 'renameSync', 'rmSync'] as const) {
  const change = fs[name];
  Reflect.set(fs, name, (...args: unknown[]) => {
    Reflect.apply(change, fs, args);
    left -= 1;
    if (left === 0) process.kill(process.pid, 'SIGKILL');
  });
}
syncBuiltinESMExports();

const files = new Map([
  ['README.md', 'new'],
  ['code/a.ts', 'new'],
]);
if (kind === 'file') new OutputFile(path, { inputs: [] }).write('new');
else if (kind === 'update') await writeFiles(path, files);
else await new OutputFolder(path, { inputs: [], mark: 'README.md' }).write(files);
