/** Texts in which functions, files and lines are links into the editor. */
import { type ComponentChildren, h } from 'preact';
import { useMemo } from 'preact/hooks';
import { visible } from '../../run/report/visible.ts';
import { Cited } from '../../viewer/paper.tsx';
import { linkedParts, placeOf } from './places.ts';
import type { BenchProps, Workbench } from './workbench.ts';

/** A sentence of a report or a hint. It can quote the student's code, so it stays text. */
export function LinkedText({ bench, text }: BenchProps & { readonly text: string }) {
  return (
    <>
      {linkedParts(visible(text), bench.files.peek()).map(({ text, isCode, place }) => {
        if (place !== null) return <CodeLink bench={bench} name={text} />;
        return isCode ? <code>{text}</code> : <Cited text={text} />;
      })}
    </>
  );
}

/** A part of a handout. Its links open beside the lab. */
export function HandoutText({ bench, html }: BenchProps & { readonly html: string }) {
  const content = useMemo(
    () => childrenOf(new DOMParser().parseFromString(html, 'text/html').body, bench),
    [html, bench],
  );
  return <div class="prose">{content}</div>;
}

function childrenOf({ childNodes }: Element, bench: Workbench): ComponentChildren {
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
    const props = Object.fromEntries([...attributes].map(({ name, value }) => [name, value]));
    return h(localName, { ...props, ...ADDED[localName] }, childrenOf(node, bench));
  });
}

function withCitations({ data, parentElement }: Text): ComponentChildren {
  return parentElement?.closest('a, code, summary') ? data : <Cited text={data} />;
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

/** Attributes by tag. A block that scrolls must be reachable by keyboard. */
const ADDED: Readonly<Record<string, object>> = {
  a: { target: '_blank', rel: 'noopener' },
  pre: { tabIndex: 0 },
  table: { tabIndex: 0 },
  img: { loading: 'lazy' },
};

/** It looks for its place at the click, because the lines move as the student types. */
function CodeLink({ bench, name }: BenchProps & { readonly name: string }) {
  const open = (): void => {
    const place = placeOf(name, bench.files.value);
    if (place !== null) bench.open(place);
    else bench.message.value = `Your files no longer have ${name}.`;
  };
  return <ActionLink text={<code>{name}</code>} onClick={open} />;
}
