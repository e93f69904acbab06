/**
 * Makes the listing of a failed run: for each event, the student's functions that ran, with the lines that ran or were
 * skipped. The flight recorder shows it beside the event. We get it by repeating the run with probes, in any language.
 */

import { shortened } from '../base/text/shortened.ts';
import { TRACE_MAX } from '../grade/jobs.ts';
import { eventsNamedIn } from '../run/report/key-steps.ts';
import {
  type CodeListing,
  type FunctionRun,
  LISTING_MAX,
  type ListedFunction,
} from '../run/report/listing.ts';
import { asOneRow } from '../run/report/quoted-lines.ts';
import type { CodeSubject, LoadedCode } from '../sandbox/load/load.ts';
import { isGivenFile } from './given-files.ts';
import { type FileLine, placeText } from './program.ts';
import { typeScriptTracer } from './ran-functions.ts';
import { type RepeatableCall, repeats } from './repeat-step.ts';
import type { CodeFindings } from './sentences.ts';
import type { CodeTracer, RanFunction } from './tracer.ts';

interface TracedRun<Handlers> {
  readonly subject:
    | LoadedCode<Handlers>
    | (CodeSubject<Handlers> & {
        readonly probed?: { tracer(): CodeTracer<CodeSubject<Handlers>> } | null;
      });
  /** Returns the calls of the run, on servers that have not started. */
  calls(): readonly RepeatableCall<Handlers>[];
}

/** The findings of a report, and its rows on the events that matter. */
interface ListedReport extends CodeFindings {
  readonly keySteps: readonly string[];
}

/** The number of calls before the faulty step that are listed in preference to the start of the run. */
const LEAD_IN = 50;

/**
 * Repeats a run, and returns its listing. Returns `undefined` if the listing is too large, or if the code has no
 * sources, as with the secret reference or a submission in WebAssembly.
 */
export function listingOf<Handlers extends object>(
  { subject, calls }: TracedRun<Handlers>,
  { code, keySteps, focus, named = [] }: ListedReport,
  alive = (): void => {},
): CodeListing | undefined {
  const all = calls();
  const namedEvents = [focus?.n, ...eventsNamedIn([...code, ...keySteps])];
  const leadIn = all.filter(({ n }) => n < (focus?.n ?? 0)).slice(-LEAD_IN);
  // Not all events of a long run fit. Those that the report names come first, then the lead-in, then the earliest ones.
  const byPriority = [...all.filter(({ n }) => namedEvents.includes(n)), ...leadIn, ...all];
  const wanted = new Set([...new Set(byPriority)].slice(0, LISTING_MAX.events));
  // A node's calls must all be repeated, but only up to its last wanted one.
  const lastOfNode = new Map(
    all.filter((call) => wanted.has(call)).map(({ node, n }) => [node, n]),
  );
  try {
    const tracer = 'bundle' in subject ? typeScriptTracer(subject) : subject.probed?.tracer();
    if (tracer === undefined) return undefined;
    const listing = new ListingBuilder(tracer.sources, named);
    for (const call of all.filter(({ node, n }) => n <= (lastOfNode.get(node) ?? 0))) {
      alive();
      const { again, n } = wanted.has(call) ? tracer.watching(call) : call;
      // After a step that differs, the lines would belong to another run.
      if (!repeats(call, again(tracer.subject))) break;
      const functions = wanted.has(call) && tracer.functions();
      if (functions) listing.add(n, functions);
    }
    const done = listing.done();
    return JSON.stringify(done).length <= TRACE_MAX ? done : undefined;
  } catch {
    // Code that notices the probes can throw anything. The report is complete without a listing.
    return undefined;
  }
}

/** Collects a listing. It stores the text of each function once, and the events refer to it by its index. */
class ListingBuilder {
  readonly #sources: CodeTracer<object>['sources'];
  readonly #named: readonly FileLine[];
  readonly #functions: ListedFunction[] = [];
  readonly #indexes = new Map<string, number>();
  readonly #events: Record<number, FunctionRun[]> = {};

  constructor(sources: CodeTracer<object>['sources'], named: readonly FileLine[]) {
    this.#sources = sources;
    this.#named = named;
  }

  add(n: number, functions: readonly RanFunction[]): void {
    const own = functions.filter(({ file }) => file in this.#sources && !isGivenFile(file));
    this.#events[n] = own.flatMap((one) => {
      const at = this.#indexOf(one);
      return at === undefined ? [] : { at, ran: one.ran, skipped: one.skipped };
    });
  }

  done(): CodeListing {
    return { functions: this.#functions, events: this.#events };
  }

  /** Returns the index of a function, and adds the function if it is new. Returns `undefined` if there is no room. */
  #indexOf(ran: RanFunction): number | undefined {
    const key = `${placeText(ran)}-${ran.lastLine}`;
    if (!this.#indexes.has(key) && this.#indexes.size < LISTING_MAX.functions) {
      this.#functions.push(this.#listed(ran));
      this.#indexes.set(key, this.#functions.length - 1);
    }
    return this.#indexes.get(key);
  }

  #listed({ name, file, line, lastLine }: RanFunction): ListedFunction {
    const whole = (this.#sources[file] ?? '').split(/\r\n?|\n/).slice(line - 1, lastLine);
    const { lines, columns } = LISTING_MAX;
    const kept = whole.length > lines ? [...whole.slice(0, lines - 1), '…'] : whole;
    const code = kept.map((text) => asOneRow(text, columns));
    // Map each line that the report names to its rank there. If a line is named twice, its first rank counts.
    const named = this.#named.flatMap((one, rank) =>
      one.file === file && line <= one.line && one.line <= lastLine ? [[one.line, rank]] : [],
    );
    return { name: shortened(name), file, line, code, named: Object.fromEntries(named.reverse()) };
  }
}
