/**
 * Reads the results of a class for its summaries, with little memory. Details that no summary shows, such as seeds and
 * counts of messages, are set to fixed values. Many grades of scenarios are then equal, and share one object.
 */
import type { LabBase, ScenarioGrade } from '../../run/points.ts';
import type { RunVerdict } from '../../run/verdict.ts';
import type { ResultsDirectory, StoredSubmission } from '../directory.ts';

export async function readBrief(directory: ResultsDirectory): Promise<readonly StoredSubmission[]> {
  const [sharedBase, sharedGrade] = [interner<LabBase>(), interner<ScenarioGrade>()];
  const all: StoredSubmission[] = [];
  for (const id of await directory.ids()) {
    const { results, ...record } = await directory.read(id);
    const labs = results.labs.map((lab) => ({
      ...lab,
      base: sharedBase(lab.base),
      scenarios: lab.scenarios.map((one) => sharedGrade(briefGrade(one))),
    }));
    all.push({ ...record, results: { ...results, labs } });
  }
  return all;
}

/** Returns a function that replaces a value by the first equal one that it was given. */
function interner<Value>(): (value: Value) => Value {
  const known = new Map<string, Value>();
  return (value) => {
    const key = JSON.stringify(value);
    if (!known.has(key)) known.set(key, value);
    return known.get(key) ?? value;
  };
}

const NO_COUNTS = { virtualMs: 0, messages: 0, elections: 0 } as const;

function briefGrade({ ownFailure: _, ...grade }: ScenarioGrade): ScenarioGrade {
  const [failure, violation] = [briefRun(grade.failure), briefRun(grade.violation)];
  return { ...grade, ...NO_COUNTS, failedSeeds: [], failure, violation };
}

/**
 * Removes the details of a failed run, but keeps the fact that it had events. A run without events stays whole, because
 * its text says why the submission cannot run.
 */
function briefRun(run: RunVerdict | null): RunVerdict | null {
  if (run === null || run.events === 0) return run;
  return { ...run, ...NO_COUNTS, seed: 0, text: '', server: null, tries: 1, events: 1 };
}
