import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { transformSync } from 'esbuild';
import { afterAll, expect, it } from 'vitest';
import type { Edit } from '../../sandbox/compile/bundle.ts';
import { fieldMutator } from './field-mutations.ts';
import { named } from './generate.ts';
import { installProbes, probeEdits } from './probes.ts';

const SOURCE = `interface State { begun: number; stored: number; held: string[]; role: 'up' | 'down' }
const idle = { held: [] };
function step(s: State): State {
  s.stored = ++s.begun;
  const role = 'up';
  return { ...s, ...idle, role, begun: s.stored - 1 };
}
`;
const folder = mkdtempSync(join(tmpdir(), 'fields-'));
afterAll(() => rmSync(folder, { recursive: true }));

function mutantsOf(text: string) {
  writeFileSync(join(folder, 'raft.ts'), text);
  const host = { kind: 'variant', id: 'host', story: '', edits: [] } as const;
  return named(fieldMutator(folder, ['raft.ts'])('raft.ts'), host, text.replaceAll('\r\n', '\n'));
}

function run(edits: readonly Edit[], state: object): unknown {
  const text = edits.reduce((all, { find, replace }) => all.split(find).join(replace), SOURCE);
  const { code } = transformSync(text, { loader: 'ts' });
  return new Function('s', `${code}; return step(s);`)(structuredClone(state));
}

const mutants = mutantsOf(SOURCE);

it('changes each write and each read of a state field', () => {
  expect(mutants.map(({ name }) => name.replace('host/raft.ts ', ''))).toEqual([
    ...['initial', 'omit', 'rise', 'fall', 'sibling begun'].map(
      (one) => `step: s.stored = ++s.begun → ${one}`,
    ),
    'step: ...idle → omit held',
    'step: role: role → omit',
    ...['initial', 'omit', 'rise', 'fall', 'sibling stored'].map(
      (one) => `step: begun: s.stored - 1 → ${one}`,
    ),
    'step: s.stored → sibling begun',
  ]);
  expect(new Set(mutants.map(({ id }) => id)).size).toBe(mutants.length);
});

it('keeps the names after an edit elsewhere, and with other line ends', () => {
  const edited = `// new\nfunction other(s: State) {\n  s.stored = ++s.begun;\n}\n${SOURCE}`;
  const names = mutantsOf(edited.replaceAll('\n', '\r\n')).map(({ name }) => name);
  expect(names.filter((name) => name.includes(' step: '))).toEqual(mutants.map(({ name }) => name));
});

it.each([
  { begun: 3, stored: 9, held: ['x'], role: 'down' },
  { begun: 3, stored: 1, held: [], role: 'up' },
])('probes leave a side effect alone, and report the mutants that change %j', (state) => {
  const hits = installProbes();
  const correct = run([], state);
  expect(run(probeEdits(mutants), state)).toEqual(correct);
  const differs = mutants.map(
    ({ edit }) => JSON.stringify(run([edit], state)) !== JSON.stringify(correct),
  );
  expect(mutants.map((_, id) => hits.has(id))).toEqual(differs);
});
