/** Checks data against a schema of valibot, and puts the first difference into words. */
import * as v from 'valibot';
import { shortened } from './text/shortened.ts';

/**
 * Returns the value itself if it has the shape. Unlike the output of `v.parse`, it keeps the order of its fields, so it
 * gives the same bytes when it is written again.
 *
 * @param refuse - Makes the error to throw from a text such as "`lists[0]` has no field `rows`".
 */
export function requireShape<Shape extends v.GenericSchema>(
  shape: Shape,
  value: unknown,
  refuse: (problem: string) => Error,
): v.InferInput<Shape> {
  const [issue] = v.safeParse(shape, value, { abortEarly: true }).issues ?? [];
  if (issue !== undefined) throw refuse(describeIssue(issue, 'it'));
  return value;
}

/**
 * Says where a value differs from its schema, and how.
 *
 * @param whole - The name of the whole value, such as `the schedule`.
 */
export function describeIssue(issue: v.BaseIssue<unknown>, whole: string): string {
  const path = issue.path ?? [];
  const last = path.at(-1);
  const [field, owner] = [formatPath(path) ?? whole, formatPath(path.slice(0, -1)) ?? whole];
  const key = shortened(`${last?.key}`, 40);
  const isMissing = last !== undefined && last.value === undefined;
  if (isMissing && last.type === 'object') return `${owner} has no field \`${key}\``;
  if (last?.origin === 'key') return `${owner} has an unknown field \`${key}\``;
  if (issue.type === 'variant' && last?.type === 'object') {
    return `${owner} has an unknown \`${key}\`: ${shortened(issue.received, 40)}`;
  }
  const hasOwnMessage =
    issue.kind === 'validation' || ['custom', 'strict_tuple'].includes(issue.type);
  if (hasOwnMessage) return `${field} ${issue.message}`;
  if (issue.type === 'picklist') return `${field} must be one of ${issue.expected}`;
  if (issue.type === 'literal') return `${field} must be ${issue.expected}`;
  return `${field} must be of the type ${issue.expected?.toLowerCase()}`;
}

/** Returns `steps[0].message`, in backticks; `null` for the empty path. */
function formatPath(path: readonly v.IssuePathItem[]): string | null {
  const parts = path.map(({ key }) => (typeof key === 'number' ? `[${key}]` : `.${key}`));
  return path.length === 0 ? null : `\`${parts.join('').replace(/^\./, '')}\``;
}
