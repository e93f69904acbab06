/** The schema of `submission.json`. `record.ts` and `uploads/uploads.ts` say what its fields mean. */
import * as v from 'valibot';
import { GAPS, OUTCOMES } from './commits/history.ts';
import { COUNT, MATCH, PERSON } from './stored-shapes.ts';

const optional = v.exactOptional;
const text = v.string();
const time = v.nullable(text);
const mark = optional(v.literal(true));

const UPLOAD_TIME = { submitted: time, isLate: v.nullable(v.boolean()) };

const LISTED = v.object({
  person: PERSON,
  source: text,
  submitted: time,
  unseen: time,
  unseenSource: optional(text),
  dues: v.array(text),
  isDraft: v.boolean(),
  isReopened: mark,
});

const CONTEST = v.object({
  kind: v.picklist(['conflict', 'group', 'partner', 'ignored']),
  upload: text,
});

const commitTime = v.pipe(text, v.isoTimestamp());

const COMMITS = v.array(
  v.object({
    id: text,
    time: commitTime,
    lackedAt: optional(commitTime),
    ancestorTime: optional(commitTime),
    code: optional(text),
    outcome: optional(v.picklist(OUTCOMES)),
    original: optional(text),
  }),
);

const HISTORY = v.object({
  branch: COMMITS,
  removed: v.array(COMMITS),
  gap: optional(v.picklist(GAPS)),
  hasOtherCheckout: mark,
});

export const RECORD_SHAPE = v.object({
  version: COUNT,
  hash: text,
  people: v.array(PERSON),
  unreadable: v.nullable(text),
  fromReference: v.number(),
  hasUnusedFiles: v.boolean(),
  hasSkippedUpload: mark,
  exported: optional(v.array(PERSON)),
  match: optional(MATCH),
  contest: optional(CONTEST),
  hasUnknownMembers: mark,
  attempt: optional(COUNT),
  attempts: optional(COUNT),
  commit: optional(text),
  history: optional(HISTORY),
  canvasFile: optional(text),
  hasLostAttempts: mark,
  coversAllFiles: mark,
  ...UPLOAD_TIME,
  listed: v.array(LISTED),
  earlier: v.array(v.object(UPLOAD_TIME)),
  previous: optional(v.object({ ...UPLOAD_TIME, after: optional(text) })),
  later: v.array(time),
  canvasNumbers: optional(v.array(v.number())),
  superseded: optional(v.array(text)),
  isRepaired: mark,
});
