/** Everything that the parts of the ring are drawn from. */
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
  readonly frame: RingFrame;
  /** Changes before each frame of the screen. Only timers and messages read it, so nothing else is drawn that often. */
  readonly now: ReadonlySignal<number> | undefined;
  readonly timetable: Timetable | undefined;
  /** The messages to draw, if a story chooses them. */
  readonly script: MessageScript | undefined;
  readonly shows: readonly RingDetail[];
  readonly actions: RingActions;
  /** Opens a menu beside an element. */
  openMenu(owner: SVGElement, subject: MenuSubject): void;
}
