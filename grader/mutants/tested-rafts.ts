/** All mutants and variants. */
import type { TestedRaft } from './mutant.ts';
import { mutants } from './mutants.ts';
import { variants } from './variants.ts';

/** The mutants first, in the order in which they are tested and shown. */
export const testedRafts: readonly TestedRaft[] = [...mutants, ...variants];

const byId = new Map(testedRafts.map((raft) => [raft.id, raft]));

/** The mutant or variant with this id. */
export function testedRaft(id: string): TestedRaft {
  const raft = byId.get(id);
  if (raft === undefined) throw new Error(`there is no mutant or variant ${id}`);
  return raft;
}
