/** The cluster at one moment: its servers in a ring, and their logs. */
import type { ReadonlySignal } from '@preact/signals';
import { useLayoutEffect, useMemo, useState } from 'preact/hooks';
import type { RunView } from '../drawing/run-view.ts';
import type { RingActions } from './actions.ts';
import type { MenuSubject, RingContext } from './context.ts';
import { RING_DETAILS, type RingDetail } from './details.ts';
import { type RingMotion, useFrame } from './frame.ts';
import { RingLegend } from './legend.tsx';
import { logsWidth } from './log-columns.ts';
import { LogTable } from './log-table.tsx';
import { Menu } from './menu.tsx';
import { menuOf } from './menu-content.ts';
import { Ring } from './ring.tsx';
import { remOf } from './size.ts';
import type { MessageScript, Timetable } from './traffic.ts';

export interface RingViewProps {
  /** The run. The ring shows the cluster after the run's current event. */
  readonly runView: RunView;
  /** The virtual time of a running cluster in milliseconds. */
  readonly now?: ReadonlySignal<number> | undefined;
  /** How the ring is animated. By default it follows the clock if `now` is given, and else animates single steps. */
  readonly motion?: RingMotion | undefined;
  /** In the playground, the messages in flight with their expected times of arrival. */
  readonly timetable?: Timetable | undefined;
  /** Chooses the messages to draw after an event. By default, these are all messages on their way. */
  readonly script?: ((n: number) => MessageScript | undefined) | undefined;
  /** The length of the longest log, if the whole run is known. The table then takes no more width than it needs. */
  readonly longest?: number | undefined;
  /** The menu items for the servers, the messages and the client. */
  readonly actions?: RingActions | undefined;
  /** If true, the parts that have actions pulse, and a click on a part with one action runs it without a menu. */
  readonly invites?: boolean | undefined;
  /** The part that comes first and is larger. */
  readonly focus?: 'ring' | 'logs' | undefined;
  /** All details by default. */
  readonly shows?: readonly RingDetail[] | undefined;
}

/** Draws the ring, the table of logs and the open menu. It fills its parent, which needs a height or a flex column. */
export function RingView({
  runView,
  now,
  motion = now === undefined ? 'steps' : 'clock',
  timetable,
  script: scriptAt,
  longest,
  actions = {},
  invites = false,
  focus = 'ring',
  shows = RING_DETAILS,
}: RingViewProps) {
  const frame = useFrame(runView, motion);
  const [open, setOpen] = useState<{ owner: SVGElement; subject: MenuSubject } | null>(null);
  const script = useMemo(() => scriptAt?.(frame.n), [scriptAt, frame]);
  const context: RingContext = { frame, now, timetable, script, shows, actions, openMenu };
  function openMenu(owner: SVGElement, subject: MenuSubject): void {
    const [only, second] = menuOf(subject, context).actions;
    if (invites && second === undefined) only?.run();
    else setOpen({ owner, subject });
  }
  const menu = open === null ? null : menuOf(open.subject, context);
  const isOpen = menu !== null && menu.actions.length > 0;
  // Tells the page while a menu is open, and forgets a menu that has no possible action left.
  useLayoutEffect(() => (isOpen ? actions.whileOpen?.() : setOpen(null)), [isOpen]);
  const hasStarted = frame.picture.moments.length > 0;
  const servers = frame.cluster.servers.filter(({ isPuppet }) => !isPuppet);
  const hasTable = shows.includes('logs');
  return (
    <div
      class="ring-view"
      data-motion={motion}
      data-invites={invites}
      style={{
        '--servers': Math.max(3, servers.length),
        '--logs': longest === undefined ? undefined : remOf(logsWidth(longest, shows)),
      }}
    >
      <div class="ring-parts" data-focus={hasTable ? focus : undefined}>
        {hasStarted && <Ring context={context} />}
        {hasStarted && hasTable && (
          <div class="ring-logs">
            <LogTable
              servers={servers}
              picture={frame.picture}
              isWhole={focus === 'logs'}
              longest={longest}
              shows={shows}
            />
            <RingLegend context={context} />
          </div>
        )}
      </div>
      {open !== null && isOpen && (
        <Menu owner={open.owner} content={menu} onClose={() => setOpen(null)} />
      )}
    </div>
  );
}
