/**
 * Starts a program from its bytecode, which takes two thirds of the time. `from-sources.mjs` copies this file into a
 * folder with the program's script, and `sandbox/launch.ts` runs it there.
 *
 * The first argument is the file of the bytecode. With a second one, `compile`, it writes that file and runs nothing.
 * V8 accepts bytecode only from the same version with the same flags, and otherwise compiles the script.
 *
 * @module
 */
const { existsSync, readFileSync, renameSync, writeFileSync } = require('node:fs');
const { join } = require('node:path');
const { Script } = require('node:vm');

const filename = join(__dirname, 'script.js');
const [bytecode = '', mode] = process.argv.slice(2);
const source = readFileSync(filename, 'utf8');

if (mode === 'compile') {
  const { setFlagsFromString } = require('node:v8');
  // V8 would compile each function only at its first call.
  setFlagsFromString('--no-lazy');
  const script = new Script(source, { filename });
  setFlagsFromString('--lazy');
  writeFileSync(`${bytecode}.${process.pid}`, script.createCachedData());
  renameSync(`${bytecode}.${process.pid}`, bytecode);
} else {
  // It would give `require` to any code that has `process`.
  Reflect.deleteProperty(process, 'mainModule');
  const cachedData = existsSync(bytecode) ? readFileSync(bytecode) : undefined;
  const url = require('node:url').pathToFileURL(__dirname).href;
  new Script(source, { filename, cachedData }).runInThisContext()(require, url);
}
