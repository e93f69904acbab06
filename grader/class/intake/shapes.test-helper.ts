/** The shapes in which students hand in a Raft. Each is a function from a correct Raft to the files that arrive. */
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { gzipSync } from 'node:zlib';
import { strToU8, zipSync } from 'fflate';
import { pack } from 'tar-stream';
import { folderOf, newFolder } from '../samples.test-helper.ts';

/** The content of each file by its path. */
export type Files = Readonly<Record<string, Uint8Array>>;

/** The result that a submission deserves: all points, or 0 points and a message. */
type Deserved = 'all points' | RegExp;

export interface Shape {
  readonly name: string;
  readonly deserves: Deserved;
  handIn(raft: Files): Files | Promise<Files>;
}

export function under(folder: string, files: Files): Files {
  return renamed(files, (path) => `${folder}/${path}`);
}

/** Stores an empty file without compression, like `zip` itself. */
export function zip(files: Files): Uint8Array {
  const levelOf = ({ length }: Uint8Array) => ({ level: length === 0 ? 0 : 1 }) as const;
  const entries = Object.entries(files).map(([path, bytes]) => [path, [bytes, levelOf(bytes)]]);
  return zipSync(Object.fromEntries(entries));
}

/** @param again - Files that are packed a second time. tar stores them as hard links. */
export async function tar(files: Files, again: Files = {}): Promise<Uint8Array> {
  const packed = pack();
  for (const [name, content] of Object.entries(files)) packed.entry({ name }, content);
  for (const name of Object.keys(again)) packed.entry({ name, type: 'link', linkname: name });
  packed.finalize();
  return buffer(packed);
}

function renamed(files: Files, rename: (path: string) => string): Files {
  return Object.fromEntries(Object.entries(files).map(([path, text]) => [rename(path), text]));
}

function edited(files: Files, edit: (text: string) => string): Files {
  return encoded(files, (code) => strToU8(edit(code)));
}

function encoded(files: Files, encode: (text: string) => Uint8Array): Files {
  return Object.fromEntries(
    Object.entries(files).map(([path, bytes]) => [path, encode(new TextDecoder().decode(bytes))]),
  );
}

/** Replaces question marks in the names of a zip by the byte for `ö` in cp437. */
function inCp437(packed: Uint8Array): Uint8Array {
  const names = Buffer.from(packed).toString('latin1');
  return Buffer.from(names.replaceAll('L?sung', 'L\x94sung'), 'latin1');
}

const text = strToU8('Something else.');
const stub = strToU8("import type { Raft } from './contract/index.ts';\nexport const raft = {};\n");
const bytes = (hex: string): Uint8Array => Buffer.from(hex.padEnd(64, '0'), 'hex');

