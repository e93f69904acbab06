/**
 * Keeps `made-up.json` in step with the states and with the correct answers. After a change of either, run
 * `npx vitest run --mode all made-up --update`.
 */
import { expect, test } from 'vitest';
import { shard } from '../../testing/exam.test-helper.ts';
import { readAnswers } from './answers.ts';
import { evidenceOf } from './evidence.ts';
import { StudentFormula } from './formula.ts';
import { invariants } from './invariants.ts';
import { moduleWith, parse, SOLUTION, source } from './judged.test-helper.ts';
import recorded from './made-up.json' with { type: 'json' };
import { FAMILIES, type StateFamily } from './made-up.ts';
import { Refusal } from './refusal.ts';
import { REWRITINGS } from './rewritings.test-helper.ts';
import type { StageState } from './stage.ts';

/** The most states of a family that keep a sentence, and the most that violate it. */
const KEPT: Readonly<Record<string, number>> = { two: 150, three: 100, five: 25 };
const KEPT_LARGE = 15;
const DRAFTS = 700;
const SLOW = { timeout: 300_000 };

const evidence = evidenceOf(source);

/** T or F if all readings have this value, and a dot otherwise. A reading that is too costly leaves the set. */
function verdictOf(readings: Set<StudentFormula>, state: StageState, wanted: string): string {
  let open = wanted;
  for (const reading of readings) {
    try {
      const letter = reading.valueIn(state) === true ? 'T' : 'F';
      if (!open.includes(letter)) return '.';
      open = letter;
    } catch (error) {
      if (!(error instanceof Refusal) || error.verdict !== 'out of budget') throw error;
      readings.delete(reading);
    }
  }
  expect(readings.size).toBeGreaterThan(2);
  return open;
}

function verdictsOf(formulas: readonly StudentFormula[], family: StateFamily): string {
  const readings = new Set(formulas);
  let letters = '';
  const fewerThan = (count: number): string =>
    [...'TF'].filter((letter) => letters.split(letter).length - 1 < count).join('');
  while (letters.length < DRAFTS) {
    const wanted = fewerThan(KEPT[family.name] ?? KEPT_LARGE);
    if (wanted === '') break;
    letters += verdictOf(readings, evidence.madeUp(family, letters.length).values, wanted);
  }
  expect(fewerThan(KEPT_LARGE), `verdicts that are too rare in ${family.name}`).toBe('');
  return letters.replace(/\.+$/, '');
}

test('a made-up state counts only if all correct answers agree on it', SLOW, async () => {
  const table: Record<string, unknown> = { ...recorded };
  for (const name of shard(Object.keys(invariants))) {
    const others = (REWRITINGS[name] ?? []).map((body) => moduleWith({ [name]: body }));
    const modules = [SOLUTION, ...others].map((text) => readAnswers(text, parse));
    const rows = FAMILIES.map((family) => {
      const readings = modules.map((one) => new StudentFormula(name, one, evidence, family.size));
      return [family.name, verdictsOf(readings, family)];
    });
    table[name] = Object.fromEntries(rows);
  }
  await expect(`${JSON.stringify(table, null, 2)}\n`).toMatchFileSnapshot('made-up.json');
});
