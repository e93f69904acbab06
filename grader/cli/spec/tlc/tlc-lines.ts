/** Describes what TLC has found: a counterexample of Raft, the disk or the service in words, and any other as its states. */

import { visible } from '../../../base/text/visible.ts';
import type { SpecState } from '../../../formal/conformance/spec-state.ts';
import { ValueError } from '../../../formal/tla/error.ts';
import type { Lasso, State, TlcBehaviour } from '../../../formal/tla/tlc/behaviour.ts';
import type { Ending } from '../../../formal/tla/tlc/ending.ts';
import { unmarkedLines, warningsOf } from '../../../formal/tla/tlc/messages.ts';
import type { TlcRun } from '../../../formal/tla/tlc/run.ts';
import { readValue, UnreadableValue } from '../../../formal/tla/values/read.ts';
import type { CheckVerdict } from '../../../formal/tla/verdict/verdict.ts';
import { counted } from '../../common/terminal.ts';
import {
  type CheckOrigin,
  describeCounterexample,
  eventNumber,
  isOfRaft,
} from '../counterexample.ts';
import { diskStory, isOfDisk } from '../disk-story.ts';
import { byNumber, byState, type PrintedRun } from '../printed-run.ts';
import { isOfService, serviceStory } from '../service-story.ts';

/** The number of lines of `Print` that are shown. An action can print in every state. */
const PRINTED_MAX = 50;

/** @param file - The trace file for a counterexample of Raft. */
export async function describeEnding(
  name: string,
  ending: Ending,
  file: string,
  origin: CheckOrigin,
): Promise<PrintedRun> {
  if (ending.kind === 'holds') return { lines: [], nameStep: byState };
  if (ending.kind === 'failed') {
    return {
      lines: [...ending.text.split('\n').map(visible), ...listed(ending)],
      nameStep: byState,
    };
  }

  // A counterexample of the service, or of the slow disk.
  const variables = Object.keys(ending.trace[0]?.variables ?? {});
  const ofService = isOfService(variables) ? readStates(ending.trace) : undefined;
  if (ofService) return { lines: serviceStory(ofService), nameStep: byNumber };
  const ofDisk = isOfDisk(variables) ? readStates(ending.trace) : undefined;
  const told = ofDisk && diskStory(ofDisk);
  if (told) return { lines: told, nameStep: byNumber };

  // A counterexample of Raft, or any other.
  const states = isOfRaft(variables) ? readStates(ending.trace) : undefined;
  const broken = `${ending.property} does not hold.`;
  const story = states && (await describeCounterexample({ name, states, broken }, file, origin));
  if (!states || !story) return { lines: listed(ending), nameStep: byState };
  const rest = lassoLines(ending.lasso, (to) =>
    to === 0 ? 'the initial state' : `the state after #${eventNumber(states, to)}`,
  );
  // The last line of the story names the files.
  const lines = [...story.slice(0, -1), ...rest, ...story.slice(-1), ''];
  return { lines, nameStep: (index) => byNumber(eventNumber(states, index)) };
}

/** Returns the lines that the module has printed. */
export function printedLines({ output, ending }: TlcRun): readonly string[] {
  const quoted = ending.kind === 'failed' ? ending.text.split('\n') : [];
  const printed = unmarkedLines(output).filter((line) => !quoted.includes(line));
  const more = printed.length - PRINTED_MAX;
  return [
    ...printed.slice(0, PRINTED_MAX),
    ...(more > 0 ? [`… and ${counted(more, 'more line')}.`] : []),
  ].map(visible);
}

/** Returns those of TLC's warnings that the verdict does not give as its reason. */
export function warningLines({ output }: TlcRun, { gaps }: CheckVerdict): readonly string[] {
  const { harmless, doubtful } = warningsOf(output);
  const isTold = gaps.some(({ kind }) => kind === 'warning');
  const untold = isTold ? harmless : [...harmless, ...doubtful];
  return untold.flatMap((text) => `Warning: ${text}`.split('\n')).map(visible);
}

/** Returns the values of the states if the kit can read them. */
export function readStates(trace: readonly State[]): readonly SpecState[] | undefined {
  try {
    return trace.map(({ variables }) =>
      Object.fromEntries(Object.entries(variables).map(([key, text]) => [key, readValue(text)])),
    );
  } catch (error) {
    if (error instanceof UnreadableValue || error instanceof ValueError) return undefined;
    throw error;
  }
}

function listed({ trace, lasso }: TlcBehaviour): readonly string[] {
  const states = trace.flatMap(({ action, variables }, at) => [
    `State ${at + 1}:${action === null ? '' : ` ${action}`}`,
    ...Object.entries(variables).map(([name, value]) => `  ${name} = ${value}`),
  ]);
  return [...states, ...lassoLines(lasso, (to) => `state ${to + 1}`)].map(visible);
}

/** @param stateAt - Names the state with an index of the trace. */
function lassoLines(lasso: Lasso | null, stateAt: (index: number) => string): readonly string[] {
  if (lasso === null) return [];
  if (lasso.kind === 'stuttering')
    return ['Stuttering: the behaviour stays in this state forever.'];
  const step = lasso.action === null ? '' : ` by ${lasso.action}`;
  return [`Back to ${stateAt(lasso.to)}${step}: the behaviour repeats this loop forever.`];
}
