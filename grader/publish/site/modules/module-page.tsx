/** The page of a TLA+ module: a list of its sections, its comments as prose, and its code. */
import type { ComponentChildren } from 'preact';
import { definitionsIn } from '../../../viewer/spec/definitions.ts';
import type { MadePage, PageHead } from '../page.ts';
import { Comment } from './comment.tsx';
import { Listing } from './listing.tsx';
import { type Addresses, findAddresses, pageAddress, type TlaModule } from './names.ts';
import { type ModulePassage, type ModuleSection, readOutline } from './outline.ts';

/** A link below a definition, to the page that says more about it. */
export interface DefinitionLink {
  /** The name of the definition. */
  readonly definition: string;
  /** The words before the link. */
  readonly label: ComponentChildren;
  readonly text: ComponentChildren;
  /** Relative to the module's page. */
  readonly href: string;
  /** True if the link leads from an action to its handler. The list of sections names these actions. */
  readonly isAction?: boolean;
}

export interface ModuleContext {
  /** All modules that have a page. */
  readonly modules: readonly TlaModule[];
  readonly links: readonly DefinitionLink[];
  /** The next page in the reading order. */
  readonly next: PageHead | undefined;
}

interface Linking {
  readonly addresses: Addresses;
  readonly links: readonly DefinitionLink[];
}

export function modulePage(module: TlaModule, { modules, links, next }: ModuleContext): MadePage {
  const { name, file, path, text } = module;
  const title = `${name}.tla`;
  const render: MadePage['render'] = () => {
    const { introduction, sections } = readOutline(text);
    const linking = { addresses: findAddresses(module, modules), links };
    return (
      <ModuleArticle title={title} file={file} next={next}>
        {sections.length > 0 && <SectionList sections={sections} links={links} />}
        <Passages passages={introduction} {...linking} />
        {sections.map(({ id, title: heading, source, passages }) => (
          <section key={id} aria-labelledby={id}>
            <header>
              <h2 id={id}>{heading}</h2> {source !== '' && <small>{source}</small>}
            </header>
            <Passages passages={passages} {...linking} />
          </section>
        ))}
      </ModuleArticle>
    );
  };
  return { path, title, file, isWide: true, render };
}

/** The page of a model: its configuration, below the few lines of its module. */
export function modelPage(
  module: TlaModule,
  configuration: string,
  { modules, next }: Omit<ModuleContext, 'links'>,
): MadePage {
  const title = `${module.name}.cfg`;
  const file = module.file.replace(/\.tla$/, '.cfg');
  const render: MadePage['render'] = () => {
    const addresses = findAddresses(module, modules);
    return (
      <ModuleArticle title={title} file={file} next={next}>
        <p>A model has two files: a module, and a configuration that sets its constants.</p>
        <h2 id="module">The module, {module.name}.tla</h2>
        <Passages
          passages={readOutline(module.text).introduction}
          addresses={addresses}
          links={[]}
        />
        <h2 id="configuration">The configuration, {title}</h2>
        <Listing code={configuration} addresses={addresses} />
      </ModuleArticle>
    );
  };
  return { path: module.path, title, file, isWide: true, render };
}

interface ArticleProps extends Pick<ModuleContext, 'next'> {
  readonly title: string;
  readonly file: string;
  readonly children: ComponentChildren;
}

function ModuleArticle({ title, file, next, children }: ArticleProps) {
  return (
    <article class="module">
      <p class="place">
        <a href="guide.html">The specification</a> · {file}
      </p>
      <h1>{title}</h1>
      {children}
      {next !== undefined && (
        <p class="next">
          Next: <a href={pageAddress(next)}>{next.title}</a>
        </p>
      )}
    </article>
  );
}

function SectionList({
  sections,
  links,
}: Pick<Linking, 'links'> & { readonly sections: readonly ModuleSection[] }) {
  const actionLinks = links.filter(({ isAction }) => isAction);
  return (
    <nav aria-label="Sections">
      <ul>
        {sections.map(({ id, title, passages }) => (
          <li key={id}>
            <a href={`#${id}`}>{title}</a>
            {passages
              .flatMap((passage) => linksBelow(passage, actionLinks))
              .map(({ definition }) => (
                <a key={definition} class="action" href={`#${definition}`}>
                  {definition}
                </a>
              ))}
          </li>
        ))}
      </ul>
    </nav>
  );
}

function Passages({
  passages,
  addresses,
  links,
}: Linking & { readonly passages: readonly ModulePassage[] }) {
  const shown = passages.map((passage) => {
    const { comment, code } = passage;
    const below = linksBelow(passage, links);
    const isAction = below.some((link) => link.isAction);
    return (
      <div key={comment + code} class={isAction ? 'passage action' : 'passage'}>
        <Comment text={comment} addresses={addresses} />
        {code !== '' && <Listing code={code} addresses={addresses} />}
        {/* The search for leaks reads a page line by line. */ '\n'}
        {below.map(({ label, text, href }) => (
          <p key={href} class="see">
            {label} <a href={href}>{text}</a>
          </p>
        ))}
      </div>
    );
  });
  return <>{shown}</>;
}

function linksBelow({ code }: ModulePassage, links: Linking['links']): Linking['links'] {
  const defined = definitionsIn(code);
  return links.filter(({ definition }) => defined.has(definition));
}
