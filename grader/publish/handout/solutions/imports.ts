/** The imports of a file in a model solution. They follow from the names that it uses, so no stage has to list them. */

/** The line width in `biome.json`. */
const WIDTH = 100;
const EXPORT = /^export (function|const|interface|type) (\w+)/gm;
/**
 * Text that refers to no import: a block comment, a line comment, a string, or a property such as `.term`. The name in
 * a spread such as `...state` is no property.
 */
const NO_REFERENCE = /\/\*.*?\*\/|\/\/[^\n]*|'[^'\n]*'|(?<!\.\.)\.\w+/gs;

/**
 * Returns the import statements for some code, sorted and formatted as Biome does it.
 *
 * @param modules - The text of each module that the code can import, by its specifier.
 */
export function importsFor(code: string, modules: ReadonlyMap<string, string>): string {
  const used = new Set(code.replace(NO_REFERENCE, ' ').match(/\w+/g));
  const statements = [...modules.keys()].sort().map((path) => {
    const names = [...(modules.get(path) ?? '').matchAll(EXPORT)]
      .map(([, kind, name = '']) => ({ name, isType: kind === 'interface' || kind === 'type' }))
      .filter(({ name }) => used.has(name))
      .sort((one, other) => (sortKey(one.name) < sortKey(other.name) ? -1 : 1));
    if (names.length === 0) return '';
    const onlyTypes = names.every(({ isType }) => isType);
    const items = names.map(({ name, isType }) => (isType && !onlyTypes ? `type ${name}` : name));
    return statement(onlyTypes ? 'import type' : 'import', items, path);
  });
  return statements.join('');
}

function statement(keyword: string, items: readonly string[], path: string): string {
  const line = `${keyword} { ${items.join(', ')} } from '${path}';`;
  if (line.length <= WIDTH) return `${line}\n`;
  return `${keyword} {\n${items.map((item) => `  ${item},\n`).join('')}} from '${path}';\n`;
}

/** Biome's order of letters is A, a, B, b. So each letter gets its lower case in front: `Ab` becomes `aAbb`. */
function sortKey(name: string): string {
  return name.replace(/./g, (letter) => letter.toLowerCase() + letter);
}
