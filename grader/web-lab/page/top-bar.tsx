/** The bar above the page: the lab, its points, the playground, the work and the button that runs it. */
import { useSignal } from '@preact/signals';
import { useEffect, useMemo } from 'preact/hooks';
import { labGradeOf } from '../../round/results.ts';
import { ViewerDialog } from './viewer-dialog.tsx';
import { WorkMenu } from './work-menu.tsx';
import { type BenchProps, labsOf } from './workbench.ts';

const RUN_KEY = /Mac|iP/.test(navigator.platform) ? '⌘ ↵' : 'Ctrl ↵';

export function TopBar({ bench, onRun }: BenchProps & { onRun(): void }) {
  return (
    <header class="top">
      <h1>
        <a href="index.html">Raft labs</a>
      </h1>
      <select
        aria-label="Lab"
        value={bench.lab.value.id}
        onChange={({ currentTarget }) => location.assign(`#${currentTarget.value}`)}
      >
        {labsOf(bench.site).map(({ id, title }) => (
          <option key={id} value={id}>
            {id}: {title}
          </option>
        ))}
      </select>
      <Points bench={bench} />
      <PlaygroundButton bench={bench} />
      <WorkMenu bench={bench} />
      <button
        type="button"
        class="primary"
        aria-keyshortcuts="Control+Enter Control+S"
        onClick={onRun}
      >
        Run <kbd>{RUN_KEY}</kbd>
      </button>
    </header>
  );
}

function Points({ bench }: BenchProps) {
  const [lab, results] = [bench.lab.value, bench.results.value];
  if (results === null || results.problem !== null) return <p class="points" />;
  if (results.isPlaying) {
    const { length } = [...results.earlier, lab].flatMap(({ scenarios }) => scenarios);
    return (
      <p class="points playing">
        <progress aria-label="Scenarios played" value={results.grades.size} max={length} />
        {results.grades.size} of {length} played
      </p>
    );
  }
  const { earned, points } = labGradeOf(lab, results);
  return (
    <p class="points" data-points={earned}>
      <progress aria-label="Points" value={earned} max={points} />
      {earned} of {points} points
    </p>
  );
}

function PlaygroundButton({ bench }: BenchProps) {
  const state = useSignal<'unused' | 'open' | 'closed'>('unused');
  const bundle = bench.grader.bundle.value;
  const content = useMemo(() => bundle && { bundle }, [bundle]);
  const isBroken = bench.results.value?.problem != null;
  const open = (): void => {
    if (bench.isOutdated.value) bench.run();
    state.value = 'open';
  };
  const close = (): void => {
    state.value = 'closed';
  };
  useEffect(() => {
    // The last code that compiled would pass for the current one.
    if (!isBroken || state.value !== 'open') return;
    close();
    bench.message.value = 'The playground needs code that can be loaded.';
    bench.pane.value = 'result';
  });
  return (
    <>
      <button type="button" class="playground" onClick={open}>
        Playground
      </button>
      {state.value !== 'unused' && content !== null && (
        <ViewerDialog
          title="Playground"
          content={content}
          isOpen={state.value === 'open'}
          onClose={close}
        />
      )}
    </>
  );
}
