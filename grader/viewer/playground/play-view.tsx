/** A cluster of the user's own Raft, driven by hand. */

import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { everyFrame } from '../drawing/frames.ts';
import { Help } from '../drawing/help.tsx';
import { moveByKey, RUN_KEYS, useKeys } from '../drawing/keys.ts';
import { VIEW_KEY, ViewSwitch } from '../ring/view-switch.tsx';
import { CommandButton, MoreMenu, TimeButton, Timeline, UndoButton } from './controls.tsx';
import { canAct } from './play-actions.ts';
import { PlayHeading } from './play-heading.tsx';
import { PlayLanes, PlayRing } from './play-pictures.tsx';
import type { PlaygroundState } from './playground-state.ts';
import { ReconfigureButton } from './reconfigure.tsx';
import { changeSpeed, Speed } from './speed.tsx';

interface PlayViewProps {
  /** The heading while no rule is broken. */
  readonly title: string;
  readonly playground: PlaygroundState;
  /** Another Raft that gets the same steps. */
  readonly beside: PlaygroundState | null;
  /** The page's own items for the menu "More". */
  readonly items?: ComponentChildren;
  /** Stands below the buttons. */
  readonly notices?: ComponentChildren;
  /** Names the user's lines behind a failure. */
  readonly faultyCode?: ComponentChildren;
  /** True for a part of another page: no heading, no landmarks, and three buttons. */
  readonly compact?: boolean;
}

/** Fills its parent. */
export function PlayView(props: PlayViewProps) {
  const { title, playground, beside, items, notices, faultyCode, compact = false } = props;
  const view = playground.pictureKind;
  const help = useRef<HTMLDialogElement>(null);
  const showHelp = (): void => help.current?.showModal();
  useKeys((event) => playByKey(playground, event, showHelp));
  useLayoutEffect(() => everyFrame((ms) => playground.pass(ms)), [playground]);
  const failure = playground.failure.value;
  const hasFailed = failure !== null && failure.verdict !== 'not written yet';
  // Switches to the lanes while there is a failure, because they show what led to it.
  useLayoutEffect(() => {
    if (!hasFailed) return;
    const viewBefore = view.value;
    view.value = 'lanes';
    return () => {
      view.value = viewBefore;
    };
  }, [hasFailed]);
  const isFine = failure === null && playground.problem.value === null;
  const [Top, Middle] = compact ? (['div', 'div'] as const) : (['header', 'main'] as const);
  return (
    <div class={compact ? 'play-view compact' : 'play-view'}>
      <Top class={isFine ? 'play-top fine' : 'play-top'}>
        <div class="play-words">
          <PlayHeading title={compact ? null : title} {...{ playground, faultyCode }} />
        </div>
        <div class="play-buttons">
          <TimeButton playground={playground} />
          <CommandButton playground={playground} />
          <ReconfigureButton playground={playground} />
          {!compact && <UndoButton playground={playground} />}
          <ViewSwitch view={view} />
          {!compact && (
            <MoreMenu playground={playground}>
              {items}
              <button type="button" onClick={showHelp}>
                Help
              </button>
            </MoreMenu>
          )}
        </div>
        <output>{outputOf(playground)}</output>
        {notices}
      </Top>
      <Middle class="play-middle">
        {view.value === 'ring' ? (
          <PlayRing playground={playground} beside={beside} compact={compact} />
        ) : (
          <PlayLanes playground={playground} beside={beside} />
        )}
        {!compact && (
          <div class="play-sliders">
            <Timeline playground={playground} />
            <Speed playground={playground} />
          </div>
        )}
      </Middle>
      <Help dialog={help} keys={KEYS} />
    </div>
  );
}

function outputOf({ isBuilding, isSearching, message, stopReason }: PlaygroundState): string {
  if (isBuilding.value) return 'Building your code…';
  return isSearching.value ? 'Searching…' : stopReason.text.value || message.text.value;
}

const KEYS = [
  VIEW_KEY,
  ['Tab, Enter', 'choose a server or a message, and open its menu'],
  ...RUN_KEYS,
  ['Z, Y', 'undo and redo'],
  ['P', 'start and stop time'],
  ['+ −', 'make time faster or slower'],
  ['?', 'this help'],
] as const;

function playByKey(
  playground: PlaygroundState,
  event: KeyboardEvent,
  showHelp: () => void,
): boolean {
  switch (event.key.toLowerCase()) {
    case 'z':
      playground.undo();
      return true;
    case 'y':
      playground.redo();
      return true;
    case 'p':
      if (playground.isRunning.value || canAct(playground)) playground.toggleTime();
      return true;
    case '+':
    case '-':
      changeSpeed(playground, event.key === '+' ? 1 : -1);
      return true;
    case '?':
      showHelp();
      return true;
    default:
      return moveByKey(playground.runView, event);
  }
}
