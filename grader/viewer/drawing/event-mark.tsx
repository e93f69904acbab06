/** An event in the picture: a dot, its label, and the end of a changed log. */
import { lastIndex } from '../../trace/log.ts';
import { partitionText } from './labels.ts';
import {
  type Column,
  changesLog,
  LABEL_TOP,
  type Layout,
  LINE_HEIGHT,
  NETWORK_HEIGHT,
  rowOf,
} from './layout.ts';
import { termColour } from './terms.ts';

/** The number of entries that are shown of a changed log, each as a small box with its term. */
const CELLS_SHOWN = 5;
/** The distance between the left edges of two such boxes, in pixels. */
const CELL_STEP = 17;

export function EventMark({
  column,
  layout,
  isFailure,
  isChanged,
  onChoose,
}: {
  readonly column: Column;
  readonly layout: Layout;
  readonly isFailure: boolean;
  /** True if the last change of the student's code has affected this event. */
  readonly isChanged: boolean;
  readonly onChoose: () => void;
}) {
  const { moment, label, x } = column;
  const { event, server } = moment;
  if (event.kind === 'world')
    return <NetworkChange column={column} layout={layout} onChoose={onChoose} />;
  const row = rowOf(layout, server);
  if (row === undefined) return null;
  const { y } = row;
  const lines = [...(label.cause === null ? [] : [label.cause]), ...label.did];
  const cells = changesLog(event) ? event.state.log.slice(-CELLS_SHOWN) : [];
  const isShortened = changesLog(event) && event.state.log.length > CELLS_SHOWN;
  const cellsTop = y + LABEL_TOP + lines.length * LINE_HEIGHT - 10;
  const classes = ['event', event.kind, isFailure && 'fault', isChanged && 'changed'];
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: keys move the cursor, and the picture is hidden from screen readers
    <g class={classes.filter(Boolean).join(' ')} onClick={onChoose}>
      <rect class="target" x={x - 16} y={row.top} width="32" height={row.height} />
      <circle cx={x} cy={y} r={isFailure ? 10 : 5} />
      {isFailure && <path class="cross" d={`M${x - 4} ${y - 4}l8 8m0 -8l-8 8`} />}
      {lines.map((line, at) => (
        <text
          key={line}
          class={line === label.cause ? 'cause' : 'did'}
          x={x}
          y={y + LABEL_TOP + at * LINE_HEIGHT}
          text-anchor="middle"
        >
          {line}
        </text>
      ))}
      {isShortened && (
        <text
          class="cause"
          x={x - (cells.length / 2) * CELL_STEP - 8}
          y={cellsTop + 11.5}
          text-anchor="middle"
        >
          …
        </text>
      )}
      {cells.map(({ term }, at) => {
        const left = x + (at - cells.length / 2) * CELL_STEP;
        const index = changesLog(event) ? lastIndex(event.state) - cells.length + at + 1 : 0;
        return (
          <g key={index} class="cell">
            <rect x={left} y={cellsTop} width="16" height="15" rx="2" fill={termColour(term)} />
            <text x={left + 8} y={cellsTop + 11.5} text-anchor="middle">
              {term}
            </text>
          </g>
        );
      })}
    </g>
  );
}

/** A partition or another network change, drawn above all servers. */
function NetworkChange({
  column: { moment, label, x },
  layout,
  onChoose,
}: {
  readonly column: Column;
  readonly layout: Layout;
  readonly onChoose: () => void;
}) {
  const { event } = moment;
  if (event.kind !== 'world') return null;
  const { change } = event;
  const servers = layout.rows.map(({ lane }) => lane.server);
  const groups =
    change?.type === 'links' ? (partitionText(servers, change.cut) ?? 'all linked') : null;
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: keys move the cursor, and the picture is hidden from screen readers
    <g class="network" onClick={onChoose}>
      <line x1={x} x2={x} y1={NETWORK_HEIGHT - 8} y2={layout.height} />
      <text x={x} y={NETWORK_HEIGHT - 14} text-anchor="middle">
        {groups ?? label.cause}
      </text>
    </g>
  );
}
