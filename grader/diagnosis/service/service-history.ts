/**
 * Searches a failed run of lab 3 for the earlier steps behind typical mistakes, such as a client that gives a retry a
 * new number. `service-suspect.ts` decides which of these searches fit a failure.
 *
 * Students design their own states and packets, so we cannot rely on the names of fields. Instead we look for values
 * that we know, such as a client's id or its operation. Only `replicated`, the part of a server's state that all
 * servers must agree on, has a fixed name.
 *
 * A moment is an event with its context, such as the state before it. `all` has the moments of the whole run, and `own`
 * those of one server or client.
 */

import type { Operation } from '../../../skeleton/contract/service.ts';
import { isObject } from '../../base/objects.ts';
import { isNodeCall, type NodeCallEvent } from '../../service/replay.ts';
import { type ClientCall, callText } from '../../service/report/call-words.ts';
import { copiesIn, isBareCopy } from '../../service/report/executions.ts';
import { dataText, stateChanges } from '../../service/report/json-words.ts';
import { packetOf, type ServiceMoment } from '../../service/report/moments.ts';
import { sameJson } from '../../trace/json.ts';
import { nameOf } from '../../trace/server-name.ts';
import { fieldOf } from '../origin.ts';
import type { StepPath } from '../step-code.ts';
import type { StepToExplain } from '../suspect-step.ts';
import { type FollowedValue, setting } from './service-values.ts';

/** A step of a service or a client that may have the mistake. */
export interface SuspectCall
  extends Pick<StepToExplain, 'path' | 'effect' | 'remark' | 'hasNoDecision'> {
  readonly event: NodeCallEvent;
  /** The values whose lines the report names first. With `hasNoDecision`, it names no other lines. */
  readonly values?: readonly FollowedValue[];
  /** Other steps that can have the mistake. The report gives each a sentence. */
  readonly related?: readonly SuspectCall[];
}

export type ServiceMoments = readonly ServiceMoment[];

export const REPLICATED: StepPath = ['state', 'replicated'];
/** The condition that tests whether there is room for another session. */
const SIZE_TEST: FollowedValue = [/sizeOf|limits\.sessions/, 'tested the size'];

/**
 * Makes a suspect of the step at a moment. Returns `undefined` if there is no such step.
 *
 * @param action - Completes "In #7, s1 …".
 */
export function suspectAt(
  moment: ServiceMoment | undefined,
  action: string,
  ...values: readonly FollowedValue[]
): SuspectCall | undefined {
  if (moment === undefined || !isNodeCall(moment.event)) return undefined;
  const { event } = moment;
  // The first value that is a path.
  const path = values.map(([value]) => value).find(Array.isArray) ?? null;
  const remark = `${nameOf(event.node)} ${action}`;
  return { event, path, values, remark, hasNoDecision: values.length > 0 };
}

/**
 * Writes the sentence about a related step, such as "Earlier, in #3, s1 evicted c2. See kv.ts:9."
 *
 * @param faulty - The number of the faulty step.
 */
export function relatedLine(
  { event, remark, effect }: SuspectCall,
  faulty: number,
  places: readonly string[] = [],
): string {
  const action = remark ?? `${nameOf(event.node)} made ${effect}`;
  const see = places.length === 0 ? '' : ` See ${places.join(' and ')}.`;
  return `${event.n < faulty ? 'Earlier' : 'Later'}, in #${event.n}, ${action}.${see}`;
}

/**
 * Explains a call that was executed twice because its client changed the request between two tries, usually its
 * sequence number. Returns the client's step that changed the field of its state from which that number comes.
 *
 * @param copies - The steps that applied the two requests.
 */
