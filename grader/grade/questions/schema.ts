/** Validates a sheet from a worker, in which the submission runs. Control characters become visible. */
import * as v from 'valibot';
import { shortened } from '../../base/text/shortened.ts';
import { plainly } from '../../base/text/visible.ts';
import { fieldsOf, listOf, type MessageSchema, messageOf, textUpTo } from '../message-schemas.ts';
import { QUESTION_LABS, type QuestionSheet, SHEET_MAX } from './sheet.ts';

/** Makes any text fit onto a sheet. */
export function fitted(sentence: string): string {
  return plainly(shortened(sentence, SHEET_MAX.text));
}

const text = v.pipe(textUpTo(SHEET_MAX.text), v.transform(plainly));
const whole = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const rowsOf = <Row extends v.GenericSchema>(row: Row) => listOf(row, SHEET_MAX.rows);

const line = fieldsOf({ number: whole, text, change: v.picklist(['kept', 'removed', 'added']) });

const log = fieldsOf({
  label: text,
  snapshot: v.nullable(fieldsOf({ index: whole, term: whole })),
  entries: listOf(fieldsOf({ index: whole, term: whole, command: text }), SHEET_MAX.entries),
});

const step = fieldsOf({ text, contrast: v.optional(fieldsOf({ changed: text, original: text })) });

const parts = listOf(
  v.union([
    messageOf('text', { text }),
    messageOf('point', { text }),
    messageOf('fields', { title: text, fields: rowsOf(text) }),
    messageOf('code', { place: text, lines: rowsOf(line) }),
    messageOf('logs', { logs: rowsOf(log) }),
    messageOf('story', { steps: rowsOf(step) }),
  ]),
  SHEET_MAX.parts,
);

export const codeQuestion = fieldsOf({
  kind: v.picklist(['next', 'why']),
  lab: v.picklist(QUESTION_LABS),
  topic: text,
  ask: parts,
  key: parts,
});

export const questionSheet: MessageSchema<QuestionSheet> = fieldsOf({
  questions: listOf(codeQuestion, SHEET_MAX.questions),
  shortfall: v.nullable(text),
});
