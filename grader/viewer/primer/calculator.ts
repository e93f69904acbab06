/** The state machine of the stories: a number x that starts at 0, with commands such as `x = 3`, `x + 1` and `x * 2`. */
import type { Json } from '../../../skeleton/contract/index.ts';

/** Matches a command such as `x + 1`. The groups are the operator and the number. */
const COMMAND = /^x ([=+*]) (\d+)$/;

/** Returns the state after some commands, such as `x = 8`; `null` if one of them is for another state machine. */
export function valueAfter(commands: readonly Json[]): string | null {
  let x = 0;
  for (const command of commands) {
    const match = typeof command === 'string' ? COMMAND.exec(command) : null;
    if (match === null) return null;
    const [, operator, digits] = match;
    const operand = Number(digits);
    if (operator === '=') x = operand;
    else if (operator === '+') x += operand;
    else x *= operand;
  }
  return `x = ${x}`;
}