const right: readonly (readonly [name: string, handIn: Shape['handIn']])[] = [
  ['the files', (raft) => raft],
  ['a folder', (raft) => under('skeleton', raft)],
  ['a folder in a folder', (raft) => under('skeleton/skeleton', raft)],
  ['a zip of the files', (raft) => ({ 'raft.zip': zip(raft) })],
  [
    'a zip of everything',
    (raft) => ({ 'raft labs (final).ZIP': zip(under('raft labs/skeleton', raft)) }),
  ],
  ['a zip beside a report', (raft) => ({ 'report.pdf': text, 'raft.zip': zip(raft) })],
  ['a zip in a folder', (raft) => under('lab 2', { 'raft.zip': zip(raft) })],
  ['a zip in a zip', (raft) => ({ 'a.zip': zip({ 'b/raft.zip': zip(raft) }) })],
  [
    'a zip in a zip in a zip',
    (raft) => ({ 'a.zip': zip({ 'b.zip': zip({ 'c.zip': zip(raft) }) }) }),
  ],
  ['a tar', async (raft) => ({ 'raft.tar': await tar(under('./skeleton', raft)) })],
  ['a tar.gz', async (raft) => ({ 'abgabe.tar.gz': gzipSync(await tar(under('skeleton', raft))) })],
  ['a tgz', async (raft) => ({ 'raft.tgz': gzipSync(await tar(raft)) })],
  ['a tar.gz called zip', async (raft) => ({ 'raft.zip': gzipSync(await tar(raft)) })],
  [
    'a zip from Windows',
    (raft) => ({
      'raft.zip': zip(renamed(under('a/b', raft), (path) => path.replaceAll('/', '\\'))),
    }),
  ],
  [
    'a zip from a Mac',
    (raft) => ({
      'raft.zip': zip({
        ...under('skeleton', raft),
        ...under(
          '__MACOSX/skeleton',
          renamed(raft, (path) => `._${path}`),
        ),
        'skeleton/.DS_Store': text,
        'skeleton/._raft.ts': bytes('00051607'),
        'skeleton/Icon\r': text,
      }),
    }),
  ],
  [
    'files from Windows',
    (raft) => edited(raft, (code) => `\uFEFF${code.replaceAll('\n', '\r\n')}`),
  ],
  ['files in UTF-16', (raft) => encoded(raft, (code) => Buffer.from(`\uFEFF${code}`, 'utf16le'))],
  [
    'files in Windows-1252',
    (raft) =>
      encoded(raft, (code) =>
        Buffer.from(`// Jürgen\n${code.replace(/[^\n -~]/g, '?')}`, 'latin1'),
      ),
  ],
  ['a tar that has each file twice', async (raft) => ({ 'raft.tar': await tar(raft, raft) })],
  [
    'imports in the case of Windows',
    (raft) => edited(raft, (code) => code.replace("'./election.ts'", "'./Election.ts'")),
  ],
  [
    'a repository',
    (raft) => ({
      ...under('skeleton', raft),
      '.git/HEAD': text,
      '.git/raft.ts': stub,
      'node_modules/raft/raft.ts': stub,
      'skeleton/contract/raft.ts': text,
      'grader/engine/worker.mjs': new Uint8Array(5_000_000),
      'skeleton/old/raft.ts': stub,
    }),
  ],
  [
    'the files and a zip of them',
    (raft) => ({ ...raft, 'raft.zip': zip(under('skeleton', raft)) }),
  ],
  ['one file and a zip of all', (raft) => ({ ...only('raft.ts', raft), 'raft.zip': zip(raft) })],
  ['a 7z and a zip', (raft) => ({ 'a.7z': bytes('377abcaf271c'), 'b.zip': zip(raft) })],
  ['Raft.ts', (raft) => renamed(raft, (path) => path.replace(/^raft/, 'Raft'))],
  ['raft (1).ts', (raft) => renamed(raft, (path) => path.replace(/^raft/, 'raft (1)'))],
  [
    'files that were downloaded twice',
    (raft) => renamed(raft, (path) => path.replace('.', ' (1).')),
  ],
  ['files that were renamed to .txt', (raft) => renamed(raft, (path) => `${path}.txt`)],
  [
    'files that were renamed from .ts to .txt',
    (raft) => renamed(raft, (path) => path.replace(/\.ts$/, '.txt')),
  ],
  [
    'a folder for each attempt, as in Microsoft Teams',
    (raft) => ({
      ...under('Lab 2A/Version 9', { 'raft.ts': stub }),
      ...under('Lab 2A/Version 10', raft),
    }),
  ],
  [
    'a tar of such files',
    async (raft) => ({ 'a.tar': await tar(renamed(raft, (path) => `${path}.txt`)) }),
  ],
  [
    'a zip from Windows with names in cp437',
    (raft) => ({ 'raft.zip': inCp437(zip(under('L?sung', raft))) }),
  ],
  [
    'tests in a file with the same name',
    (raft) => ({ ...under('src', raft), 'test/raft.ts': strToU8('export const test = 1;') }),
  ],
  [
    'a folder beside an empty raft.ts',
    (raft) => ({ ...under('mine', raft), 'raft.ts': new Uint8Array() }),
  ],
  [
    'a folder beside a copy of its raft.ts',
    (raft) => ({ ...under('skeleton', raft), ...only('raft.ts', raft) }),
  ],
  [
    'a folder in the untouched skeleton',
    (raft) => under('skeleton', { ...sourcesIn('skeleton'), ...under('mine', raft) }),
  ],
  [
    'a comment before the export, and a backup',
    (raft) => ({
      ...edited(raft, (code) => code.replace('export const raft', '/** Mine. */ $&')),
      'old/raft.ts': stub,
    }),
  ],
];

