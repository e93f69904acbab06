/** Everything that the parts of the ring are drawn from. */
import type { ReadonlySignal } from '@preact/signals';
import type { RingActions } from './actions.ts';
import type { RingDetail } from './details.ts';
import type { RingFrame } from './frame.ts';
import type { OpenMenu } from './menu.tsx';
import type { Timetable } from './traffic.ts';

export interface RingStage {
  readonly frame: RingFrame;
  /** Changes before each frame of the screen. Only timers and messages read it, so nothing else is drawn that often. */
  readonly now: ReadonlySignal<number> | undefined;
  readonly timetable: Timetable | undefined;
  readonly shows: readonly RingDetail[];
  readonly actions: RingActions;
  readonly openMenu: OpenMenu;
}
