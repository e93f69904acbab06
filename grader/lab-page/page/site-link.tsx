/** Links that leave the lab page. Offline they are plain text, because they would lead to the browser's error page. */
import type { ComponentChildren } from 'preact';
import { Cited } from '../../viewer/paper.tsx';
import { checkSite, isSiteReachable } from '../offline/site-reach.ts';
import type { BenchProps } from './workbench.ts';

interface SiteLinkProps extends BenchProps {
  readonly href: string;
  /** By default, the link opens a new tab. */
  readonly target?: '_blank' | '_self';
  readonly children: ComponentChildren;
}

export function SiteLink({ bench, href, target = '_blank', children }: SiteLinkProps) {
  if (!isSiteReachable.value) return <span>{children}</span>;
  // The network may have gone since the last check.
  const follow = async (event: MouseEvent): Promise<void> => {
    if (event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return;
    event.preventDefault();
    if (await checkSite()) open(href, target, 'noopener');
    else bench.message.value = 'That page needs a connection. The lab itself works offline.';
  };
  return (
    <a href={href} target={target} rel="noopener" onClick={follow}>
      {children}
    </a>
  );
}

/** A text whose citations link to the paper. */
export function CitedText({ text }: { readonly text: string }) {
  return isSiteReachable.value ? <Cited text={text} /> : text;
}
