/** The shortest run that breaks a property. */
import { computed } from '@preact/signals';
import { useMemo } from 'preact/hooks';
import { moveByKey, useKeys } from '../drawing/keys.ts';
import { Lanes } from '../drawing/lanes.tsx';
import { Moves } from '../drawing/moves.tsx';
import { pictureOf } from '../drawing/picture.ts';
import { RunView } from '../drawing/run-view.ts';
import { Servers } from '../drawing/servers.tsx';
import { Step } from '../drawing/step.tsx';
import { withoutStarts } from '../drawing/views.ts';
import type { CheckedSpec, ModelRun } from './protocol.ts';
import { rulesOf, type TextsOfRaft } from './rules.ts';
import { StepRules } from './step-rules.tsx';

export function Counterexample({
  result: { text, formula, distinct, run, states },
  texts,
}: {
  readonly result: CheckedSpec;
  readonly texts: TextsOfRaft;
}) {
  return (
    <section class="counterexample" aria-label="Counterexample">
      {formula !== null && (
        <details class="property">
          <summary>In TLA+, after {distinct} distinct states</summary>
          <pre>{formula}</pre>
        </details>
      )}
      {run === null ? (
        <pre class="states">{states.join('\n')}</pre>
      ) : (
        <RunPicture run={run} fault={text} texts={texts} />
      )}
    </section>
  );
}

function RunPicture({
  run,
  fault,
  texts,
}: {
  readonly run: ModelRun;
  readonly fault: string;
  readonly texts: TextsOfRaft;
}) {
  const runView = useMemo(() => viewOf(run), [run]);
  useKeys((event) => moveByKey(runView, event));
  const moment = runView.selection.value.moments.at(-1) ?? null;
  const failure = moment && { moment, since: null, text: fault };
  return (
    <>
      <Moves runView={runView} />
      <Lanes runView={runView} failure={failure} />
      <div class="below">
        <Step runView={runView} failure={failure} />
        <Servers runView={runView} />
      </div>
      <StepRules runView={runView} rulesOf={(event) => rulesOf(event, texts)} />
    </>
  );
}

function viewOf(run: ModelRun): RunView {
  const picture = pictureOf(run);
  const moments = withoutStarts(picture.moments);
  return new RunView(computed(() => ({ picture, moments })));
}
