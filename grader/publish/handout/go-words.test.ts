/** A student in Go reads no name and no trap of TypeScript. `mutants/go/words.exam.test.ts` reads whole reports. */
import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, it } from 'vitest';
import { optionalHints } from '../../../labs/hints/optional.ts';
import { allLabs } from '../../../labs/optional.ts';
import { STANDARD_PACKAGES } from '../../grade/go/rules.ts';
import { hintsFor } from '../../practice/round/hints.ts';
import { rules } from '../../practice/round/rules.ts';
import { inLanguage, labInLanguage, withGoNames } from '../../run/in-language.ts';
import { hasFeature, isRaftLab, isServiceLab } from '../../run/lab.ts';
import { ROOT } from '../../sandbox/root.ts';
import { typeScriptIn } from '../../testing/go-words.test-helper.ts';
import { withScenarioLinks } from './scenario-page.ts';

const read = (path: string): string => readFileSync(join(ROOT, path), 'utf8');
const inGo = allLabs.filter(
  (lab) => isServiceLab(lab) || (isRaftLab(lab) && !hasFeature(lab, 'disks')),
);
const GUIDE = inLanguage(
  ['student-guide', 'troubleshooting', 'language-notes', 'grader-accepts', 'words']
    .map((name) => read(`docs/students/${name}.md`))
    .concat(read('docs/look-up/built-ins.md'), read('docs/look-up/search.md'))
    .join('\n'),
  'go',
);

it.each(inGo)('lab $id has only Go in its handout, steps, stories and hints', (lab) => {
  const { steps = [], scenarios, properties, rules: own = [] } = labInLanguage(lab, 'go');
  const names = [...scenarios, ...properties, ...own].map(({ id }) => id);
  const texts = [
    inLanguage(withScenarioLinks(read(`labs/${lab.id}/README.md`)), 'go', isServiceLab(lab)),
    ...steps.map(({ goal }) => goal),
    ...scenarios.flatMap(({ title, story }) => [title, story]),
    ...names.flatMap((name) => hintsFor(name, undefined, [lab], optionalHints, 'go').flat()),
  ];
  expect(texts.length).toBeGreaterThan(10 * scenarios.length);
  expect(texts.flatMap((text) => typeScriptIn(text, isServiceLab(lab)))).toEqual([]);
});

// Otherwise "`servers` is `Servers`" becomes "`Servers` is `Servers`".
it.each(inGo)('the passages for Go in lab $id need no change of names', (lab) => {
  const passage = /(?<=<!-- Go -->|In Go<\/summary>).*?(?=<!-- end -->|<\/details>)/gs;
  const text = read(`labs/${lab.id}/README.md`).match(passage)?.join('') ?? '';
  expect(inLanguage(text, 'go', isServiceLab(lab))).toBe(text);
});

it('the guide and the hints for all rules have only Go', () => {
  const hints = rules.flatMap(({ id }) => hintsFor(id, undefined, undefined, [], 'go').flat());
  expect([GUIDE, ...hints].flatMap((text) => typeScriptIn(text))).toEqual([]);
});

/** The beginnings of the paths whose texts can become a verdict or a step of a report. True for those of lab 3. */
const SOURCES = {
  'grader/checkers': false,
  'grader/run/report': false,
  'grader/run/search': false,
  'grader/run/world': false,
  'labs/puppet': false,
  'labs/shared/service': true,
  'grader/service/properties': true,
  'grader/service/report': true,
  'grader/service/world': true,
  ...Object.fromEntries(inGo.map((lab) => [`labs/${lab.id}`, isServiceLab(lab)])),
};

it.each(Object.entries(SOURCES))('each sentence in %s has only Go', (start, isOfService) => {
  const files = readdirSync(join(ROOT, dirname(start)), { recursive: true, encoding: 'utf8' })
    .map((file) => `${dirname(start)}/${file}`)
    .filter((file) => file.startsWith(start));
  const code = files
    .filter((file) => file.endsWith('.ts') && !/test|disk|\/file\.ts/.test(file))
    .map((file) => read(file))
    .join('\n')
    .replace(/\/\*.*?\*\/|^ *\/\/.*?$/gms, '')
    // Rules and scenarios are in the tests above.
    .replace(/(title|story|sentence|paper):\s+(['"`])(\\.|.)*?\2|steps: \[.*?\n {2}\]/gs, '');
  const sentences = (code.match(/(['"`])(?:\\.|(?!\1).)*\1/g) ?? [])
    .map((text) => text.slice(1, -1).replace(/\$\{.*?(\}|$)/g, '0'))
    .filter((text) => /\w \w+ \w/.test(text));
  expect(sentences).not.toEqual([]);
  const found = sentences.flatMap((text) =>
    typeScriptIn(withGoNames(text, isOfService), isOfService),
  );
  expect(found).toEqual([]);
});

it('the hint for "nondeterministic" names the traps of its language', () => {
  const hintIn = (language: string): string =>
    hintsFor('nondeterministic', undefined, undefined, [], language).join();
  expect(hintIn('go')).toMatch(/loop over a map.*global variable/);
  expect(hintIn('typescript')).toMatch(/^(?!.*\bmap\b).*variable outside the state/);
});

it('the guide lists exactly the standard packages that the grader allows', () => {
  const [list = ''] = /(?<=these standard packages:\n\n).*?\n\n/s.exec(GUIDE) ?? [];
  expect(list.match(/\S+/g)).toEqual(STANDARD_PACKAGES);
});
