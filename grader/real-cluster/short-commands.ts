/** Shows the commands of a service in a few characters, such as `x=1, get y`. */
import type { Operation } from '../../skeleton/contract/service.ts';

export const NO_OP = 'no-op';

/** For `JSON.stringify`: replaces each command by the requests in it. A command without any stays as it is. */
export function withShortCommands(name: string, value: unknown): unknown {
  if (name !== 'command') return value;
  if (isEmptyCommand(value)) return NO_OP;
  const requests = requestsIn(value);
  return requests.length === 0 ? value : requests.join(', ');
}

/** True for a command without any content, such as the empty batch with which a new leader prepares its reads. */
export function isEmptyCommand(value: unknown): boolean {
  return (
    value === null || (typeof value === 'object' && Object.values(value).every(isEmptyCommand))
  );
}

/** A service chooses the shape of its commands. This finds operations, and else objects with a `type`, at any depth. */
export function requestsIn(value: unknown): readonly string[] {
  if (typeof value !== 'object' || value === null) return [];
  if (isOperation(value)) return [operationText(value)];
  const inner = Object.values(value).flatMap(requestsIn);
  const { type, key } = value as Readonly<Record<string, unknown>>;
  if (inner.length > 0) return inner;
  if (typeof type !== 'string') return [];
  return [typeof key === 'string' ? `${type} ${key}` : type];
}

function isOperation(value: object): value is Operation {
  const { type, key, value: written } = value as Readonly<Record<string, unknown>>;
  if (typeof key !== 'string') return false;
  if (type === 'get' || type === 'delete') return true;
  return (type === 'put' || type === 'append' || type === 'cas') && typeof written === 'string';
}

function operationText(operation: Operation): string {
  const { type, key } = operation;
  // Only `store-gauge.ts` uses the empty key.
  if (key === '') return NO_OP;
  switch (type) {
    case 'get':
    case 'delete':
      return `${type} ${key}`;
    case 'put':
      return `${key}=${operation.value}`;
    case 'append':
      return `${key}+=${operation.value}`;
    case 'cas':
      return `${key}: ${operation.expected ?? 'none'} → ${operation.value}`;
  }
}
