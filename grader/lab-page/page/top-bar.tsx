/** The bar above the page: the lab, its points, the playground, the work and the button that runs it. */

import { labGradeOf } from '../../practice/round/results.ts';
import { isRaftLab } from '../../run/lab.ts';
import { SiteLink } from './site-link.tsx';
import { WorkMenu } from './work-menu.tsx';
import type { BenchProps } from './workbench.ts';

/** True on a Mac, an iPhone or an iPad. */
const IS_APPLE = /Mac|iP/.test(navigator.platform);
const RUN_KEY = IS_APPLE ? '⌘ ↵' : 'Ctrl ↵';

export function TopBar({ bench, onRun }: BenchProps & { onRun(): void }) {
  return (
    <header class="top">
      <h1>
        <SiteLink bench={bench} href="index.html" target="_self">
          Raft labs
        </SiteLink>
      </h1>
      <select
        aria-label="Lab"
        value={(bench.loading.value ?? bench.lab.value).id}
        onChange={({ currentTarget }) => location.assign(`#${currentTarget.value}`)}
      >
        {bench.site.labs.map(({ id, title, isOptional }) => (
          <option key={id} value={id}>
            {id}: {title}
            {isOptional && bench.site.course === undefined && ' (optional)'}
          </option>
        ))}
      </select>
      <Points bench={bench} />
      {isRaftLab(bench.lab.value) && (
        <button type="button" onClick={() => bench.openPlayground()}>
          Playground
        </button>
      )}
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
        <progress aria-label="Scenarios run" value={results.grades.size} max={length} />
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