/** The code in a folder of the kit, without tests and subfolders, and so without the extensions. */
export function sourcesIn(folder: 'reference' | 'skeleton'): Files {
  const plain = (name: string): string =>
    readFileSync(join(folderOf(folder), name), 'utf8').replace(
      /^(import \{ (extend|withSlowDisk|withFlowControl) |export const (extended|onSlowDisk|pipelined)).*/gm,
      '',
    );
  return Object.fromEntries(
    readdirSync(folderOf(folder))
      .filter((name) => name.endsWith('.ts') && !name.includes('.test'))
      .map((name) => [name, new TextEncoder().encode(plain(name))]),
  );
}

function only(name: string, files: Files): Files {
  return Object.fromEntries(Object.entries(files).filter(([path]) => path === name));
}

const wrong: readonly (readonly [name: string, deserves: RegExp, handIn: Shape['handIn']])[] = [
  [
    'a 7z',
    /^skeleton\.7z: this is a \.7z archive\. Hand in a zip\.$/,
    () => ({ 'skeleton.7z': bytes('377abcaf271c') }),
  ],
  [
    'a rar',
    /^Abgabe\.rar: this is a \.rar archive\. Hand in a zip\.$/,
    () => ({ 'Abgabe.rar': bytes('526172211a0700') }),
  ],
  [
    'a 7z called zip',
    /^raft\.zip: this is a \.7z archive\./,
    () => ({ 'raft.zip': bytes('377abcaf271c') }),
  ],
  [
    'an empty zip',
    /^no raft\.ts found\. There are no files, or only hidden ones\.$/,
    () => ({ 'raft.zip': zip({}) }),
  ],
  [
    'an empty raft.ts',
    /^raft\.ts is empty\. Hand it in again\.$/,
    (raft) => ({ ...raft, 'raft.ts': new Uint8Array() }),
  ],
  ['an empty file', /^raft\.zip: the file is empty\./, () => ({ 'raft.zip': new Uint8Array() })],
  [
    'half a zip',
    /^raft\.zip: the archive cannot be unpacked: /,
    (raft) => ({ 'raft.zip': zip(raft).slice(0, 900) }),
  ],
  [
    'only raft.js',
    /^no raft\.ts found\. Found instead: raft\.js\.$/,
    () => ({ 'raft.js': strToU8('export const raft = {};') }),
  ],
  [
    'a text',
    /^no raft\.ts found\. Found instead: onlinetext\.html\.$/,
    () => ({ 'onlinetext.html': text }),
  ],
  [
    'only the contract',
    /^no raft\.ts found\. Found instead: contract\/raft\.ts\.$/,
    () => ({ 'contract/raft.ts': strToU8('export type Raft = 1;') }),
  ],
  [
    'two Rafts',
    /^found 2 Rafts: lab2a\.zip\/raft\.ts and lab2b\.zip\/skeleton\/raft\.ts\. Hand in only one\.$/,
    (raft) => ({
      'lab2a.zip': zip({ 'raft.ts': stub }),
      'lab2b.zip': zip(under('skeleton', raft)),
    }),
  ],
  [
    'another Raft beside the folder skeleton',
    /^found 2 Rafts: raft\.ts and skeleton\/raft\.ts\. Hand in only one\.$/,
    (raft) => ({ 'raft.ts': stub, ...under('skeleton', raft) }),
  ],
  [
    'the final Raft below another',
    /^found 2 Rafts: final\/raft\.ts and raft\.ts\. Hand in only one\.$/,
    (raft) => ({ 'raft.ts': stub, ...under('final', raft) }),
  ],
  [
    'a package',
    /"lodash" is a package\./,
    (raft) => ({ ...raft, 'raft.ts': strToU8("import 'lodash';") }),
  ],
];

export const shapes: readonly Shape[] = [
  ...right.map(([name, handIn]): Shape => ({ name, handIn, deserves: 'all points' })),
  ...wrong.map(([name, deserves, handIn]): Shape => ({ name, handIn, deserves })),
];

/** A Raft that can be told from others. */
export function raft(text: string): Files {
  return { 'raft.ts': strToU8(`export const raft = '${text}';`) };
}

/** Writes the files of a class. */
export function onDisk(files: Files): string {
  const folder = join(newFolder(), 'class');
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), content);
  }
  return folder;
}
