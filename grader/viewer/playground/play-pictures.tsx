/** The two pictures of the playground. */
import { Lanes } from '../drawing/lanes.tsx';
import { Servers } from '../drawing/servers.tsx';
import { Step } from '../drawing/step.tsx';
import { ActionButtons } from '../ring/action-buttons.tsx';
import { RING_DETAILS } from '../ring/details.ts';
import { RingView } from '../ring/ring-view.tsx';
import { Messages } from './messages.tsx';
import { actionsOf, timetableOf } from './play-actions.ts';
import type { PlaygroundState } from './playground-state.ts';

interface PlayPictureProps {
  readonly playground: PlaygroundState;
  /** Another Raft that gets the same steps. */
  readonly beside: PlaygroundState | null;
}

const OTHER = 'The other Raft, with the same steps';
const WITHOUT_DISKS = RING_DETAILS.filter((detail) => detail !== 'disks');

export function PlayRing({
  playground,
  beside,
  compact,
}: PlayPictureProps & { readonly compact: boolean }) {
  const motion = playground.isRunning.value ? 'clock' : 'steps';
  return (
    <div class="play-rings">
      <RingView
        runView={playground.runView}
        now={playground.now}
        motion={motion}
        timetable={timetableOf(playground)}
        actions={actionsOf(playground)}
        shows={compact ? WITHOUT_DISKS : RING_DETAILS}
      />
      {beside !== null && (
        <section aria-label="The other Raft">
          <h2 class="beside">{OTHER}</h2>
          <RingView
            runView={beside.runView}
            now={playground.now}
            motion={motion}
            timetable={timetableOf(beside)}
          />
        </section>
      )}
    </div>
  );
}

export function PlayLanes({ playground, beside }: PlayPictureProps) {
  const { runView } = playground;
  const failure = playground.failedMoment.value;
  const actions = actionsOf(playground);
  return (
    <div class="play-lanes">
      <Lanes runView={runView} failure={failure} changed={playground.changed.value} />
      {beside !== null && (
        <section aria-label="The other Raft">
          <h2 class="beside">{OTHER}</h2>
          <Lanes runView={beside.runView} failure={beside.failedMoment.value} />
        </section>
      )}
      <Messages playground={playground} />
      <div class="below play">
        <Servers
          runView={runView}
          now={playground.now}
          entriesMax={6}
          actions={(server) => <ActionButtons server={server} actions={actions} />}
        />
        <Step runView={runView} failure={failure} />
      </div>
    </div>
  );
}
