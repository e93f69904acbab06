/** The rules of a step, in the words of the specification. */
import type { TraceEvent } from '../../trace/event.ts';
import type { RunView } from '../drawing/run-view.ts';
import type { StepRule } from './rules.ts';

export function StepRules({
  runView,
  rulesOf,
}: {
  readonly runView: RunView;
  rulesOf(event: TraceEvent): readonly StepRule[];
}) {
  const { event } = runView.current.value ?? {};
  const rules = event === undefined ? [] : rulesOf(event);
  if (rules.length === 0) return null;
  return (
    <section class="rules" aria-label="The rules of this step">
      {rules.map(({ title, line, text }) => (
        <div key={line}>
          <h3>
            {title} <small>Raft.tla, line {line}</small>
          </h3>
          <pre>{text}</pre>
        </div>
      ))}
    </section>
  );
}
