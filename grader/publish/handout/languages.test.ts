import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { hints } from '../../../labs/hints/index.ts';
import { labs } from '../../../labs/index.ts';
import { ROOT } from '../../grade/root.ts';
import { GO_PHRASES, inLanguage, phrasePattern } from '../../student/round/in-language.ts';

const read = (path: string): string => readFileSync(join(ROOT, path), 'utf8');

/** The handouts and the hints of labs 2A to 2E. */
const TEXT = [
  ...labs.map(({ id }) => read(`labs/${id}/README.md`)),
  ...hints.flatMap((hint) => [hint.read, ...hint.mistakes]),
  ...hints.flatMap(({ lookAt }) => lookAt.map((name) => `\`${name}\``)),
].join('\n');
const GUIDE = read('docs/student-guide.md');

const SKELETONS = {
  typescript: { folder: 'skeleton', ending: '.ts', declared: /^export function (\w+)/gm },
  go: { folder: 'skeleton/go', ending: '.go', declared: /^func (?:\(s \*Server\) )?(\w+)/gm },
} as const;
type Skeleton = (typeof SKELETONS)[keyof typeof SKELETONS];

function filesIn(folder: string, ending: string): readonly string[] {
  return readdirSync(join(ROOT, folder)).filter((name) => name.endsWith(ending));
}

function sourcesIn(folder: string, ending: string): string {
  const names = filesIn(folder, ending).filter((name) => !/[._]test/.test(name));
  return names.map((name) => read(`${folder}/${name}`)).join('\n');
}

function functionsOf({ folder, ending, declared }: Skeleton): readonly string[] {
  return [...sourcesIn(folder, ending).matchAll(declared)].map(([, name = '']) => name);
}

describe.each(Object.entries(SKELETONS))('the handouts and hints for %s', (language, skeleton) => {
  const { folder, ending } = skeleton;
  const text = inLanguage(TEXT, language);

  it('name only functions of the skeleton, and names of the contract', () => {
    const functions = functionsOf(skeleton);
    const anyFunction = functionsOf(SKELETONS.typescript).map((name) => name.toLowerCase());
    const contract = sourcesIn(`${folder}/contract`, ending);
    const types: readonly string[] = contract.match(/(?<=\b(?:type|interface) )\w+/g) ?? [];
    const named = new Set(text.match(/(?<=`)\w+(?=`)/g));
    const missing = [...named].filter((name) =>
      anyFunction.includes(name.toLowerCase()) && !types.includes(name)
        ? !functions.includes(name)
        : /[a-z][A-Z]/.test(name) && !new RegExp(`\\b${name}\\b`, 'i').test(contract),
    );
    expect(functions.filter((name) => named.has(name)).length).toBeGreaterThan(25);
    expect(missing).toEqual([]);
  });

  it('name only files of the skeleton, and the test that students write', () => {
    const files = [folder, `${folder}/contract`].flatMap((one) => filesIn(one, ending));
    const named = new Set(text.match(/[\w.-]+\.(ts|go)\b/g));
    expect([...named].filter((name) => !files.includes(name))).toEqual([
      expect.stringMatching(/^heartbeat.test/),
    ]);
  });

  it('have no marks of passages left', () => {
    expect(inLanguage(TEXT + GUIDE, language)).not.toMatch(/<!--|<summary>In Go/);
  });
});

describe('the form for Go', () => {
  it('says nothing that holds only for TypeScript', () => {
    const wrong =
      /.*(frozen|\.\.\.state|console\.log|undefined|JavaScript|raft-lab debug|npm test|Try it|\bthr[eo]w|returned (state|effect)|not returned).*/g;
    expect(inLanguage(TEXT, 'go').match(wrong)).toBeNull();
  });

  it('replaces only phrases that the texts have', () => {
    const unused = GO_PHRASES.filter(([phrase]) => !phrasePattern(phrase).test(TEXT + GUIDE));
    expect(unused).toEqual([]);
  });
});

it('the Go skeleton has the functions of the TypeScript skeleton', () => {
  const inGo = functionsOf(SKELETONS.typescript).map((name) =>
    inLanguage(`\`${name}\``, 'go').slice(1, -1),
  );
  // In Go, the persistent state is a field.
  expect(inGo.filter((name) => !functionsOf(SKELETONS.go).includes(name))).toEqual(['durable']);
});
