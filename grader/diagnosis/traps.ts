/**
 * Finds typical mistakes with TypeScript whose symptoms are far from their lines, such as `sort()` on numbers. Each
 * function returns the sentences for the report. `hits` are the values that probes have recorded in the faulty step.
 * The students' `language-notes.md` has a row for each trap.
 */
import type { Identifier, Statement } from 'acorn';
import { recursive } from 'acorn-walk';
import { declaredVariables } from '../sandbox/compile/top-level.ts';
import { fieldOf, isOwn, resultOf } from './origin.ts';
import type { ProbeHit } from './probed-code.ts';
import { type ParsedBundle, placeText } from './program.ts';
import type { StepToExplain } from './suspect-step.ts';

const SEE_NOTES = 'See "Traps of TypeScript" in the notes on your language.';

/** Names the first trap that a handler call has met. */
export function trapLines(hits: readonly ProbeHit[]): readonly string[] {
  for (const { site, value } of hits) {
    if (!isOwn(site) || !Array.isArray(value)) continue;
    const at = placeText(site.place);
    const { kind } = site.use;
    if (kind !== 'sorted' && kind !== 'keys') continue;
    const trap = kind === 'sorted' ? describeTextOrder(value, at) : describeIn(value, at);
    if (trap) return [`${trap} ${SEE_NOTES}`];
  }
  return [];
}

/** Names the first constant that a file reads before the file with its declaration has run. Only an import cycle causes that. */
export function circularImportLines(parsed: ParsedBundle): readonly string[] {
  const unset = new Map(parsed.statements.flatMap(declaredVariables).map((id) => [id.name, id]));
  for (const statement of parsed.statements) {
    for (const read of namesReadAtOnce(statement)) {
      const declaration = unset.get(read.name);
      const [from, to] = [parsed.placeOf(read), declaration && parsed.placeOf(declaration)];
      if (!from || !to || from.file === to.file) continue;
      const name = `\`${parsed.nameOf(read)}\``;
      const fact = `${placeText(from)} reads ${name} before ${placeText(to)} has run, and gets undefined`;
      return [`Circular import: ${fact}. ${SEE_NOTES}`];
    }
    for (const { name } of declaredVariables(statement)) unset.delete(name);
  }
  return [];
}

/** The names that a declaration reads while its file loads. Functions and classes read theirs later. */
function namesReadAtOnce(statement: Statement): readonly Identifier[] {
  if (statement.type !== 'VariableDeclaration') return [];
  const names: Identifier[] = [];
  const skip = (): void => {};
  recursive(statement, null, { Function: skip, Class: skip, Identifier: (id) => names.push(id) });
  return names;
}

/** If a step has left something undone, names an effect that the handler made and did not return. */
export function droppedLines(hits: readonly ProbeHit[], step: StepToExplain): readonly string[] {
  const effects = fieldOf(resultOf(hits), 'effects');
  if (step.hasFailed || !Array.isArray(effects)) return [];
  // A layer may copy, hold or replace the effects below it.
  const others = step.path === null && !step.hasLayers ? ['send', 'apply', 'restore'] : [];
  const types: readonly unknown[] = step.skipped ? [step.skipped] : others;
  // An effect's type, and its timer or the type of its message, such as `['setTimer', 'election']`.
  const kindOf = (effect: unknown): readonly unknown[] => [
    fieldOf(effect, 'type'),
    fieldOf(effect, 'timer') ?? fieldOf(fieldOf(effect, 'message'), 'type'),
  ];
  const isReturned = (type: unknown, detail: unknown): boolean =>
    effects.map(kindOf).some((returned) => returned[0] === type && returned[1] === detail);
  const isDropped = ([type, detail]: readonly unknown[]): boolean =>
    types.includes(type) && !isReturned(type, detail);
  const at = hits.findIndex(({ value }) => isDropped(kindOf(value)));
  if (at < 0) return [];
  const effect = hits[at]?.value;
  // Take the student's last hit with the effect. A bare `send(reply);` has none, so the last hit before it counts too.
  const made = hits.findLast(
    ({ site, value }, index) => isOwn(site) && (index < at || value === effect),
  );
  const name = made && `The ${fieldOf(effect, 'type')} effect of ${placeText(made.site.place)}`;
  return name ? [`${name} was not returned by the handler, so it did not happen.`] : [];
}

/** Describes a `sort()` without a comparison, if it puts these numbers into the wrong order. */
function describeTextOrder(values: readonly unknown[], at: string): string | null {
  const sorted = values.filter((one) => typeof one === 'number').sort();
  const wrong = sorted.findIndex((one, place) => one > (sorted[place + 1] ?? one));
  if (wrong < 0) return null;
  return `\`sort()\` at ${at} compares numbers as text, so ${sorted[wrong]} comes before ${sorted[wrong + 1]}.`;
}

/** Describes an `in` on an array of names, where the student probably meant `of` or `includes`. */
function describeIn([first]: readonly unknown[], at: string): string | null {
  if (typeof first !== 'string') return null;
  return `\`in\` at ${at} sees the positions of an array, such as "0", and not its elements.`;
}
