/** The content of the ring's menus. It follows the cluster while a menu is open. */
import type { SVGAttributes } from 'preact';
import { messageText } from '../../run/report/words.ts';
import type { RingAction } from './actions.ts';
import type { MenuSubject, RingContext } from './context.ts';
import { messageTitle, serverFacts, serverTitle } from './texts.ts';

export interface MenuContent {
  readonly title: string;
  readonly facts: readonly string[];
  /** Only the possible ones. */
  readonly actions: readonly RingAction[];
}

export function menuOf(subject: MenuSubject, context: RingContext): MenuContent {
  const { title, facts, actions } = wholeMenuOf(subject, context);
  return {
    title,
    // A view that hides the disks is for newcomers, who do not know the variables.
    facts: context.shows.includes('disks') ? facts : [],
    actions: actions.filter(({ isPossible = true }) => isPossible),
  };
}

function wholeMenuOf(subject: MenuSubject, { frame, shows, actions }: RingContext): MenuContent {
  switch (subject.kind) {
    case 'client':
      return { title: 'client', facts: [], actions: actions.client?.() ?? [] };
    case 'message':
      return {
        title: messageTitle(subject.journey, shows),
        facts: [messageText(subject.journey.message)],
        actions: actions.message?.(subject.journey) ?? [],
      };
    case 'server': {
      const one = frame.cluster.servers.find(({ server }) => server === subject.server);
      if (one === undefined) return { title: subject.server, facts: [], actions: [] };
      return {
        title: serverTitle(one, shows),
        facts: serverFacts(one),
        actions: actions.server?.(one.server) ?? [],
      };
    }
  }
}

/** The attributes of a shape that opens a menu. Without actions, it is only a picture. Its `<title>` names it. */
export function menuOwner(subject: MenuSubject, context: RingContext): SVGAttributes<SVGGElement> {
  if (menuOf(subject, context).actions.length === 0) return { role: 'img' };
  // A message moves on before the mouse button is released.
  const opensOnPress = subject.kind === 'message';
  return {
    role: 'button',
    tabindex: 0,
    onPointerDown(event) {
      if (!opensOnPress || event.button !== 0) return;
      event.preventDefault();
      context.openMenu(event.currentTarget, subject);
    },
    onClick({ currentTarget, detail }) {
      const hasPointer = detail > 0;
      if (!(opensOnPress && hasPointer)) context.openMenu(currentTarget, subject);
    },
    onKeyDown(event) {
      if (event.key !== 'Enter' && event.key !== ' ') return;
      event.preventDefault();
      context.openMenu(event.currentTarget, subject);
    },
  };
}
