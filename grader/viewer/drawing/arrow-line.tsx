/** A message or a packet that arrives, or is lost. */
import type { Arrow } from './arrows.ts';

interface ArrowLineProps {
  readonly arrow: Pick<Arrow, 'from' | 'to' | 'isLost' | 'text' | 'textAt'>;
  /** The CSS classes besides `arrow`. */
  readonly kind: string;
}

export function ArrowLine({ arrow: { from, to, isLost, text, textAt }, kind }: ArrowLineProps) {
  return (
    <g class={`arrow ${kind}`}>
      <line
        x1={from.x}
        y1={from.y}
        x2={to.x}
        y2={to.y}
        marker-end={isLost ? undefined : 'url(#head)'}
      />
      {isLost && <path class="lost" d={`M${to.x - 5} ${to.y - 5}l10 10m0 -10l-10 10`} />}
      <text x={textAt.x} y={textAt.y} text-anchor="middle">
        {text}
      </text>
    </g>
  );
}
