/** The cluster at the end of a run without progress, with the words of the report. */

import type { RunBlock } from '../../run/report/blocks.ts';
import { plainText } from '../../run/report/plain-text.ts';

export function StalledCluster({ blocks }: { readonly blocks: readonly RunBlock[] }) {
  const [heading, ...rest] = blocks;
  if (heading === undefined) return null;
  return (
    <details class="stalled-cluster" open>
      <summary>{plainText([heading])}</summary>
      {rest.map((block, at) => (
        <ClusterBlock key={at} block={block} />
      ))}
    </details>
  );
}

function ClusterBlock({ block }: { readonly block: RunBlock }) {
  if (block.kind !== 'table') return <p class={block.kind}>{'text' in block && block.text}</p>;
  const [headings = [], ...rows] = block.rows;
  return (
    <table>
      <thead>
        <tr>
          {headings.map((text) => (
            <th key={text} scope="col">
              {text}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map((cells) => (
          <tr key={cells[0]}>
            {cells.map((text, at) => (
              <td key={at}>{text}</td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
