/** Names a field that the failing step has used, and the earlier step and the lines of Go that last set it. */
import { goName } from '../../../run/in-language.ts';
import type { StepEvent } from '../../../trace/event.ts';
import { sameJson } from '../../../trace/json.ts';
import { fieldOf } from '../origin.ts';
import { assignedIn, type GoLine, placeOf, siteOf } from './go-code.ts';
import type { ProbedGo } from './probed-go.ts';
import { ownFields, sortsOf } from './traps.ts';

/**
 * Returns one line of a report, or none. In each function, a submission's own fields come before those of the contract.
 *
 * @param n - The number of the step's event.
 * @param lines - The lines of the step that led to the wrong value, the nearest function first.
 * @param past - The server's earlier steps.
 * @param contract - The fields of the contract that matter for the failure.
 */
export function lastWriteLines(
  n: number,
  probed: ProbedGo,
  lines: readonly GoLine[],
  past: readonly StepEvent[],
  contract: readonly string[],
): readonly string[] {
  const uses = [...ownFields(probed.code), ...contract.map(goName)].flatMap((field) => {
    const using = lines.filter((line) => hasField(line.code, line, field));
    const read = using.find((line) => !writes(line, field));
    return read === undefined ? [] : [{ field, read }];
  });
  const distance = ({ within }: GoLine): number => lines.findIndex((one) => one.within === within);
  uses.sort((a, b) => distance(a.read) - distance(b.read));
  const calls = uses.length === 0 ? [] : probed.repeatEarlier();
  for (const { field, read } of uses) {
    const name = contract.find((one) => goName(one) === field) ?? '';
    for (const [back, ran] of calls.toReversed().entries()) {
      const step = past.at(-1 - back);
      // A start sets every field. That is news only after a crash, and only for a field that the trace shows.
      if (step === undefined || step === past[0] || (step.before === null && name === '')) break;
      const writers = [
        ...ran.filter((line) => writes(line, field)).slice(-1),
        ...sortsOf(field, ran).slice(-1),
      ];
      const isKept = sameJson(fieldOf(step.before, name), fieldOf(step.state, name));
      if (writers.length === 0 && isKept) continue;
      const where = writers.length === 0 ? '' : ` at ${writers.map(siteOf).join(' and ')}`;
      return [
        `Event #${n} read \`${field}\` at ${placeOf(read)}. Before that, event #${step.n} last set it${where}.`,
      ];
    }
  }
  return [];
}

function writes(line: GoLine, field: string): boolean {
  const [, emptied = ''] = /\b(?:clear|copy|delete)\(([\w.]+)/.exec(line.code) ?? [];
  return [emptied, ...assignedIn(line)].some((target) => hasField(target, line, field));
}

/** True if a part of a line has a field of the server. A message can have a field with the same name. */
function hasField(code: string, { within }: GoLine, field: string): boolean {
  const [, server] = /(\w+) \*\w+[,)]/.exec(within) ?? [];
  return code.match(/\w+\.\w+/g)?.includes(`${server}.${field}`) ?? false;
}
