/** The data that all parts of the ring get. The ring is the picture of a cluster at one moment. */
import type { ReadonlySignal } from '@preact/signals';
import type { ServerId } from '../../../skeleton/contract/index.ts';
import type { RingActions } from './actions.ts';
import type { RingDetail } from './details.ts';
import type { RingFrame } from './frame.ts';
import type { Journey } from './journeys.ts';
import type { MessageScript, Timetable } from './traffic.ts';

/** A part of the ring that has a menu. */
export type MenuSubject =
  | { readonly kind: 'server'; readonly server: ServerId }
  | { readonly kind: 'message'; readonly journey: Journey }
  | { readonly kind: 'client' };

export interface RingContext {
  /** The moment to draw: the cluster's state, and the positions of its servers. */
  readonly frame: RingFrame;
  /**
   * The virtual time in milliseconds, if the run has a clock. It changes many times a second. Only timers and messages
   * read it, so that nothing else is redrawn that often.
   */
  readonly now: ReadonlySignal<number> | undefined;
  /** In the playground, the messages in flight with their expected times of arrival. */
  readonly timetable: Timetable | undefined;
  /** The messages to draw, if a story chooses them. */
  readonly script: MessageScript | undefined;
  /** The details to draw, such as terms and timers. */
  readonly shows: readonly RingDetail[];
  readonly actions: RingActions;
  /** Opens a menu beside an element. */
  openMenu(owner: SVGElement, subject: MenuSubject): void;
}
