/** The files that `raft-lab spec` writes on request. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { stateGraph } from '../../formal/tla/check/graph.ts';
import type { Model } from '../../formal/tla/check/model.ts';
import { OutputFile } from '../../output/file.ts';
import { listFolderSync } from '../../sandbox/files/list-folder.ts';
import { UsageError } from '../command-line.ts';
import { print } from '../common/terminal.ts';

/**
 * Returns an output that cannot replace a part of the specification in a folder. Modules and configurations are source
 * files, which no output replaces. The tables of weakenings, survivors and steps are JSON, so they are named as inputs.
 */
export function specOutput(path: string, folder: string): OutputFile {
  const tables = [folder, join(folder, 'weakenings')]
    .filter((one) => existsSync(one))
    .flatMap((one) => listFolderSync(one).map((name) => join(one, name)))
    .filter((file) => /(weakenings|survivors|steps)\.json$/.test(file));
  return new OutputFile(path, { inputs: tables });
}

/** A larger graph is unreadable, and Graphviz takes minutes to draw it. */
const GRAPH_MAX = 1_000;

export function writeGraph(name: string, model: Model, out: OutputFile): void {
  const graph = stateGraph(model, GRAPH_MAX);
  if (graph === null) {
    throw new UsageError(
      `${name} has more than ${GRAPH_MAX} states, which is too many for a graph. Choose smaller constants.`,
    );
  }
  out.write(graph);
  print([`The graph is in ${out.path}. To draw it: dot -Tsvg ${out.path} -o states.svg`]);
}
