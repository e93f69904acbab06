/** The reference with chapter 16, as a submission for labs 2A to 2E. */
import { withChunks } from '../checkers/extensions/chunks.ts';
import { type Bundle, bundle, type Edit } from '../grade/sandbox/bundle.ts';
import type { Lab } from '../run/lab.ts';
import { REFERENCE } from './go/graded.test-helper.ts';
import { editsOf, PLAIN } from './mutant.ts';

export const flow = editsOf('flow/flow-control.ts');

/** A snapshot of the labs has several chunks of this length, and a few commands fill this window. */
export const TINY = [
  flow('chunkLength = 250_000', 'chunkLength = 40'),
  flow('windowEntries = 64', 'windowEntries = 4'),
];

export function pipelinedWith(edits: readonly Edit[]): Promise<Bundle> {
  const raft = editsOf('raft.ts');
  const asRaft = [
    ...PLAIN.filter(({ find }) => !find.includes('withFlowControl')),
    raft('export const raft: Raft = {', 'const plain: Raft = {'),
    raft('pipelined: Raft = withFlowControl(raft)', 'raft = withFlowControl(plain)'),
  ];
  return bundle(REFERENCE, { edits: [...asRaft, ...edits] });
}

export function forChunks(lab: Lab): Lab {
  return { ...lab, properties: withChunks(lab.properties) };
}
