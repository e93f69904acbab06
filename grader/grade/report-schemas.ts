/** The schemas of the parts of a failure report. They check a worker's description, and a stored report. */

import * as v from 'valibot';
import { sum } from '../base/sum.ts';
import { TEXT_MAX } from '../base/text/shortened.ts';
import { countLines, type RunBlock } from '../run/report/blocks.ts';
import { LISTING_MAX } from '../run/report/listing.ts';
import { QUOTED_MAX } from '../run/report/quoted-lines.ts';
import {
  fieldsOf,
  lenient,
  listOf,
  type MessageSchema,
  messageOf,
  recordOf,
  textUpTo,
} from './message-schemas.ts';
import { LINES_MAX, TABLE_MAX } from './report-limits.ts';

export const count = v.pipe(v.number(), v.minValue(0));
export const text = textUpTo(TEXT_MAX);
export const lines = listOf(text, LINES_MAX);
export const counts = recordOf(text, count, LINES_MAX);

/** The errors of code that cannot be loaded. */
export const problems = listOf(
  fieldsOf({
    file: v.exactOptional(text),
    line: v.exactOptional(v.pipe(count, v.integer())),
    message: text,
  }),
  100,
);

const block: MessageSchema<RunBlock> = v.union([
  messageOf('step', {
    n: count,
    label: text,
    text,
    details: lines,
    remarks: lines,
    isFaulty: v.exactOptional(v.literal(true)),
  }),
  messageOf('sentence', { text }),
  messageOf('facts', { text }),
  messageOf('remark', { text }),
  messageOf('table', {
    rows: listOf(listOf(textUpTo(TABLE_MAX.cell), TABLE_MAX.columns), LINES_MAX),
  }),
  messageOf('text', { lines }),
]);

export const blocks = v.pipe(
  listOf(block, LINES_MAX),
  v.check((all) => sum(all.map(countLines)) <= LINES_MAX),
);

const quotedLines = listOf(fieldsOf({ line: count, code: text, values: text }), QUOTED_MAX);
const quote = v.exactOptional(quotedLines);

/** No lab has this many harmless rules. */
const VIOLATIONS_MAX = 50;
const violation = fieldsOf({ rule: text, text, code: lines, quote: quotedLines, steps: blocks });

const focus = fieldsOf({
  n: count,
  cause: text,
  place: text,
  where: v.exactOptional(text),
  quote,
  crash: quote,
});

const ran = recordOf(v.string(), text, LINES_MAX);
const code = fieldsOf({ name: text, file: text, line: count, code: lines, named: counts });
const runs = listOf(fieldsOf({ at: count, ran, skipped: counts }), LISTING_MAX.functions);
/** A report works without the listing of the code that ran, so an invalid one is only dropped. */
export const listing = lenient(
  fieldsOf({ functions: listOf(code, LISTING_MAX.functions), events: recordOf(v.string(), runs) }),
);

/** The fields of `reportedParts`. */
export const REPORTED_PARTS = {
  steps: blocks,
  keySteps: blocks,
  code: lines,
  focus: v.optional(focus),
  listing,
  earlier: v.optional(listOf(violation, VIOLATIONS_MAX)),
};
