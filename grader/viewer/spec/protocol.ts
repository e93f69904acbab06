/** The data of the specification's playground, and the messages between its page and its worker. */
import type { Complaint } from '../../formal/tla/error.ts';
import type { RunInfo, TraceEvent } from '../../trace/event.ts';

/** The file `examples.json`, which the page loads. */
export interface SpecExamples {
  /** The text of `Raft.tla`. */
  readonly raft: string;
  readonly models: readonly SmallModel[];
  readonly changes: readonly PreparedChange[];
}

/** A model that a browser can check in seconds. */
export interface SmallModel {
  readonly title: string;
  /** The name of the root module. */
  readonly root: string;
  /** The text of its configuration. */
  readonly config: string;
}

/** A mistake that the user can choose: a weakening of the specification. */
export interface PreparedChange {
  readonly name: string;
  readonly story: string;
  /** The place of the rule in the paper. */
  readonly source: string;
  /** The new texts of definitions in `Raft.tla`, by name. */
  readonly definitions: Readonly<Record<string, string>>;
  /** The title of the model in which a property fails. */
  readonly model: string;
}

export interface SpecPageRequest {
  /** The text of `Raft.tla`. */
  readonly raft: string;
  readonly model: SmallModel;
}

export type CheckResponse =
  /** The number of distinct states so far. */
  | { readonly does: 'search'; readonly distinct: number }
  /** The specification cannot be checked. */
  | { readonly does: 'refuse'; readonly complaints: readonly Complaint[] }
  /** The checker itself failed, for example because a file did not load. */
  | { readonly does: 'fail'; readonly message: string }
  | ({ readonly does: 'end' } & CheckedSpec);

export interface CheckedSpec {
  readonly holds: boolean;
  readonly distinct: number;
  /** The result in plain words. */
  readonly text: string;
  /** The result as the checker states it, with the part of the formula that is false; `null` if `text` says it all. */
  readonly formula: string | null;
  /** The counterexample; `null` if there is none, or if its states cannot be converted to server states. */
  readonly run: ModelRun | null;
  /** The counterexample in TLA+. */
  readonly states: readonly string[];
}

/** A counterexample, expressed as the events of a simulated run. */
export interface ModelRun {
  readonly run: RunInfo;
  readonly events: readonly TraceEvent[];
}

/** The addresses of the files that the worker has loaded. The page cannot observe them, but keeps them for use offline. */
export interface WorkerFiles {
  readonly does: 'load';
  readonly addresses: readonly string[];
}
