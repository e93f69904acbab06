/** Finds the earlier steps behind a failure of lab 3. States and packets have any shape, so it looks for known values. */
import type { Operation } from '../../../skeleton/contract/service.ts';
import { isNodeCall, type NodeCallEvent } from '../../service/replay.ts';
import { type ClientCall, callText } from '../../service/report/call-words.ts';
import { copiesIn, isBareCopy } from '../../service/report/executions.ts';
import { dataText, stateChanges } from '../../service/report/json-words.ts';
import { packetOf, type ServiceMoment } from '../../service/report/moments.ts';
import { sameJson } from '../../trace/json.ts';
import { nameOf } from '../../trace/server-name.ts';
import { fieldOf, type StepPath } from '../origin.ts';
import type { StepToExplain } from '../suspect-step.ts';
import { type FollowedValue, setting } from './service-values.ts';

export interface SuspectCall
  extends Pick<StepToExplain, 'path' | 'effect' | 'remark' | 'hasNoDecision'> {
  readonly event: NodeCallEvent;
  /** Their lines come first. With `hasNoDecision`, they replace those of the path. */
  readonly values?: readonly FollowedValue[];
  /** Other steps that can have the mistake. The report gives each a sentence. */
  readonly related?: readonly SuspectCall[];
}

export type ServiceMoments = readonly ServiceMoment[];

export const REPLICATED: StepPath = ['state', 'replicated'];
const ROOM: FollowedValue = [/sizeOf|limits\.sessions/, 'tested the size'];

/** @param deed - Completes "In #7, s1 …". */
export function suspectAt(
  moment: ServiceMoment | undefined,
  deed: string,
  ...values: readonly FollowedValue[]
): SuspectCall | undefined {
  if (moment === undefined || !isNodeCall(moment.event)) return undefined;
  const { event } = moment;
  const path = values.map(([value]) => value).find(Array.isArray) ?? null;
  const remark = `${nameOf(event.node)} ${deed}`;
  return { event, path, values, remark, hasNoDecision: values.length > 0 };
}

/** The sentence about a related step. The events that matter include each step that a sentence names. */
export function relatedLine(
  { event, remark, effect }: SuspectCall,
  faulty: number,
  places: readonly string[] = [],
): string {
  const deed = remark ?? `${nameOf(event.node)} made ${effect}`;
  const see = places.length === 0 ? '' : ` See ${places.join(' and ')}.`;
  return `${event.n < faulty ? 'Earlier' : 'Later'}, in #${event.n}, ${deed}.${see}`;
}

/** The step in which a client changed a field that tells two copies of its request apart. */
export function renumberingOf(
  call: ClientCall,
  copies: ServiceMoments,
  all: ServiceMoments,
): SuspectCall | undefined {
  const requests = copies.flatMap(({ event }) => requestsIn(fieldOf(event, 'input'), call.input));
  const own = all.filter(
    ({ node, event: { n } }) =>
      node === call.client && n > call.calledAt && n < (call.answer?.at ?? Infinity),
  );
  const [one, other] = [requests[0], requests.at(-1)];
  for (const moment of own) {
    const [was, is] = statesOf(moment);
    const isSentAs = (field: string, name: string): boolean =>
      (field === name || fieldOf(was, name) === undefined) &&
      [one, other].every((request) =>
        own.flatMap(statesOf).some((state) => fieldOf(state, field) === fieldOf(request, name)),
      );
    const field = differences(was, is).find((field) =>
      differences(one, other).some(
        (name) =>
          [one, other].some((request) => fieldOf(request, name) === fieldOf(was, field)) &&
          isSentAs(field, name),
      ),
    );
    if (field === undefined) continue;
    const change = [was, is].map((state) => dataText(fieldOf(state, field))).join(' to ');
    const deed = `changed ${field} from ${change} during ${callText(call)}, which ran twice`;
    return suspectAt(moment, deed, setting(field));
  }
  return undefined;
}

