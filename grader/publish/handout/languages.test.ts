import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { describe, expect, it } from 'vitest';
import { hints } from '../../../labs/hints/index.ts';
import { jointHints } from '../../../labs/hints/joint.ts';
import { serviceHints } from '../../../labs/hints/service.ts';
import { labs } from '../../../labs/index.ts';
import { mistakesOf, placesOf } from '../../practice/round/hints.ts';
import { inLanguage } from '../../run/in-language.ts';
import { temporaryFolder } from '../../sandbox/process/cleanup.ts';
import { ROOT } from '../../sandbox/root.ts';
import { withScenarioLinks } from './scenario-page.ts';

const read = (path: string): string => readFileSync(join(ROOT, path), 'utf8');

/** The handouts and the hints of labs 2A to 2E. */
function textIn(language: string): string {
  const texts = [
    ...labs.map(({ id }) => withScenarioLinks(read(`labs/${id}/README.md`))),
    ...hints.flatMap((hint) => [hint.read, ...mistakesOf(hint, language)]),
    ...hints.flatMap(({ lookAt }) => lookAt.map((name) => `\`${name}\``)),
  ];
  return inLanguage(texts.join('\n'), language);
}

const GUIDE = ['start', 'student-guide', 'language-notes', 'grader-accepts', 'words']
  .map((name) => read(`docs/students/${name}.md`))
  .concat(read('docs/look-up/built-ins.md'), read('docs/look-up/search.md'))
  .join('\n');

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
  const text = textIn(language);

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
    expect(text + inLanguage(GUIDE, language)).not.toMatch(/<!--|<summary>In Go/);
  });
});

describe('the form for Go', () => {
  it('says nothing that holds only for TypeScript', () => {
    const wrong =
      /.*(frozen|\.\.\.state|console\.log|undefined|JavaScript|npm test|[Rr]eturn\w*\s(\w+ )?`(persist|apply|accepted|rejected|note)`|\bthr[eo]w|returned (state|effect)|not returned).*/g;
    expect(textIn('go').match(wrong)).toBeNull();
  });

  it('has every exercise and tool of the form for TypeScript', () => {
    const tools = /Try it|npx raft-lab (debug|play)|--coverage/g;
    expect(textIn('go').match(tools)).toEqual(textIn('typescript').match(tools));
  });

  it("has a guide about Go, whose table for MIT's lab names methods of the skeleton", () => {
    const guide = inLanguage(GUIDE, 'go');
    expect(guide).not.toMatch(/JavaScript|lab\.html|npx tsc|\.ts\b/);
    const methods = guide.match(/(?<=`s\.)(?!env)[a-z]\w+/g) ?? [];
    expect(methods).toContain('apply');
    expect(functionsOf(SKELETONS.go)).toEqual(expect.arrayContaining(methods));
  });
});

it('the Go skeleton has the functions of the TypeScript skeleton', () => {
  const inGo = functionsOf(SKELETONS.typescript).map((name) =>
    inLanguage(`\`${name}\``, 'go').slice(1, -1),
  );
  // In Go, the persistent state is a field.
  expect(inGo.filter((name) => !functionsOf(SKELETONS.go).includes(name))).toEqual(['durable']);
});

describe.each([
  { ids: ['2G'], own: jointHints, folder: 'skeleton/go', isOfService: false },
  { ids: ['3A', '3B', '3C', '3D'], own: serviceHints, folder: 'skeleton/go/kv', isOfService: true },
])('the form of $ids for Go', ({ ids, own, folder, isOfService }) => {
  const text = [
    ...ids.map((id) =>
      inLanguage(withScenarioLinks(read(`labs/${id}/README.md`)), 'go', isOfService),
    ),
    ...own.flatMap((hint) => [...placesOf(hint, 'go'), ...mistakesOf(hint, 'go')]),
  ].join('\n');

  it('says nothing that holds only for TypeScript', () => {
    expect(
      text.match(/.*(\.ts\b|frozen|undefined|JSON\.stringify|`null`|`Json`|<!--).*/g),
    ).toBeNull();
  });

  it('names only code that Go has', () => {
    const code = (sourcesIn(folder, '.go') + sourcesIn('skeleton/go/contract', '.go')).replace(
      /\/\/.*/g,
      '',
    );
    // The fields of a Raft keep the paper's names in the text.
    const flags = isOfService ? '' : 'i';
    const names = (
      text.match(/(?<=`)(\w+\.)+(?!go)\w+(?=`)|(?<=`)[a-z]+[A-Z]\w*(?=`)/g) ?? []
    ).flatMap((one) => one.split('.'));
    const missing = names.filter((name) => !new RegExp(`\\b${name}\\b`, flags).test(code));
    expect(names.length).toBeGreaterThan(20);
    expect(missing).toEqual([]);
  });
});

describe('the notes on the language', () => {
  const notes = read('docs/students/language-notes.md');

  it('have only the part on one language', () => {
    expect(inLanguage(notes, 'typescript')).not.toMatch(/\bGo\b|<!--/);
    expect(inLanguage(notes, 'go')).not.toMatch(/TypeScript|<!--/);
  });

  it('have a recipe for classes that returns plain data, and leaves the state alone', async () => {
    const [, recipe = ''] = /## If you prefer classes.*?```ts\n(.*?)```/s.exec(notes) ?? [];
    const file = join(temporaryFolder(), 'recipe.ts');
    writeFileSync(file, recipe);
    const { electionTimeout } = await import(pathToFileURL(file).href);
    const state = Object.freeze({ currentTerm: 1, votesGranted: Object.freeze(['s2']), log: [] });
    const step = electionTimeout(state, { id: 's1' });
    expect(step.state).toStrictEqual({ currentTerm: 2, votesGranted: ['s1'], log: [] });
  });
});
