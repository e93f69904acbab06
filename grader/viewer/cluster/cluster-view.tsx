/** A cluster of real servers while it runs. */
import { useEffect } from 'preact/hooks';
import { nameOf } from '../../trace/server-name.ts';
import { moveByKey, onKey } from '../drawing/keys.ts';
import { Lanes } from '../drawing/lanes.tsx';
import { Moves } from '../drawing/moves.tsx';
import { leaderOf } from '../drawing/picture.ts';
import { Servers } from '../drawing/servers.tsx';
import { Step } from '../drawing/step.tsx';
import { KeyForm, type KeyStore } from './key-form.tsx';
import type { Live, LiveServer } from './live.ts';

/** The picture stops following the cluster when the user scrolls back by more than this many pixels. */
const END = 200;

export function ClusterView({
  live,
  store,
  onCommand,
}: {
  readonly live: Live;
  readonly store: KeyStore;
  /** Runs a terminal command, such as `kill s1`. */
  onCommand(text: string): void;
}) {
  const { runView } = live;
  const isFollowing = live.isFollowing.value;
  const toggle = (): void => (isFollowing ? live.hold() : live.follow());
  useEffect(
    () =>
      onKey((event) => {
        if (event.key !== 'p') return moveByKey(runView, event);
        toggle();
        return true;
      }),
    [isFollowing],
  );
  const isConnected = live.isConnected.value;
  const servers = isConnected ? live.servers.value : [];
  return (
    <>
      <header class="fine">
        <h1>Your Raft as real servers</h1>
        <p class="seen" role="status">
          {isConnected ? leaderText(servers) : 'The cluster has stopped.'}
        </p>
        <div class="bar">
          <div class="choices">
            <button type="button" class="main" onClick={toggle}>
              {isFollowing ? 'Hold the picture' : 'Follow the cluster'}
            </button>
            <button
              type="button"
              disabled={!servers.some(({ isPartitioned }) => isPartitioned)}
              onClick={() => onCommand('heal')}
            >
              Connect all
            </button>
          </div>
          <Moves runView={runView} />
        </div>
      </header>
      <main>
        <div
          onScrollCapture={({ target }) => {
            if (!(target instanceof Element)) return;
            const { scrollLeft, clientWidth, scrollWidth } = target;
            if (scrollLeft + clientWidth < scrollWidth - END) live.hold();
          }}
        >
          <Lanes runView={runView} failure={null} />
        </div>
        <div class="below play live">
          {isConnected && <KeyForm store={store} />}
          <Servers
            runView={runView}
            now={runView.now}
            isFollowing={isFollowing}
            actions={(name) => {
              const server = servers.find((one) => one.server === name);
              return server && <ProcessActions server={server} onCommand={onCommand} />;
            }}
          />
          {!isFollowing && <Step runView={runView} />}
        </div>
      </main>
    </>
  );
}

function leaderText(servers: readonly LiveServer[]): string {
  const leader = leaderOf(servers);
  if (leader === null) return 'There is no leader.';
  return `${nameOf(leader.server)} is the leader of term ${leader.state.currentTerm}.`;
}

/** The buttons for the process of one server. */
function ProcessActions({
  server: { server, state, isPaused, isPartitioned },
  onCommand,
}: {
  readonly server: LiveServer;
  onCommand(text: string): void;
}) {
  const isUp = state !== null;
  const act = (name: string, command: string, isPossible: boolean) => (
    <button
      type="button"
      aria-label={`${name}: ${nameOf(server)}`}
      disabled={!isPossible}
      onClick={() => onCommand(`${command} ${server}`)}
    >
      {name}
    </button>
  );
  return (
    <span class="actions">
      {isUp ? act('Kill', 'kill', true) : act('Start', 'start', true)}
      {isPaused ? act('Resume', 'resume', isUp) : act('Pause', 'pause', isUp)}
      {act('Partition', 'cut', !isPartitioned)}
    </span>
  );
}