/** The step in which a client sent a call with the same numbers as an earlier call. */
export function reuseOf(
  call: ClientCall,
  calls: readonly ClientCall[],
  all: ServiceMoments,
): SuspectCall | undefined {
  const own = all.filter(({ node }) => node === call.client);
  const earlier = calls.findLast(
    (one) => one.client === call.client && one.calledAt < call.calledAt && one.input.type !== 'get',
  );
  // A read needs no number if it does not get the saved output.
  if (
    earlier === undefined ||
    (call.input.type === 'get' && call.answer?.output !== earlier.answer?.output)
  )
    return undefined;
  const [was, is = []] = [earlier, call].map(({ calledAt, input }) => {
    const effects = own
      .filter(({ event }) => event.n >= calledAt)
      .map(({ event }) => fieldOf(event, 'effects'));
    return partsOf(requestsIn(effects, input)[0]).filter(
      ([name, part]) => !(name in input || isBareCopy(part, input)),
    );
  });
  const numbers = is.flatMap(([name, part]) => (typeof part === 'number' ? name : []));
  if (numbers.length === 0 || !sameJson(was, is)) return undefined;
  const deed = `began a call with the same ${numbers.join(' and ')} as in #${earlier.calledAt}`;
  const moment = own.find(({ event }) => event.n === call.calledAt);
  const found = suspectAt(moment, deed);
  // The new number belongs where the client stores the operation.
  const [field] =
    partsOf(fieldOf(moment?.event, 'state')).find(([, part]) => copiesIn(part, call.input) > 0) ??
    [];
  return found && field ? { ...found, path: ['state', field] } : found;
}

/** The last `apply` that changed the session of a client. An eviction is related to the change before it. */
export function sessionChangeOf(client: string, past: ServiceMoments): SuspectCall | undefined {
  // A key or a value in the store can equal the id.
  const pathIn = (state: unknown) => pathTo(client, fieldOf(state, 'replicated'), 'store');
  const at = past.findLastIndex((moment) => {
    if (inputOf(moment) !== 'apply') return false;
    const [was, is] = statesOf(moment).map((state) =>
      pathIn(state)?.reduce(fieldOf, fieldOf(state, 'replicated')),
    );
    return !sameJson(was, is);
  });
  const [moment, name] = [past[at], nameOf(client)];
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
    ROOM,
    setting('replicated'),
  );
  return (
    eviction && { ...eviction, related: [sessionChangeOf(client, past.slice(0, at)) ?? []].flat() }
  );
}

/** The last step in which a server moved a call into a field beside `replicated`, or else the first that changed it there. */
export function notingOf(call: ClientCall, own: ServiceMoments): SuspectCall | undefined {
  const pathsIn = (moment: ServiceMoment) =>
    statesOf(moment).map((state) => pathTo(call.client, state, 'replicated') ?? []);
  const holding = own.filter(
    (one) => one.event.n > call.calledAt && pathsIn(one)[1]?.length && !sameJson(...statesOf(one)),
  );
  const moment =
    holding.findLast((one) => new Set(pathsIn(one).map(([field]) => field)).size > 1) ??
    holding.find(({ event }) => packetOf(event)?.from === call.client);
  if (moment === undefined) return undefined;
  const [field = '', ...rest] = pathsIn(moment)[1] ?? [];
  const deed = `noted the call in ${field}, at commit index ${moment.log.commitIndex}`;
  return suspectAt(moment, deed, [['state', field, ...rest], 'noted it'], setting(field));
}

/** The last step that set a field to the current term while it applied an entry of an older one. */
export function earlyTermOf(own: ServiceMoments): SuspectCall | undefined {
  for (const moment of own.toReversed()) {
    const { event } = moment;
    if (event.kind !== 'service' || event.input.type !== 'apply') continue;
    const [{ term }, { currentTerm }] = [event.input.entry, event.raft];
    const field = differences(...statesOf(moment)).find(
      (name) => /term/i.test(name) && fieldOf(event.state, name) === currentTerm,
    );
    if (field === undefined) continue;
    const deed = `applied an entry of term ${term}, and set ${field} to ${currentTerm}`;
    return term < currentTerm ? suspectAt(moment, deed, setting(field)) : undefined;
  }
  return undefined;
}

