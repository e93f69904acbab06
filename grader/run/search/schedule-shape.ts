/**
 * The shape of a schedule's file. `schedule.ts` and `timed-schedule.ts` say what its fields mean. A page checks links
 * with it too, so it is no JSON schema: Ajv needs `eval`, which the pages forbid.
 */
import * as v from 'valibot';
import type { Json, Message } from '../../../skeleton/contract/index.ts';
import { isRecord } from '../../base/objects.ts';

/** The newest version of the format. */
export const SCHEDULE_VERSION = 6;

const optional = v.exactOptional;
const integer = v.pipe(v.number(), v.safeInteger('must be an integer'));
const atLeast = (least: number) => v.pipe(integer, v.minValue(least, `must be at least ${least}`));
const server = v.pipe(v.string(), v.nonEmpty('must not be empty'));
const servers = v.pipe(
  v.array(server),
  v.check((list) => new Set(list).size === list.length, 'must not name a server twice'),
);

const origin = v.strictObject({
  sentIn: atLeast(0),
  type: v.picklist([
    'RequestVoteRequest',
    'RequestVoteResponse',
    'AppendEntriesRequest',
    'AppendEntriesResponse',
    'InstallSnapshotRequest',
    'InstallSnapshotResponse',
    'Custom',
  ]),
  from: server,
  to: server,
  nth: optional(atLeast(1)),
});

const outcome = v.strictObject({
  role: optional(v.picklist(['follower', 'candidate', 'leader', 'down'])),
  currentTerm: optional(v.number()),
  votedFor: optional(v.nullable(v.string())),
  lastLogIndex: optional(v.number()),
  lastLogTerm: optional(v.number()),
  commitIndex: optional(v.number()),
  lastApplied: optional(v.number()),
  sends: optional(atLeast(1)),
  isSkipped: optional(v.literal(true)),
  hasFailed: optional(v.literal(true)),
});

/** The kind of a step, and its own fields between those that all steps have. */
function stepOf<const Does extends string, Fields extends v.ObjectEntries>(
  does: readonly Does[],
  fields: Fields,
) {
  const timed = { at: optional(atLeast(0)), outcome: optional(outcome) };
  return v.strictObject({ id: atLeast(1), does: v.picklist(does), ...fields, ...timed });
}

const crashAfter = optional(atLeast(0));
const step = v.variant('does', [
  stepOf(['electionTimeout', 'heartbeatTimeout', 'crash', 'restart', 'partition'], {
    server,
    crashAfter,
  }),
  stepOf(['clientRequest'], { server, command: v.custom<Json>(() => true), crashAfter }),
  stepOf(['takeSnapshot'], { server, behind: integer, crashAfter }),
  stepOf(['changeServers'], { server, servers, crashAfter }),
  stepOf(['deliver', 'lose'], { message: origin, crashAfter }),
  // `checkMessage` checks its fields, as it does for the messages of a server.
  stepOf(['say'], {
    message: v.custom<Message>(isRecord, 'must be a message'),
    after: optional(integer),
  }),
]);

const healing = v.strictObject({
  servers,
  until: v.picklist(['elected', 'caught-up', 'applied']),
  despite: optional(v.array(v.picklist(['load', 'slow-clock', 'old-requests']))),
  links: optional(
    v.array(
      v.pipe(
        v.strictTuple([server, server], 'must be a sender and a receiver'),
        v.check(([from, to]) => from !== to, 'must not name a server twice'),
      ),
    ),
  ),
});

const shown = v.strictObject({
  now: atLeast(0),
  held: optional(v.array(origin)),
  past: optional(v.strictObject({ step: atLeast(0), event: atLeast(1) })),
});

const newest = `is newer than this kit, which reads versions 1 to ${SCHEDULE_VERSION}. Update the kit`;

export const SCHEDULE_SHAPE = v.strictObject({
  version: optional(v.pipe(atLeast(1), v.maxValue(SCHEDULE_VERSION, newest))),
  scenario: optional(v.string(), 'schedule'),
  seed: optional(integer, 1),
  attempt: optional(atLeast(1), 1),
  servers,
  puppets: optional(servers, []),
  initial: optional(servers),
  extended: optional(v.boolean()),
  slowDisks: optional(v.boolean()),
  healing: optional(healing),
  shown: optional(shown),
  steps: v.array(step),
});
