/**
 * The content of the menu that opens when the user clicks a server, a message or the client in the ring. It is computed
 * at each render, so an open menu stays up to date.
 */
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

/** Returns the menu as it is shown: without impossible actions, and without facts in a view for newcomers. */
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

/**
 * Returns the attributes that make a shape open its menu, by mouse or keyboard. A shape without actions is only marked
 * as an image.
 */
export function menuOwner(subject: MenuSubject, context: RingContext): SVGAttributes<SVGGElement> {
  if (menuOf(subject, context).actions.length === 0) return { role: 'img' };
  // A message moves, and may be gone when the mouse button is released. So its menu opens when the button is pressed.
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
      // `detail` counts the mouse clicks. It is 0 for a click from a screen reader, which has no `pointerdown`.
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
