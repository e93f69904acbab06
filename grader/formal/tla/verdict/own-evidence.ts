/** Turns a report of the kit's own checker into evidence for the verdict. */
import type { Model } from '../check/model.ts';
import type { CheckResult } from '../check/outcome.ts';
import type { Report } from '../check/search.ts';
import type { WalkReport } from '../check/simulate.ts';
import { type CheckEvidence, DEADLOCK } from './verdict.ts';

export function ownEvidence(model: Model, report: Report | WalkReport): CheckEvidence {
  const { outcome } = report;
  const { idleExcept } = model.machine;
  const compiled = [...model.invariants, ...model.steps, ...model.initials].map(({ name }) => name);
  const size =
    'counts' in report
      ? { states: report.counts.distinct, queued: report.counts.queued, walks: 0 }
      : { states: report.walked.longest, queued: 0, walks: report.walked.behaviours };
  return {
    ending: ownEnding(outcome),
    ...size,
    checked: compiled.filter((name) => !model.unchecked.includes(name)),
    missedGoals: outcome.kind === 'vacuous' ? outcome.missed : [],
    warnings: [],
    doubts: idleExcept === null ? [] : [{ kind: 'idle except', at: idleExcept }],
  };
}

function ownEnding(outcome: CheckResult): CheckEvidence['ending'] {
  if ('property' in outcome) return { kind: 'violated', property: outcome.property };
  if (outcome.kind === 'deadlock') return { kind: 'violated', property: DEADLOCK };
  if (outcome.kind === 'error' || outcome.kind === 'limit') return { kind: outcome.kind };
  return { kind: 'finished' };
}
