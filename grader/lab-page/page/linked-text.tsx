/** Texts in which functions, files and lines are links into the editor. */
import { type ComponentChildren, h } from 'preact';
import { useMemo } from 'preact/hooks';
import { visible } from '../../base/text/visible.ts';
import { linkedParts, placeOf } from './places.ts';
import { CitedText, SiteLink } from './site-link.tsx';
import type { BenchProps, Workbench } from './workbench.ts';

/**
 * Draws a sentence of a report or a hint. Names and lines of the student's code link to the editor, and `CitedText` links
 * citations of the paper. The sentence can quote the student's code, so it is never parsed as HTML.
 */
export function LinkedText({ bench, text }: BenchProps & { readonly text: string }) {
  return (
    <>
      {linkedParts(visible(text), bench.files.peek()).map(({ text, isCode, place }) => {
        if (place !== null) return <CodeLink bench={bench} name={text} />;
        return isCode ? <code>{text}</code> : <CitedText text={text} />;
      })}
    </>
  );
}

/** Draws a part of a handout, which is HTML. Its ordinary links open in a new tab. */
export function HandoutText({ bench, html }: BenchProps & { readonly html: string }) {
  const content = useMemo(
    () => convertChildren(new DOMParser().parseFromString(html, 'text/html').body, bench),
    [html, bench],
  );
  return <div class="prose">{content}</div>;
}

/**
 * Converts the content of an element of a handout for Preact. Three things become links within the page: the command
 * `play` opens the playground, a name from the student's code opens the editor, and a link to a story opens that story.
 */
function convertChildren({ childNodes }: Element, bench: Workbench): ComponentChildren {
  return [...childNodes].map((node) => {
    if (!(node instanceof Element)) return node instanceof Text ? withCitations(node) : null;
    const { localName, attributes, textContent } = node;
    const isName = localName === 'code' && node.closest('pre, a, summary') === null;
    if (isName && textContent === 'play')
      return <ActionLink text="the playground" onClick={() => bench.openPlayground()} />;
    if (isName && placeOf(textContent, bench.files.peek()) !== null)
      return <CodeLink bench={bench} name={textContent} />;
    if (node.matches('a[href^="stories/"]'))
      return <ActionLink text={textContent} onClick={() => bench.openStory(textContent)} />;
    const href = node.getAttribute('href');
    if (href !== null)
      return (
        <SiteLink bench={bench} href={href}>
          {convertChildren(node, bench)}
        </SiteLink>
      );
    const props = Object.fromEntries([...attributes].map(({ name, value }) => [name, value]));
    return h(localName, { ...props, ...EXTRA_ATTRIBUTES[localName] }, convertChildren(node, bench));
  });
}

/** Links the citations of the paper in a text, unless the text is in a link, in code, or in a summary. */
function withCitations({ data, parentElement }: Text): ComponentChildren {
  return parentElement?.closest('a, code, summary') ? data : <CitedText text={data} />;
}

/** A link within the page. A button would not flow with the text around it. */
export function ActionLink({
  text,
  onClick,
}: {
  readonly text: ComponentChildren;
  onClick(): void;
}) {
  return (
    <a
      href={location.href}
      onClick={(event) => {
        event.preventDefault();
        onClick();
      }}
    >
      {text}
    </a>
  );
}

/** The attributes that a handout's elements get, by tag. A block that scrolls must be reachable by keyboard. */
const EXTRA_ATTRIBUTES: Readonly<Record<string, object>> = {
  pre: { tabIndex: 0 },
  table: { tabIndex: 0 },
  img: { loading: 'lazy' },
};

/** A link to a name in the student's code. It finds the line only when clicked, because lines move while typing. */
function CodeLink({ bench, name }: BenchProps & { readonly name: string }) {
  const open = (): void => {
    const place = placeOf(name, bench.files.value);
    if (place !== null) bench.open(place);
    else bench.message.value = `Your files no longer have ${name}.`;
  };
  return <ActionLink text={<code>{name}</code>} onClick={open} />;
}