export function findRenumbering(
  call: ClientCall,
  copies: ServiceMoments,
  all: ServiceMoments,
): SuspectCall | undefined {
  const requests = copies.flatMap(({ event }) => requestsIn(fieldOf(event, 'input'), call.input));
  const own = all.filter(
    ({ node, event: { n } }) =>
      node === call.client && n > call.calledAt && n < (call.answer?.at ?? Infinity),
  );
  const [firstTry, lastTry] = [requests[0], requests.at(-1)];
  const tries = [firstTry, lastTry];
  for (const moment of own) {
    const [was, is] = statesOf(moment);
    // True if the requests' field `name` comes from the client's `field`: the client had both values there at some
    // time.
    const isSentAs = (field: string, name: string): boolean =>
      (field === name || fieldOf(was, name) === undefined) &&
      tries.every((request) =>
        own.flatMap(statesOf).some((state) => fieldOf(state, field) === fieldOf(request, name)),
      );
    // True if one of the requests had, under `name`, the value that the step has replaced in `field`.
    const hadOldValue = (field: string, name: string): boolean =>
      tries.some((request) => fieldOf(request, name) === fieldOf(was, field));
    const field = differences(was, is).find((changed) =>
      differences(firstTry, lastTry).some(
        (name) => hadOldValue(changed, name) && isSentAs(changed, name),
      ),
    );
    if (field === undefined) continue;
    const change = [was, is].map((state) => dataText(fieldOf(state, field))).join(' to ');
    const action = `changed ${field} from ${change} during ${callText(call)}, which ran twice`;
    return suspectAt(moment, action, setting(field));
  }
  return undefined;
}

/**
 * Explains a call that was taken for a retry. Returns the step in which its client began it, if the request has the
 * same numbers as that of the client's previous write.
 */
export function findReusedNumber(
  call: ClientCall,
  calls: readonly ClientCall[],
  all: ServiceMoments,
): SuspectCall | undefined {
  const own = all.filter(({ node }) => node === call.client);
  const earlier = calls.findLast(
    (one) => one.client === call.client && one.calledAt < call.calledAt && one.input.type !== 'get',
  );
  if (earlier === undefined) return undefined;
  // A read may reuse a number. That is a mistake only if the read got the saved output of the earlier write.
  if (call.input.type === 'get' && call.answer?.output !== earlier.answer?.output) return undefined;
  // The fields of the two requests, without the operations themselves.
  const [was, is = []] = [earlier, call].map(({ calledAt, input }) => {
    const effects = own
      .filter(({ event }) => event.n >= calledAt)
      .map(({ event }) => fieldOf(event, 'effects'));
    return entriesOf(requestsIn(effects, input)[0]).filter(
      ([name, part]) => !(name in input || isBareCopy(part, input)),
    );
  });
  const numbers = is.flatMap(([name, part]) => (typeof part === 'number' ? name : []));
  if (numbers.length === 0 || !sameJson(was, is)) return undefined;
  const action = `began a call with the same ${numbers.join(' and ')} as in #${earlier.calledAt}`;
  const moment = own.find(({ event }) => event.n === call.calledAt);
  const found = suspectAt(moment, action);
  // The new number belongs where the client stores the operation.
  const stateFields = entriesOf(fieldOf(moment?.event, 'state'));
  const field = stateFields.find(([, part]) => copiesIn(part, call.input) > 0)?.[0];
  return found && field ? { ...found, path: ['state', field] } : found;
}

/**
 * Finds the last `apply` that changed or removed the session of a client. Only for a removal does the result have
 * `related`, with the change before it.
 */
