/** Finds TypeScript in a text for a student in Go. The names come from the two contracts. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from '../sandbox/root.ts';

function codeOf(folder: string, ending: string): string {
  const place = join(ROOT, 'skeleton', folder);
  return readdirSync(place)
    .filter((name) => name.endsWith(ending) && !/test|^wire/.test(name))
    .map((name) => readFileSync(join(place, name), 'utf8'))
    .join('\n')
    .replace(/\/\*.*?\*\/|\/\/.*?$/gms, '');
}

const contract = codeOf('go/contract', '.go');
const exported = new Set(contract.match(/\b[A-Z]\w+/g)?.map((name) => name.toLowerCase()));

/** The names of the contract that Go spells otherwise, unless the skeleton in this folder has such a function.
 * Values such as "get" are the same in both. */
function foreignTo(folder: string): ReadonlySet<string> {
  const functions: readonly string[] =
    codeOf(folder, '.go').match(/(?<=^func (\(.*?\) )?)\w+/gm) ?? [];
  const names = codeOf('contract', '.ts').match(/\b[a-z]\w+/g) ?? [];
  return new Set(
    names.filter(
      (name) =>
        exported.has(name.toLowerCase()) &&
        !functions.includes(name) &&
        !contract.includes(`= "${name}"`),
    ),
  );
}

const [ofRaft, ofService] = [foreignTo('go'), foreignTo('go/kv')];

const TRAPS =
  /\w\.ts\b|\b(?:TypeScript(?! or Go)|JavaScript|undefined|NaN|__proto__|prototype|constructor|frozen|plain object|npx tsc|Json|ServerId)\b|\b(?:JSON|Math|Object|Array|console|env|client|service)\.(?!go\b)[a-z]\w*|(?<!JSON `?)\bnull\b|\bstate\.(?:replicated|log|role)\b|===/g;

/** Returns each finding with the words around it. Quotations and the data in double quotes do not count. */
export function typeScriptIn(text: string, isOfService = false): readonly string[] {
  const own = text.replace(/"(?:\\.|[^"\\\n])*"|```go.*?```/gs, '""');
  // An English word counts only as code. A name before a colon can be a field of the service.
  const names = [...own.matchAll(/\b[a-z]+[A-Z]\w*|(?<=`)[a-z]+(?=`)/g)].filter(
    ({ 0: name, index }) =>
      isOfService ? ofService.has(name) && own[index + name.length] !== ':' : ofRaft.has(name),
  );
  return [...names, ...own.matchAll(TRAPS)].map(
    ({ 0: found, index }) => `${found}: ${own.slice(Math.max(0, index - 50), index + 50)}`,
  );
}
