/** The files that no output replaces, even if the command does not read them: source files and stored data. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, dirname, join, relative, sep } from 'node:path';
import { foldersAround, isSamePlace } from './places.ts';

/** Code, specifications and settings. No command writes such a file under a name that the user chooses. */
const SOURCE_NAMES = [
  // Some editors add `.txt` to a name.
  /\.([cm]?[jt]sx?|go|tla|cfg)(\.txt)?$/i,
  // A Raft in WebAssembly, and the languages that it is usually built from.
  /\.(wasm|wat|rs|[ch](pp)?|cc|zig)$/i,
  /\.(ya?ml|toml|sh|py)$/i,
  /^(go\.(mod|sum)|package(-lock)?\.json|tsconfig\.json|makefile|readme\.md)$/i,
];
const SCRIPT_NAME = /\.m?[jt]s$/;
/** Captures the relative path in `from './a'`, `import('./a')` and `require('./a')`. */
const IMPORTED_PATH = /(?:from|import|require)[\s(]*['"](\.[^'"\n]*)/g;

/** The folders that hold the kit's data. Each has all its `marks`. `stored` matches the paths of the data in it. */
const STORES = [
  {
    name: 'the results of a class',
    marks: ['manifest.json', 'submissions'],
    stored:
      /^(submissions\/|similar\/|(manifest|ungraded)\.json$|(grades|timings)\.csv$|(report|scenarios-\d+)\.html$|(ungraded|base|earlier-classes)\.txt$)/i,
  },
  {
    name: 'the data of a cluster',
    marks: ['cluster.json', 's1'],
    stored: /^(s\d\/|cluster\.json$|clients$)/i,
  },
  { name: 'the secret of a term', marks: ['.raft-lab'], stored: /^\.raft-lab\/salt$/i },
  { name: 'the facts of a term', marks: ['term.json'], stored: /^term\.json$/i },
] as const;

/**
 * Says why an existing file must stay, such as "it is a source file". Returns `null` if an output may replace it.
 *
 * @param place - The real path of the file.
 * @param inputs - The files and folders that the command reads.
 */
export function reasonToKeep(place: string, inputs: readonly string[]): string | null {
  const around = foldersAround(place);
  for (const folder of around) {
    const path = relative(folder, place).replaceAll(sep, '/');
    const store = STORES.find(
      ({ marks, stored }) =>
        stored.test(path) && marks.every((mark) => existsSync(join(folder, mark))),
    );
    if (store !== undefined) return `it is part of ${store.name}`;
  }
  if (SOURCE_NAMES.some((name) => name.test(basename(place)))) return 'it is a source file';
  if (!place.endsWith('.json')) return null;
  const code = around.filter((folder) => inputs.some((input) => isSamePlace(input, folder)));
  if (code.some((folder) => importsFile(folder, basename(place)))) return 'your code imports it';
  const isSchedule = code.length > 0 && basename(dirname(place)) === 'schedules';
  return isSchedule ? 'it is a saved schedule of your code' : null;
}

/** True if a script in a folder, or below it, imports a file of this name. */
function importsFile(folder: string, name: string): boolean {
  return readdirSync(folder, { withFileTypes: true }).some((entry) => {
    const path = join(folder, entry.name);
    if (entry.isDirectory()) return entry.name !== 'node_modules' && importsFile(path, name);
    if (!entry.isFile() || !SCRIPT_NAME.test(entry.name)) return false;
    const imports = readFileSync(path, 'utf8').matchAll(IMPORTED_PATH);
    return [...imports].some(([, imported = '']) => basename(imported) === name);
  });
}