export function sessionChangeOf(client: string, past: ServiceMoments): SuspectCall | undefined {
  // The session is wherever the client's id occurs in `replicated`. Skip the store, whose keys and values can equal the
  // id.
  const pathIn = (state: unknown) => pathTo(client, fieldOf(state, 'replicated'), 'store');
  const at = past.findLastIndex((moment) => {
    if (inputOf(moment) !== 'apply') return false;
    const [was, is] = statesOf(moment).map((state) =>
      pathIn(state)?.reduce(fieldOf, fieldOf(state, 'replicated')),
    );
    return !sameJson(was, is);
  });
  const [moment, name] = [past[at], nameOf(client)];
  // The session after that step. If there is none, the step has removed it.
  const path = moment && pathIn(statesOf(moment)[1]);
  if (path)
    return suspectAt(moment, `last wrote the session of ${name}`, [
      [...REPLICATED, ...path],
      'made it',
    ]);
  const eviction = suspectAt(
    moment,
    `evicted ${name}`,
    [client, `chose ${name}`],
    SIZE_TEST,
    setting('replicated'),
  );
  if (eviction === undefined) return undefined;
  const changeBefore = sessionChangeOf(client, past.slice(0, at));
  return { ...eviction, related: changeBefore ? [changeBefore] : [] };
}

/**
 * Finds the step in which a server noted a call that it has yet to answer, in a field outside `replicated`. That is the
 * last step that put the client's id into another field, or else the first change on a packet of that client.
 */
export function findPendingCallUpdate(
  call: ClientCall,
  own: ServiceMoments,
): SuspectCall | undefined {
  // The paths to the client's id before and after a step. A path is empty if the state lacks the id.
  const pathsIn = (moment: ServiceMoment) =>
    statesOf(moment).map((state) => pathTo(call.client, state, 'replicated') ?? []);
  const pathAfter = (moment: ServiceMoment): StepPath => pathsIn(moment)[1] ?? [];
  const movesId = (moment: ServiceMoment): boolean => {
    const [fieldBefore, fieldAfter] = pathsIn(moment).map(([field]) => field);
    return fieldBefore !== fieldAfter;
  };
  // The steps since the call began that changed the state, and left the id in it.
  const holding = own.filter(
    (one) =>
      one.event.n > call.calledAt && pathAfter(one).length > 0 && !sameJson(...statesOf(one)),
  );
  const moment =
    holding.findLast(movesId) ?? holding.find(({ event }) => packetOf(event)?.from === call.client);
  if (moment === undefined) return undefined;
  const [field = '', ...rest] = pathAfter(moment);
  const action = `noted the call in ${field}, at commit index ${moment.log.commitIndex}`;
  return suspectAt(moment, action, [['state', field, ...rest], 'noted it'], setting(field));
}

/**
 * Finds the step in which a server wrongly concluded that it had applied an entry of its current term. It is the last
 * `apply` that set a field with "term" in its name to that term, if the entry was from an older one.
 */
export function findEarlyTerm(own: ServiceMoments): SuspectCall | undefined {
  for (const moment of own.toReversed()) {
    const { event } = moment;
    if (event.kind !== 'service' || event.input.type !== 'apply') continue;
    const { term } = event.input.entry;
    const { currentTerm } = event.raft;
    const field = differences(...statesOf(moment)).find(
      (name) => /term/i.test(name) && fieldOf(event.state, name) === currentTerm,
    );
    if (field === undefined) continue;
    const action = `applied an entry of term ${term}, and set ${field} to ${currentTerm}`;
    return term < currentTerm ? suspectAt(moment, action, setting(field)) : undefined;
  }
  return undefined;
}

/**
 * Finds a pending call that a server should have dropped when its role or term changed. Returns its last
 * `statusChanged`, if a field outside `replicated` has held the id of one of these clients ever since.
 */
export function findLeftoverCall(
  calls: readonly ClientCall[],
  own: ServiceMoments,
): SuspectCall | undefined {
  const at = own.findLastIndex((one) => inputOf(one) === 'statusChanged');
  const states = own.slice(at).map((one) => statesOf(one)[1]);
  const kept = entriesOf(states[0]).find(
    ([field]) =>
      field !== 'replicated' &&
      calls.some(({ client }) => states.every((state) => pathTo(client, fieldOf(state, field)))),
  );
  return kept && suspectAt(own[at], `kept ${kept[0]} when its status changed`);
}