/** The last change of a server's status, if it kept a call in a field that has had it ever since. */
export function leftoverOf(
  calls: readonly ClientCall[],
  own: ServiceMoments,
): SuspectCall | undefined {
  const at = own.findLastIndex((one) => inputOf(one) === 'statusChanged');
  const states = own.slice(at).map((one) => statesOf(one)[1]);
  const kept = partsOf(states[0]).find(
    ([field]) =>
      field !== 'replicated' &&
      calls.some(({ client }) => states.every((state) => pathTo(client, fieldOf(state, field)))),
  );
  return kept && suspectAt(own[at], `kept ${kept[0]} when its status changed`);
}

/** The last packet that changed the state of a client. */
export function lastReplyOf(own: ServiceMoments): SuspectCall | undefined {
  const moment = own.findLast((one) => inputOf(one) === 'receive' && !sameJson(...statesOf(one)));
  if (moment === undefined) return undefined;
  const states = statesOf(moment);
  const deed = `got a reply, and changed ${stateChanges(...states)
    .slice(0, 2)
    .join('; ')}`;
  return suspectAt(
    moment,
    deed,
    ...differences(...states)
      .slice(0, 1)
      .map(setting),
  );
}

/** The last step that added to the largest field of a node's state. */
export function growthOf(own: ServiceMoments): SuspectCall | undefined {
  // A counter that gains a digit is no leak.
  const sizeOf = (value: unknown): number => JSON.stringify(value ?? 0).replace(/\d+/g, '0').length;
  const largest = (value: unknown): string =>
    partsOf(value).sort(([, one], [, other]) => sizeOf(other) - sizeOf(one))[0]?.[0] ?? '';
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
  return suspectAt(moment, `last added to ${name}`, [['state', ...path], `made ${name}`], ROOM);
}

/** The `apply` with which a server had `limit` entries after its snapshot. */
export function missedSnapshotOf(limit: number, own: ServiceMoments): SuspectCall | undefined {
  const due = (own.at(-1)?.log.snapshotIndex ?? 0) + limit;
  const moment = own.findLast(({ event }) => fieldOf(fieldOf(event, 'input'), 'index') === due);
  const found = suspectAt(moment, `applied entry ${due}, but took no snapshot of it`);
  return found && { ...found, values: [[/logEntries/, 'tested the limit']] };
}

function statesOf({ before, event }: ServiceMoment): [was: unknown, is: unknown] {
  return [before, fieldOf(event, 'state')];
}

function inputOf({ event }: ServiceMoment): string | undefined {
  return isNodeCall(event) ? event.input.type : undefined;
}

function partsOf(value: unknown): [string, unknown][] {
  return typeof value === 'object' && value !== null ? Object.entries(value) : [];
}

/** The fields of `is` that `was` has with another value. */
function differences(was: unknown, is: unknown): readonly string[] {
  return partsOf(is).flatMap(([name, part]) => (sameJson(fieldOf(was, name), part) ? [] : name));
}

/** The path to the first part that has an id as its key, or as one of its values. */
function pathTo(id: string, value: unknown, except?: string): StepPath | undefined {
  for (const [name, part] of partsOf(value)) {
    if (name === id) return [name];
    if (part === id) return [];
    const rest = name === except ? undefined : pathTo(id, part);
    if (rest) return [name, ...rest];
  }
  return undefined;
}

/** The innermost objects that have an operation and more. */
function requestsIn(value: unknown, operation: Operation): readonly unknown[] {
  if (copiesIn(value, operation) === 0 || isBareCopy(value, operation)) return [];
  const inner = partsOf(value).flatMap(([, part]) => requestsIn(part, operation));
  return inner.length > 0 ? inner : [value];
}
