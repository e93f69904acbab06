/** The state machine of the stories: a number x that starts at 0, with commands such as `x = 3`, `x + 1` and `x * 2`. */
import type { Json } from '../../../skeleton/contract/index.ts';

const COMMAND = /^x ([=+*]) (\d+)$/;

/** Returns the state after some commands, such as `x = 8`; `null` if one of them is for another state machine. */
export function valueAfter(commands: readonly Json[]): string | null {
  let x = 0;
  for (const command of commands) {
    const [, operator, digits] = (typeof command === 'string' && COMMAND.exec(command)) || [];
    if (operator === undefined) return null;
    const operand = Number(digits);
    if (operator === '=') x = operand;
    else x = operator === '+' ? x + operand : x * operand;
  }
  return `x = ${x}`;
}
