/** Toys on which `spec` and `spec tlc` must give the same verdict. Each once got a wrong one. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { raftLab } from '../../testing/run.test-helper.ts';
import { writeToy } from './toy-models.test-helper.ts';

interface SharedVerdict {
  readonly what: string;
  readonly config: string;
  readonly definitions: string;
  readonly code: 0 | 1;
  /** A part of the output of both commands. */
  readonly said: string;
}

const STEPS = 'INIT Init NEXT Next';
const EACH = `${STEPS} PROPERTY Each`;
const slots = (index: string): string =>
  `Start == x = <<0, 0>>\nFill == \\E i \\in 1..2 : x' = [x EXCEPT ![${index}] = 1]`;

export const SHARED_VERDICTS: readonly SharedVerdict[] = [
  {
    what: 'an AXIOM as the only claim',
    config: '',
    definitions: 'EXTENDS Naturals\nAXIOM 2 + 2 = 5',
    code: 1,
    said: 'The model has nothing to check.',
  },
  {
    what: 'an AXIOM beside an invariant',
    config: `${STEPS} INVARIANT Fine`,
    definitions: 'AXIOM 2 + 2 = 5',
    code: 0,
    said: 'Fine and freedom from deadlock',
  },
  {
    what: 'a false ASSUME of an instance',
    config: `${STEPS} INVARIANT Fine`,
    definitions: 'I == INSTANCE Picky WITH N <- 1',
    code: 0,
    said: 'Fine and freedom from deadlock',
  },
  {
    what: 'a replaced invariant',
    config: `${STEPS} INVARIANT Small CONSTANT Small <- Fine`,
    definitions: '',
    code: 0,
    said: 'The configuration replaces Small (with Fine).',
  },
  {
    what: 'a replaced part of an invariant',
    config: `${STEPS} INVARIANT Safe CONSTANT Small = TRUE`,
    definitions: 'Safe == Small /\\ Fine',
    code: 0,
    said: 'The configuration replaces Small.',
  },
  {
    what: 'an EXCEPT inside a sequence',
    config: 'INIT Start NEXT Fill',
    definitions: slots('i'),
    code: 0,
    said: 'freedom from deadlock',
  },
  {
    what: 'an EXCEPT beyond a sequence',
    config: 'INIT Start NEXT Fill',
    definitions: slots('i + 1'),
    code: 1,
    said: 'EXCEPT',
  },
  {
    what: 'a backslash in a string',
    config: String.raw`${STEPS} CONSTANT Name = "a\"b"`,
    definitions: 'CONSTANT Name',
    code: 1,
    said: 'a string cannot contain',
  },
  {
    what: 'a true invariant under a quantifier',
    config: EACH,
    definitions: String.raw`Each == \A n \in 5..6 : [](x < n)`,
    code: 0,
    said: 'Each and freedom from deadlock',
  },
  {
    what: 'a false invariant under a quantifier and a call',
    config: EACH,
    definitions: 'Below(n) == x = 0 /\\ [](x < n)\nEach == \\A n \\in 4..6 : Below(n + 0)',
    code: 1,
    said: 'Each does not hold',
  },
  {
    what: 'an assumption that old releases of TLC take for true',
    config: '',
    definitions: 'EXTENDS Naturals\nASSUME (0 - 1) \\div 2 = 0',
    code: 1,
    said: 'ssumption',
  },
];

/** @param command - Empty for the kit's own checker. */
export async function expectSharedVerdict(
  shared: SharedVerdict,
  command: readonly string[],
): Promise<void> {
  const { place, file } = writeToy(shared.config, shared.definitions);
  writeFileSync(
    join(place, 'Picky.tla'),
    '---- MODULE Picky ----\nCONSTANT N\nASSUME N = 2\nOp == N\n====\n',
  );
  const { code, text } = await raftLab('spec', ...command, file);
  expect([code, text]).toEqual([shared.code, expect.stringContaining(shared.said)]);
}
