/** Texts in which functions, files and lines are links into the editor. */
import { type ComponentChildren, h } from 'preact';
import { useMemo } from 'preact/hooks';
import { visible } from '../../report/visible.ts';
import { linkedParts, placeOf } from './places.ts';
import type { BenchProps, Workbench } from './workbench.ts';

/** A sentence of a report or a hint. It can quote the student's code, so it stays text. */
export function LinkedText({ bench, text }: BenchProps & { readonly text: string }) {
  return (
    <>
      {linkedParts(visible(text), bench.files.peek()).map(({ text, isCode, place }) => {
        if (place !== null) return <CodeLink bench={bench} name={text} />;
        return isCode ? <code>{text}</code> : text;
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
    if (!(node instanceof Element)) return node instanceof Text ? node.data : null;
    const { localName, attributes, textContent } = node;
    const isName = localName === 'code' && node.closest('pre, a, summary') === null;
    if (isName && placeOf(textContent, bench.files.peek()) !== null)
      return <CodeLink bench={bench} name={textContent} />;
    const props = Object.fromEntries([...attributes].map(({ name, value }) => [name, value]));
    return h(localName, { ...props, ...ADDED[localName] }, childrenOf(node, bench));
  });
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
  const open = (event: Event): void => {
    event.preventDefault();
    const place = placeOf(name, bench.files.value);
    if (place !== null) bench.open(place);
    else bench.message.value = `Your files no longer have ${name}.`;
  };
  return (
    <a href={`#${bench.lab.peek().id}`} class="code-link" title="Show in the editor" onClick={open}>
      {name}
    </a>
  );
}
