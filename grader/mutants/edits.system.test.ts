import { expect, it } from 'vitest';
import { GO_SOLUTION } from '../testing/go.test-helper.ts';
import { safeHabits } from './cap.test-helper.ts';
import { checkEdits, findBrokenEdits } from './edits.ts';
import { goSlips, goTwins } from './go/twins.test-helper.ts';
import { habits } from './habits.ts';
import { change, importing, mutantsOf } from './mutant.ts';
import { pairs } from './pairs.test-helper.ts';
import { testedServices } from './services.ts';
import { testedRafts } from './tested-rafts.ts';

it('the edits of all mutants and variants apply, and leave no undeclared name', () => {
  const all = [...testedRafts, ...testedServices, ...Object.values(safeHabits)];
  expect(findBrokenEdits([...all, ...habits]).join('\n')).toBe('');
});

it('the edits of each pair of mutants apply together', () => {
  const both = pairs.map(({ unsafe, harmless, raft }) => ({
    ...raft,
    id: `${unsafe.id} with ${harmless.id}`,
  }));
  expect(findBrokenEdits(both).join('\n')).toBe('');
});

it('the edits of all wrong Rafts in Go apply', () => {
  const slips = Object.entries(goSlips).map(([id, { edits }]) => [id, edits] as const);
  const problems = [...Object.entries(goTwins), ...slips].flatMap(([id, edits]) =>
    checkEdits(GO_SOLUTION, edits).map((text) => `${id}: ${text}`),
  );
  expect(problems.join('\n')).toBe('');
});

const MODULE = ' * @module\n */\n';

it.each([
  ['finds it 0 times: "absent()"', [change.quorum('absent()', '')]],
  ['quorum.ts: absent is not declared', [change.quorum(MODULE, `${MODULE}absent();`)]],
  ['quorum.ts: process is not declared', [change.quorum(MODULE, `${MODULE}process.exit();`)]],
  ['Unexpected ")"', [change.quorum(MODULE, `${MODULE});`)]],
  [
    'quorum.ts: ./log.ts does not export absent',
    [importing('quorum', 'absent', 'log'), change.quorum(MODULE, `${MODULE}absent();`)],
  ],
])('names the mutant of a broken edit: %s', (text, edits) => {
  const [line] = findBrokenEdits(mutantsOf('2A', { broken: { story: '', source: '', edits } }));
  expect(line).toMatch(/^mutant broken: /);
  expect(line).toContain(text);
});
