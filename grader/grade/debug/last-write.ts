/** Names a field that the failing step has read, and the step and the line that last wrote it. */
import { STATE_FIELDS } from '../../sim/shape.ts';
import { isRecord, sameJson } from '../../trace/json.ts';
import { changesInPlace, fieldsReadBy, storedAt } from './field-uses.ts';
import { fieldOf, isCopy, isOwn, settingOf } from './origin.ts';
import type { ProbeHit } from './probed-code.ts';
import type { ProbeSite } from './probes.ts';
import { lastNameIn } from './program.ts';
import type { PastStep } from './repeat-step.ts';

/** The fields that a report can follow back. A submission's own fields come before those of the contract. */
export interface FollowedFields {
  /** The fields of the contract that matter for the failure. */
  readonly contract: readonly string[];
  /** True if the handler failed. The report then shows none of its changes. */
  readonly hasFailed: boolean;
}

/**
 * Returns one line of a report, or none.
 *
 * @param n - The number of the step's event.
 * @param hits - The probes of the step, up to the place that the report has reached.
 * @param past - The server's earlier steps.
 */
export function lastWriteLines(
  n: number,
  hits: readonly ProbeHit[],
  past: readonly PastStep[],
  { contract, hasFailed }: FollowedFields,
  text: (site: ProbeSite) => string,
): readonly string[] {
  const before = past.at(-1)?.state;
  const own = Object.keys(before ?? {}).filter((name) => !isOfContract(name));
  // A message can have a field with the same name, such as `matchIndex`.
  const messages = hits.flatMap(({ site: { within } }) => {
    const message = /^handle[A-Z]/.test(within?.id.name ?? '') && within?.node.params[1];
    return (message && lastNameIn(message)) || [];
  });
  const inputs = [...new Set(messages)];
  const nearestRead = (field: string): number =>
    hits.findLastIndex(({ site }) => isOwn(site) && fieldsReadBy(site, inputs).includes(field));
  const readsOf = (fields: readonly string[]): readonly { field: string; at: number }[] =>
    fields
      .map((field) => ({ field, at: nearestRead(field) }))
      .filter(({ at }) => at >= 0)
      .sort((a, b) => b.at - a.at);
  const reads = [...readsOf(own), ...readsOf(contract)];
  for (const { field, at } of hasFailed ? reads : readsOf(own).slice(0, 1)) {
    const write = numberWritten(hits.slice(0, at), field, fieldOf(before, field));
    if (write)
      return [`Event #${n} had written ${write.value} to \`${field}\` at ${text(write.site)}.`];
  }
  const [read] = hasFailed ? readsOf(own) : reads;
  const earlier = read && earlierWrite(past, read.field, text);
  if (!read || !earlier) return [];
  return [
    `Event #${n} read \`${read.field}\` at ${text((hits[read.at] as ProbeHit).site)}. ${earlier}`,
  ];
}

/** The last new number that a call has written to a field, or to one of its entries. */
function numberWritten(
  hits: readonly ProbeHit[],
  field: string,
  old: unknown,
): { readonly site: ProbeSite; readonly value: number } | null {
  const at = hits.findLastIndex(
    ({ site, value }) =>
      (sets(site, field) && typeof value === typeof old) || changesInPlace(site, field),
  );
  const hit = hits[at];
  if (hit === undefined) return null;
  const written = hit.site.use.kind === 'statement' ? storedAt(hits, at) : hit.value;
  const keys = isRecord(written) ? Object.keys(written) : [];
  const changed = keys.filter((key) => fieldOf(written, key) !== fieldOf(old, key));
  const [value = written, ...others] = new Set(changed.map((key) => fieldOf(written, key)));
  const isNew = typeof value === 'number' && value !== old && others.length === 0;
  return isNew ? { site: hit.site, value } : null;
}

/** The sentence about the last step that changed a field, or that computed the same number again. */
function earlierWrite(
  past: readonly PastStep[],
  field: string,
  text: (site: ProbeSite) => string,
): string | null {
  const value = fieldOf(past.at(-1)?.state, field);
  const computes = ({ site, value: one }: ProbeHit): boolean =>
    typeof one === 'number' &&
    one === value &&
    sets(site, field) &&
    site.node.type !== 'Identifier';
  const at = past.findLastIndex(
    ({ hits }, one) =>
      !sameJson(fieldOf(past[one - 1]?.state, field), value) || hits.some(computes),
  );
  const step = past[at];
  // The first value of a field of the contract is no news.
  if (step === undefined || (at === 0 && isOfContract(field))) return null;
  const site = step.hits[settingOf(step.hits, field, fieldOf(step.state, field))]?.site;
  const shown = typeof value === 'number' || typeof value === 'boolean' ? ` to ${value}` : '';
  return `Before that, event #${step.n} last set it${shown}${site ? ` at ${text(site)}` : ''}.`;
}

function isOfContract(field: string): boolean {
  return STATE_FIELDS.some((name) => name === field);
}

export function sets({ use, node }: ProbeSite, field: string): boolean {
  return use.kind === 'field' && use.name === field && !isCopy(node, field);
}
