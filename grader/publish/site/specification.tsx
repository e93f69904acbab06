/** The pages of the specification: its guide, its modules, and what goes wrong without each rule. */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { SPEC } from '../../formal/spec-folder.ts';
import type { Weakening } from '../../formal/tla/tlc/models.ts';
import { type Definitions, definitionsIn } from '../../viewer/spec/definitions.ts';
import { colouredTokens } from '../../viewer/spec/tla-tokens.ts';
import { markdownPage } from './guides.ts';
import type { MadePage, SitePart } from './page.ts';
import { awaitedFinding } from './slow/awaited.tsx';
import { SPEC_PLAYGROUND } from './slow/bundles.ts';
import { withoutPage } from './without-page.tsx';

const MODULES = ['Raft', 'RaftProperties'];
const SERVICE_MODULES = ['AtomicStore', 'Service', 'IdealLog'];

/** The look-up pages, in the order of the table in `spec/README.md`. */
const LOOK_UP_PAGES = [
  'spec/names.md',
  'spec/models.md',
  'spec/weakenings.md',
  'spec/extensions.md',
  'spec/service.md',
  'spec/conformance.md',
  'spec/tlc.md',
  'docs/tla-checker.md',
  'spec/vacuity.md',
  'spec/ongaro.md',
];

/** Builds the pages. The findings of the weakenings are added later. */
export async function specification(weakenings: readonly Weakening[]): Promise<SitePart> {
  const modules = await Promise.all(MODULES.map(moduleOf));
  const definitions = definitionsIn(modules.map(({ text }) => text).join('\n'));
  const mistakes = definitionsIn((await moduleOf('weakenings/Weakenings')).text);
  const cards = weakenings.map((weakening) => ({
    weakening,
    rules: Object.entries(weakening.breaks).map(([rule, replacement]) => ({
      rule: textOf(rule, definitions),
      replacement: textOf(replacement, mistakes),
    })),
    finding: awaitedFinding(`without/${weakening.name}`),
  }));
  return {
    title: 'Specification',
    pages: [
      { ...(await markdownPage('specification', 'spec/README.md')), path: 'specification/guide' },
      playgroundPage(),
      withoutPage(cards),
      ...[...modules, ...(await Promise.all(SERVICE_MODULES.map(moduleOf)))].map(modulePage),
      ...(await Promise.all(LOOK_UP_PAGES.map((source) => markdownPage('specification', source)))),
    ],
  };
}

function textOf(name: string, definitions: Definitions): string {
  const definition = definitions.get(name);
  if (definition === undefined) throw new Error(`no module defines ${name}`);
  return definition.text;
}

/** The page on which users change a rule. */
function playgroundPage(): MadePage {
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
          src={`${toRoot}${SPEC_PLAYGROUND}index.html`}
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

function Coloured({ text }: { readonly text: string }) {
  const tokens = colouredTokens(text);
  return (
    <>
      {tokens.map(({ name, from, to }, at) => [
        text.slice(tokens[at - 1]?.to ?? 0, from),
        <span key={from} class={name}>
          {text.slice(from, to)}
        </span>,
      ])}
      {text.slice(tokens.at(-1)?.to)}
    </>
  );
}

function modulePage({ name, text }: TlaModule): MadePage {
  return {
    // `specification/service` is the guide to the service.
    path: `specification/${name.toLowerCase()}${SERVICE_MODULES.includes(name) ? '-tla' : ''}`,
    title: `${name}.tla`,
    text,
    render: () => (
      <>
        <h1>{name}.tla</h1>
        <pre class="module">
          <Coloured text={text} />
        </pre>
      </>
    ),
  };
}