/** Finds the last step in which a packet changed the state of a client. */
export function lastReplyOf(own: ServiceMoments): SuspectCall | undefined {
  const moment = own.findLast((one) => inputOf(one) === 'receive' && !sameJson(...statesOf(one)));
  if (moment === undefined) return undefined;
  const states = statesOf(moment);
  const changes = stateChanges(...states).slice(0, 2);
  const firstChanged = differences(...states).slice(0, 1);
  return suspectAt(
    moment,
    `got a reply, and changed ${changes.join('; ')}`,
    ...firstChanged.map(setting),
  );
}

/** Explains a state that grows without bound. Returns the last step that added to its largest field. */
export function growthOf(own: ServiceMoments): SuspectCall | undefined {
  // A counter that gains a digit is no leak.
  const sizeOf = (value: unknown): number => JSON.stringify(value ?? 0).replace(/\d+/g, '0').length;
  const largest = (value: unknown): string => {
    const [entry] = entriesOf(value).sort(([, one], [, other]) => sizeOf(other) - sizeOf(one));
    return entry?.[0] ?? '';
  };
  const state = fieldOf(own.at(-1)?.event, 'state');
  const field = largest(state);
  const path = field === 'replicated' ? [field, largest(fieldOf(state, field))] : [field];
  const partsIn = (moment: ServiceMoment) =>
    statesOf(moment).map((one) => path.reduce(fieldOf, one));
  const moment = own.findLast((one) => {
    const [was = 0, is = 0] = partsIn(one).map(sizeOf);
    return is > was && inputOf(one) !== 'restore';
  });
  const name = path.join('.');
  return suspectAt(
    moment,
    `last added to ${name}`,
    [['state', ...path], `made ${name}`],
    SIZE_TEST,
  );
}

/**
 * Explains a log that grew too long. Returns the `apply` after which the server had `limit` entries beyond its
 * snapshot, and had to take a new one.
 */
export function missedSnapshotOf(limit: number, own: ServiceMoments): SuspectCall | undefined {
  const due = (own.at(-1)?.log.snapshotIndex ?? 0) + limit;
  const moment = own.findLast(({ event }) => fieldOf(fieldOf(event, 'input'), 'index') === due);
  const found = suspectAt(moment, `applied entry ${due}, but took no snapshot of it`);
  return found && { ...found, values: [[/logEntries/, 'tested the limit']] };
}

/** The node's state before and after a step. */
function statesOf({ before, event }: ServiceMoment): [was: unknown, is: unknown] {
  return [before, fieldOf(event, 'state')];
}

function inputOf({ event }: ServiceMoment): string | undefined {
  return isNodeCall(event) ? event.input.type : undefined;
}

function entriesOf(value: unknown): [string, unknown][] {
  return isObject(value) ? Object.entries(value) : [];
}

/** The names of the fields of `is` that have another value in `was`. */
function differences(was: unknown, is: unknown): readonly string[] {
  return entriesOf(is).flatMap(([name, part]) => (sameJson(fieldOf(was, name), part) ? [] : name));
}

/**
 * Searches a value for an id. Returns the path to the first entry with that key, or to the first object with that
 * value. It does not search inside the top-level field `except`.
 */
function pathTo(id: string, value: unknown, except?: string): StepPath | undefined {
  for (const [name, part] of entriesOf(value)) {
    if (name === id) return [name];
    if (part === id) return [];
    const rest = name === except ? undefined : pathTo(id, part);
    if (rest) return [name, ...rest];
  }
  return undefined;
}

/**
 * Finds the requests for an operation inside any value: the innermost objects that hold it together with other data.
 */
function requestsIn(value: unknown, operation: Operation): readonly unknown[] {
  if (copiesIn(value, operation) === 0 || isBareCopy(value, operation)) return [];
  const inner = entriesOf(value).flatMap(([, part]) => requestsIn(part, operation));
  return inner.length > 0 ? inner : [value];
}
