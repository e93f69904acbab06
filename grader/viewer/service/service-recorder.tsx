/** The flight recorder of lab 3: shows the calls of the clients above the servers that answer them. */

import { useSignal } from '@preact/signals';
import { useMemo, useRef } from 'preact/hooks';
import { counted } from '../../base/text/words.ts';
import type { ServiceRecording } from '../../service/event.ts';
import { parseIndex } from '../address.ts';
import { useAddress } from '../addressed-view.ts';
import { Help, LaneSigns } from '../drawing/help.tsx';
import { moveByKey, useKeys } from '../drawing/keys.ts';
import { Moves } from '../drawing/moves.tsx';
import type { FlightData } from '../recorder/flight.ts';
import { Choices, FlightFrame } from '../recorder/flight-frame.tsx';
import { ServiceCursor } from './service-cursor.ts';
import {
  type ServiceSelection,
  selectCalls,
  selectEvents,
  selectSteps,
  serviceFilmOf,
} from './service-film.ts';
import { ServiceLanes } from './service-lanes.tsx';
import { ServiceLogs } from './service-logs.tsx';
import { ServiceStepText } from './service-step.tsx';

const KEYS = [
  ['← →', 'previous or next step'],
  ['Shift + ← →', 'previous or next step in the same lane'],
  ['C', 'the step that sent this packet, or proposed this entry'],
  ['Home, End', 'first or last step'],
  ['/', 'find a text, such as “entry 3”'],
  ['1 – 4', 'choose how much of the run to show'],
  ['?', 'this help'],
] as const;

const SIGNS = [
  ['box', 'a call, from its start to its return; dashed if it has no reply'],
  ['red box', 'the call whose reply is impossible, or never comes'],
  ['yellow box', 'the call that probably explains this reply'],
  ['filled dot', 'a step of your client or service'],
  ['hollow dot', 'a step of the log'],
  ['arrow', 'a packet; it ends in ✕ if it is lost, and is dashed if it has arrived before'],
  ['dotted arrow', 'a follower hears from its leader'],
  ['thick bar', 'a leader; each term has a colour'],
  ['hatched bar', 'a server that is down'],
  ['red dashes', 'a cut link between two servers'],
  ['red ring', 'the earlier step that the failure contradicts'],
] as const;

interface ServiceRecorderProps extends Pick<FlightData, 'about'> {
  /** The shortest run that fails in the same way as the whole run. */
  readonly shortest: ServiceRecording | null;
  readonly whole: ServiceRecording | null;
}

/** Shows a recorded run. It keeps state about that run, so give it another `key` when the run changes. */
export function ServiceRecorder(props: ServiceRecorderProps) {
  const selections = useMemo(() => selectionsOf(props), []);
  const selection = useSignal(selections[0] as ServiceSelection);
  const cursor = useMemo(() => new ServiceCursor(selection, props.about.faulty?.n), [selection]);
  const help = useRef<HTMLDialogElement>(null);
  useAddress({
    fields: () => ({
      tab: `${selections.indexOf(selection.value) + 1}`,
      event: cursor.current.value?.event.n.toString(),
    }),
    restore({ tab, event }) {
      selection.value = selections[parseIndex(tab, selections.length) ?? 0] as ServiceSelection;
      cursor.show(selection.value.moments.find((moment) => moment.event.n === Number(event)));
    },
  });
  useKeys((event) => {
    // The keys 1 to 4 choose a view. Any other key gives an index that does not exist.
    const chosen = selections[Number(event.key) - 1];
    if (chosen !== undefined) selection.value = chosen;
    else if (event.key === '?') help.current?.showModal();
    else if (event.key === '/') document.getElementById('find')?.focus();
    else return moveByKey(cursor, event);
    return true;
  });
  const { about } = props;
  // True if the report is about the shortest run, but the whole run is on the screen.
  const isOfShortest = props.shortest !== null && selection.value.film !== selections[0]?.film;
  const event = cursor.current.value?.event;
  const controls = (
    <>
      <Choices choices={selections} choice={selection} />
      <Moves runView={cursor} onHelp={() => help.current?.showModal()} />
    </>
  );
  return (
    <FlightFrame {...{ about, event, isOfShortest, controls }} ended={selection.value.film.ended}>
      <ServiceLanes cursor={cursor} />
      <div class="below">
        <ServiceStepText cursor={cursor} lead={isOfShortest ? [] : about.lead} />
        <ServiceLogs cursor={cursor} />
      </div>
      <Help dialog={help} keys={KEYS}>
        <LaneSigns signs={SIGNS} />
      </Help>
    </FlightFrame>
  );
}

/** Lists the views that the user can choose: for each run its steps, and its calls alone if it has any. */
function selectionsOf({ shortest, whole }: ServiceRecorderProps): readonly ServiceSelection[] {
  const selections: ServiceSelection[] = [];
  if (shortest !== null) {
    const film = serviceFilmOf(shortest);
    selections.push(selectSteps(film, (count) => `Shortest run: ${counted(count, 'step')}`));
    selections.push(selectCalls(film, 'Only its calls'));
  }
  if (whole !== null) {
    const film = serviceFilmOf(whole);
    const all = selectEvents(film, `Whole run: ${counted(film.moments.length, 'event')}`);
    selections.push(
      all,
      selectCalls(film, shortest === null ? 'Only its calls' : 'Calls of the whole run'),
    );
  }
  return selections.filter(({ calls, hasPackets }) => hasPackets || calls.length > 0);
}
