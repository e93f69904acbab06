/** For tests: mutants and variants by id, and the pages of the kit. */
import { readFileSync } from 'node:fs';
import type { Subject } from '../run/subject.ts';
import { load } from '../sandbox/load/load.ts';
import type { Mutant } from './mutant.ts';
import { codeOf } from './mutation-test.ts';
import { testedRaft } from './tested-rafts.ts';

/** The text of a page of the kit. */
export function pageOf(path: string): string {
  return readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8');
}

export function mutantWith(id: string): Mutant {
  const raft = testedRaft(id);
  if (raft.kind !== 'mutant') throw new Error(`${id} is a variant`);
  return raft;
}

/** A mutant or variant, ready to boot. */
export async function subjectWith(id: string): Promise<Subject> {
  return load(await codeOf(testedRaft(id)));
}

/** The variants whose leaders store an entry in a later step than they send it (dissertation §10.2.1). */
export const STORE_AFTER_SENDING = [
  'stores-at-the-reply',
  'stores-when-it-commits',
  'stores-with-heartbeats',
];
