/** The calls of clients, and short texts for them. */
import type { Json } from '../../../skeleton/contract/index.ts';
import type { Operation } from '../../../skeleton/contract/service.ts';
import { shortened } from '../../base/text/shortened.ts';
import type { TimedOperation } from '../../checkers/history.ts';
import { nameOf } from '../../trace/server-name.ts';

/** A call of a client. Its times are the numbers of events. */
export interface ClientCall extends TimedOperation<Operation> {
  readonly client: string;
}

const VALUE_LENGTH_MAX = 40;

/** `get("x")`, `cas("x", null, "a")` */
export function operationText(operation: Operation, hasKey = true): string {
  const key = hasKey ? [operation.key] : [];
  const expected = operation.type === 'cas' ? [operation.expected] : [];
  const value = 'value' in operation ? [operation.value] : [];
  return `${operation.type}(${[...key, ...expected, ...value].map(valueText).join(', ')})`;
}

/** `c1's get("x")` */
export function callText({ client, input }: ClientCall): string {
  return `${nameOf(client)}'s ${operationText(input)}`;
}

/** A long string loses its middle, because appended values differ at their ends. */
export function valueText(value: Json): string {
  const text = JSON.stringify(value);
  if (typeof value !== 'string' || text.length <= VALUE_LENGTH_MAX) {
    return shortened(text, VALUE_LENGTH_MAX);
  }
  const head = text.slice(0, 10);
  const tailLength = VALUE_LENGTH_MAX - head.length - '…'.length;
  return `${head}…${text.slice(-tailLength)}`;
}
