/**
 * The data of the flight recorder, the web page that shows a failed run: parts of the failure report, and up to two
 * traces. One is the whole run. The other is the shortest run that was found to fail in the same way.
 *
 * The page does not contain the whole submission, but only the functions that ran.
 */

import type { RunBlock } from '../../run/report/blocks.ts';
import { type CodeFocus, type FailureDetails, reportParts } from '../../run/report/failure-text.ts';
import { splitKeySteps } from '../../run/report/key-steps.ts';
import type { CodeListing } from '../../run/report/listing.ts';
import type { TraceLine } from '../../trace/lines.ts';
import type { StepRule } from '../spec/rules.ts';

/** The longest run that a page contains, in events. Such a page takes about half a megabyte. */
export const PICTURED_EVENTS = 20_000;

/** Everything that one page shows. */
export interface Flight {
  /** The scenario and the seed: `2A.3 many-elections, seed 5`. */
  readonly title: string;
  /** The description of the scenario. */
  readonly story: string;
  /** The failure in the terms of the specification. */
  readonly specification: readonly string[];
  /** The step that the report names: in the shortest run if there is one, or else in the whole run. */
  readonly faulty?: NamedStep | undefined;
  /** The first sentences of the report, for the page's header. They are about the same run as `faulty`. */
  readonly lead?: readonly string[];
  /** The cluster at the end of that run, if it made no progress. */
  readonly cluster?: readonly RunBlock[];
  /** The student's code that ran in each event of that run. */
  readonly listing?: CodeListing | undefined;
  /** If the run is too long to draw, the page lists the report's most important steps instead. */
  readonly report?: { readonly keySteps: readonly RunBlock[] } | undefined;
  /** The rules of `Raft.tla` that each event used, by event number. Present only for a model's counterexamples. */
  readonly rules?: Readonly<Record<number, readonly StepRule[]>>;
  /** False for a model's counterexample that need not be a shortest one, such as a random walk. */
  readonly isShortest?: boolean;
  /** The command that replays the run. */
  readonly replay: string | null;
  readonly traces: FlightTraces;
}

/** The runs of a page, as trace files. */
export interface FlightTraces {
  /** The shortest run that fails in the same way; `null` if there is none. */
  readonly shortest: string | null;
  /** The run itself; `null` if it was not recorded or is too long. */
  readonly whole: string | null;
}

/** A {@link Flight} as the page gets it, with the lines of its traces. */
export interface FlightData<Line = TraceLine> {
  readonly about: Omit<Flight, 'traces'>;
  readonly shortest: readonly Line[] | null;
  readonly whole: readonly Line[] | null;
}

/** The faulty step of a report, and the sentences about it. */
export type NamedStep = Pick<CodeFocus, 'n' | 'cause' | 'place' | 'where'>;

export function namedStepIn({ focus }: Pick<FailureDetails, 'focus'>): NamedStep | undefined {
  return focus && { n: focus.n, cause: focus.cause, place: focus.place, where: focus.where };
}

/**
 * Returns the first sentences of the report. It leaves out the rule and the quoted code, which the page shows
 * elsewhere. If the page has a pane with code, the sentence that names the faulty line goes there too.
 */
function leadOf(failure: FailureDetails): readonly string[] {
  // An earlier violation has a run of its own, which the picture does not show.
  const { lead } = reportParts({ ...failure, run: { ...failure.run, rule: null }, earlier: [] });
  return lead
    .filter((block) => block.kind === 'sentence')
    .filter(({ role }) => failure.listing === undefined || role !== 'place')
    .map(({ text }) => text);
}

/** True if the page of a failure would show a run, or the code of the report's events. */
export function hasPicture({ listing }: FailureDetails, traces: FlightTraces): boolean {
  return hasRun(traces) || listing !== undefined;
}

function hasRun({ shortest, whole }: FlightTraces): boolean {
  return shortest !== null || whole !== null;
}

/** Collects the data for the page of a failure. */
export function flightOf(failure: FailureDetails, traces: FlightTraces): Flight {
  const { scenario, run, about = '', specification = [], keySteps = [], listing, replay } = failure;
  const seed = replay === null ? '' : `, seed ${run.seed}`;
  const title = `${scenario.id} ${scenario.name}${seed}`;
  const { events, cluster } = splitKeySteps(keySteps);
  return {
    title,
    story: about,
    specification,
    faulty: namedStepIn(failure),
    lead: leadOf(failure),
    cluster,
    listing,
    report: hasRun(traces) ? undefined : { keySteps: events },
    replay,
    traces,
  };
}
