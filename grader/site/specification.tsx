/** The pages of the specification: its guide, its modules, and what goes wrong without each rule. */
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { buildSpecPlayground } from '../pages/spec-playground.ts';
import { readWeakenings } from '../tla/tlc/models.ts';
import { type Definitions, definitionsIn } from '../viewer/spec/definitions.ts';
import { flightOfCounterexample, SPEC } from './counterexample.ts';
import { markdownPage } from './guides.ts';
import type { MadePage, SitePart } from './page.ts';
import { writeRecording } from './recordings.ts';
import { weakeningFinding } from './slow/findings.tsx';
import { counterexampleFor } from './weakenings.ts';
import { type WeakeningCard, withoutPage } from './without-page.tsx';

const MODULES = ['Raft', 'RaftProperties'];

/** The look-up pages, in the order of the table in `spec/README.md`. */
const LOOK_UP_PAGES = [
  'spec/names.md',
  'spec/models.md',
  'spec/weakenings.md',
  'spec/conformance.md',
  'spec/tlc.md',
  'docs/tla-checker.md',
  'spec/vacuity.md',
  'spec/ongaro.md',
];

/** Builds the pages with all weakenings, or the first `limit`, and writes their counterexamples into the site. */
export async function specification(
  out: string,
  onProgress: (text: string) => void,
  limit?: number,
): Promise<SitePart> {
  const weakenings = (await readWeakenings(SPEC)).slice(0, limit);
  const modules = await Promise.all(MODULES.map(moduleOf));
  const definitions = definitionsIn(modules.map(({ text }) => text).join('\n'));
  const mistakes = definitionsIn((await moduleOf('weakenings/Weakenings')).text);
  const cards: WeakeningCard[] = [];
  for (const weakening of weakenings) {
    onProgress(`The counterexample of ${weakening.name}`);
    const told = await counterexampleFor(weakening);
    const run =
      told &&
      (await writeRecording(
        out,
        `without/${weakening.name}`,
        await flightOfCounterexample(weakening.name, told),
      ));
    const rules = Object.entries(weakening.breaks).map(([rule, replacement]) => ({
      rule: textOf(rule, definitions),
      replacement: textOf(replacement, mistakes),
    }));
    const finding = weakeningFinding(weakening, told && run ? { ...told, address: run } : null);
    const card = { weakening, told, run, rules, finding };
    cards.push(card);
  }
  return {
    title: 'Specification',
    pages: [
      { ...(await markdownPage('specification', 'spec/README.md')), path: 'specification/guide' },
      await playgroundPage(out),
      withoutPage(cards),
      ...modules.map(modulePage),
      ...(await Promise.all(LOOK_UP_PAGES.map((source) => markdownPage('specification', source)))),
    ],
  };
}

function textOf(name: string, definitions: Definitions): string {
  const definition = definitions.get(name);
  if (definition === undefined) throw new Error(`no module defines ${name}`);
  return definition.text;
}

/** The page on which users change a rule, and the files that it needs. */
async function playgroundPage(out: string): Promise<MadePage> {
  const folder = 'specification/playground';
  await mkdir(join(out, folder), { recursive: true });
  for (const [name, content] of await buildSpecPlayground()) {
    await writeFile(join(out, folder, name), content);
  }
  return {
    path: 'specification/change',
    title: 'Change a rule',
    text: 'Change a rule of Raft.tla, and see what breaks. The model checker runs in this page.',
    isWide: true,
    render: ({ toRoot }) => (
      <>
        <h1>Change a rule</h1>
        <p class="lead">
          Choose a mistake, or make your own in the text. The model checker runs in this page.
        </p>
        <iframe
          class="viewer tall"
          title="The specification, to change and check"
          src={`${toRoot}${folder}/index.html`}
        />
      </>
    ),
  };
}

interface TlaModule {
  readonly name: string;
  readonly text: string;
}

async function moduleOf(name: string): Promise<TlaModule> {
  return { name, text: await readFile(join(SPEC, `${name}.tla`), 'utf8') };
}

function modulePage({ name, text }: TlaModule): MadePage {
  return {
    path: `specification/${name.toLowerCase()}`,
    title: `${name}.tla`,
    text,
    render: () => (
      <>
        <h1>{name}.tla</h1>
        <pre class="module">{text}</pre>
      </>
    ),
  };
}
