/**
 * The calls of clients as a picture in text, with a lane for each client:
 *
 * ```text
 * c1    ├─ put("a") → null ─┤
 * c2                            ├─ get() → null ─┤ ✗
 * step  #4                  #9  #10              #14
 * ```
 */

import { widthOf } from '../../base/text/columns.ts';
import { counted } from '../../base/text/words.ts';
import { type RunBlock, sentence } from '../../run/report/blocks.ts';
import { nameOf } from '../../trace/server-name.ts';
import { type ClientCall, operationText, valueText } from './call-words.ts';

/** A picture must not be wrapped, so it fits an indented report in a terminal of 80 columns. */
const WIDTH_MAX = 76;
const COLUMN_GAP = 2;
const CALLS_MAX = 12;
const RULER = 'step';

export interface LaneMarks {
  /** The call that fails. */
  readonly failed?: ClientCall | undefined;
  /** The calls that explain the failure. They are the last ones to be left out. */
  readonly needed?: readonly (ClientCall | undefined)[];
}

/** A heading and the lanes. If they are too wide, the earliest calls are left out. */
export function textLanes(calls: readonly ClientCall[], marks: LaneMarks = {}): RunBlock[] {
  const { failed, needed = [] } = marks;
  const inOrderOfRemoval = [
    ...calls.filter((call) => call !== failed && !needed.includes(call)),
    ...calls.filter((call) => call !== failed && needed.includes(call)),
  ];
  const [key = '', ...otherKeys] = new Set(calls.map(({ input }) => input.key));
  const hasKeys = otherKeys.length > 0;
  // Leave out more and more calls, until the picture fits.
  for (let count = Math.max(0, calls.length - CALLS_MAX); count < calls.length; count += 1) {
    const missing = new Set(inOrderOfRemoval.slice(0, count));
    const shown = calls.filter((call) => !missing.has(call));
    const rows = drawLanes(shown, failed, hasKeys);
    const margin = Math.max(...rows.map(([name]) => widthOf(name))) + COLUMN_GAP;
    if (rows.some(([, lane]) => margin + widthOf(lane) > WIDTH_MAX)) continue;
    const which =
      count === 0 ? 'The calls' : `${shown.length} of the ${counted(calls.length, 'call')}`;
    const on = hasKeys ? '' : ` on the key ${valueText(key)}`;
    return [sentence(`${which}${on}:`), { kind: 'table', rows }];
  }
  return [];
}

function drawLanes(
  calls: readonly ClientCall[],
  failed: ClientCall | undefined,
  hasKeys: boolean,
): (readonly [name: string, lane: string])[] {
  const labelOf = ({ input, answer }: ClientCall): string =>
    `├─ ${operationText(input, hasKeys)}${answer === null ? '' : ` → ${valueText(answer.output)}`} ─`;
  const columns = columnsOf(calls, (call) => widthOf(labelOf(call)));
  const columnOf = (step: number): number => columns.get(step) ?? 0;
  const edge = Math.max(...columns.values());
  const lanes = new Map<string, string>();
  for (const call of calls) {
    const name = nameOf(call.client);
    const start = padTo(lanes.get(name) ?? '', columnOf(call.calledAt)) + labelOf(call);
    // The bar of a call without a return runs to the right edge, unless its client gave up and made another call.
    const next = calls.find((one) => one.client === call.client && one.calledAt > call.calledAt);
    const openEnd = next === undefined ? padTo(start, edge, '─') : start;
    const bar =
      call.answer === null
        ? `${openEnd} no return`
        : `${padTo(start, columnOf(call.answer.at), '─')}┤`;
    lanes.set(name, call === failed ? `${bar} ✗` : bar);
  }
  const ruler = [...columns].reduce((line, [step, at]) => `${padTo(line, at)}#${step}`, '');
  return [...[...lanes].sort(), [RULER, ruler]];
}

/** Assigns a column to each step that begins or ends a call, as far left as the labels allow. */
function columnsOf(
  calls: readonly ClientCall[],
  widthOfLabel: (call: ClientCall) => number,
): ReadonlyMap<number, number> {
  const steps = new Set(
    calls.flatMap(({ calledAt, answer }) => [calledAt, answer?.at ?? calledAt]),
  );
  const columns = new Map<number, number>();
  // The first column after the previous step's number on the ruler.
  let free = 0;
  for (const step of [...steps].sort((one, other) => one - other)) {
    const client = calls.find(({ calledAt }) => calledAt === step)?.client;
    // A return must come after the label of its call. A new call must come after the earlier calls of its client.
    const ends = calls.map((call) => {
      const start = columns.get(call.calledAt);
      // A call that has not begun yet is not in the way.
      if (start === undefined) return 0;
      const labelEnd = start + widthOfLabel(call);
      if (call.answer?.at === step) return labelEnd;
      if (call.client !== client) return 0;
      const ending = call.answer === null ? ' no return  ' : '┤ ';
      return labelEnd + ending.length;
    });
    const column = Math.max(free, ...ends);
    columns.set(step, column);
    free = column + `#${step} `.length;
  }
  return columns;
}

function padTo(line: string, width: number, character = ' '): string {
  return line + character.repeat(Math.max(0, width - widthOf(line)));
}
