/** The rule for the replies that clients get. */
import { checkLinearizable, type Misfit, type Rule, type World } from '../../../grader/index.ts';
import type { Operation } from '../../../skeleton/contract/service.ts';
import { storeModel } from '../../kv.ts';
import type { KvCall } from './clients.ts';

/** Broken by replies that a single copy of the data could not give. */
export const linearizability: Rule = {
  id: 'linearizability',
  sentence:
    'Each operation appears to happen instantaneously, exactly once, at some moment between its invocation and its response.',
  paper: '§8; dissertation §6.3',
  caps: true,
  reason:
    'A client has got a result that no single server could give: a stale value, a lost write, or a repeated write.',
};

/** The step limit for the check: a second or two of work. The labs' histories need far fewer steps. */
const STEPS_MAX = 500_000;
/** How many operations a failure report shows before the wrong reply. */
const SHOWN_MAX = 4;

/** Fails the run if its history is not linearizable, and ends it as inconclusive if the check takes too many steps. */
export function linearizable(
  world: World,
  history: readonly KvCall[],
  stepsMax: number = STEPS_MAX,
): void {
  const found = checkLinearizable<Operation, KvCall>(storeModel, history, stepsMax);
  if (found.verdict === 'unknown') {
    world.inconclusive(`the check of key ${found.part} takes more than ${found.steps} steps`);
  }
  if (found.verdict === 'illegal') {
    world.wrong(linearizability, describeMisfit(found.part, found.misfit));
  }
}

/**
 * Describes a reply that no order of the operations explains.
 *
 * @param key - The key of the operation.
 */
export function describeMisfit(
  key: string,
  { operation, order, state, instead }: Misfit<KvCall>,
): string {
  const hidden = Math.max(0, order.length - SHOWN_MAX);
  const shown = order.slice(hidden).map(describeCall);
  if (hidden > 0) shown.unshift(`${hidden} other operations`);
  const before = shown.length === 0 ? 'no operation' : shown.join('; ');
  return (
    `${describeCall(operation)}. This reply fits no order of the operations. All earlier replies fit this order: ${before}. ` +
    `Then ${key} is ${JSON.stringify(state)}, and the reply would be ${JSON.stringify(instead)}`
  );
}

/** `c1 sent put x "a" at 120 ms and got null at 140 ms`. */
function describeCall({ client, input, sentMs, answer, answeredMs }: KvCall): string {
  const reply =
    answer === null ? 'no reply' : `${JSON.stringify(answer.output)} at ${answeredMs} ms`;
  return `${client} sent ${describeOperation(input)} at ${sentMs} ms and got ${reply}`;
}

function describeOperation(operation: Operation): string {
  const { type, key } = operation;
  switch (type) {
    case 'get':
    case 'delete':
      return `${type} ${key}`;
    case 'cas':
      return `cas ${key} ${JSON.stringify(operation.expected)} to ${JSON.stringify(operation.value)}`;
    default:
      return `${type} ${key} ${JSON.stringify(operation.value)}`;
  }
}
