/** Draws a closed fold: a panel across all lanes that replaces a stretch of repeated events. A click opens it. */
import { type Fold, foldRange, foldWords } from './folds.ts';
import { FOLD_WIDTH, LINE_HEIGHT, NETWORK_HEIGHT } from './layout.ts';
import type { RunView } from './run-view.ts';

/** The CSS classes of the panel's four lines: the range of events, two lines of description, and "unfold". */
const LINE_CLASSES = ['cause', 'did', 'did', 'link'];

export function FoldMark({
  runView,
  fold,
  x,
}: {
  readonly runView: RunView;
  readonly fold: Fold;
  /** The middle of its column. */
  readonly x: number;
}) {
  const { height } = runView.layout.value;
  const top = NETWORK_HEIGHT - 8;
  const middle = (top + height) / 2;
  const isCurrent = runView.current.value === fold.moments.at(-1);
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: the step below has a button for this, and the picture is hidden from screen readers
    <g class={isCurrent ? 'fold current' : 'fold'} onClick={() => runView.toggle(fold)}>
      <rect x={x - FOLD_WIDTH / 2} y={top} width={FOLD_WIDTH} height={height - top - 4} rx="8" />
      {[foldRange(fold), ...foldWords(fold), 'unfold'].map((line, at) => (
        <text
          key={line}
          class={LINE_CLASSES[at]}
          x={x}
          y={middle + (at - 1.3) * (LINE_HEIGHT + 2)}
          text-anchor="middle"
        >
          {line}
        </text>
      ))}
    </g>
  );
}
