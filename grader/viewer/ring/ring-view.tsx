/** The cluster at one moment: its servers in a ring, and their logs. */
import type { ReadonlySignal } from '@preact/signals';
import type { RunView } from '../drawing/run-view.ts';
import { Servers } from '../drawing/servers.tsx';
import type { RingActions } from './actions.ts';
import type { RingDetail } from './details.ts';

export interface RingViewProps {
  /** The view shows the cluster after its current event. */
  readonly runView: RunView;
  /** The virtual time of a running cluster in milliseconds. Without it, each step is animated when it is shown. */
  readonly now?: ReadonlySignal<number> | undefined;
  readonly actions?: RingActions | undefined;
  /** The part that comes first and is larger. */
  readonly focus?: 'ring' | 'logs' | undefined;
  /** All details by default. */
  readonly shows?: readonly RingDetail[] | undefined;
}

/** Fills its parent: give that a height, or make it a flex column. */
export function RingView({ runView, now }: RingViewProps) {
  return (
    <div class="ring-view">
      <Servers runView={runView} now={now} />
    </div>
  );
}
