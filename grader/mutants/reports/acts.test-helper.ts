/** Checks that a report says "applied", "deleted", "appended", "sent" or "persisted" only of a step that did so. */
import { isDeepStrictEqual } from 'node:util';
import type { LogEntry } from '../../../skeleton/contract/index.ts';
import type { StepEvent, TraceEvent } from '../../trace/event.ts';
import { entryAt, lastIndex, snapshotIndex } from '../../trace/log.ts';
import { nameOf } from '../../trace/server-name.ts';

/** Tells whether a step did what a verb says. `object` is the rest of the verb's clause. */
type ActCheck = (step: StepEvent, object: string) => boolean;

const CHECKS: Readonly<Record<string, ActCheck>> = {
  applied: ({ effects }, object) =>
    effects.some((one) => one.type === 'apply' && one.index === (indexIn(object) ?? one.index)),
  deleted({ before, state }, object) {
    const index = indexIn(object);
    if (before === null || index === undefined || index <= snapshotIndex(state)) return false;
    const entry = entryAt(before, index);
    return countOf(entry, state.log) < countOf(entry, before.log);
  },
  appended({ before, state }, object) {
    const entry = entryAt(state, indexIn(object) ?? lastIndex(state));
    return countOf(entry, state.log) > countOf(entry, before?.log ?? []);
  },
  sent({ effects }, object) {
    const [receiver] = /^s\d+\b/.exec(object) ?? [];
    const [type] = /(?<=^\S+ an? )\w+(?:Request|Response)\b/.exec(object) ?? [];
    return effects.some(
      (one) =>
        one.type === 'send' &&
        (receiver === undefined || nameOf(one.message.to) === receiver) &&
        (type === undefined ||
          [one.message.type, 'Custom'].includes(type) ||
          'name' in one.message),
    );
  },
  persisted: ({ effects }) => effects.some(({ type }) => type === 'persist'),
};

/** The sentence of an event has these verbs in the present tense. */
const PAST_TENSE: Readonly<Record<string, string>> = { deletes: 'deleted', appends: 'appended' };

/** A verb and the rest of its clause. `has applied` is about a state, and `sent no reply` claims no act. */
const ACT =
  /(?<!\b(?:has|had|have|already|not|never|is|are|was|be|the|an|and|it) )\b(applied|deleted|appended|sent|persisted) (?!no\b|nothing\b|it no\b|s\d+ no\b)(?=(.*?)(?:, but |$))|\b(deletes|appends) (?=([^,]*))/g;

/** A server that begins a clause, and is not part of a list such as `s1, s2 and s3`. */
const SUBJECT = /(?<=^|[.,:] |but )s\d+\b(?!(?:,| and) s\d)/g;

/**
 * Returns the sentences that name an act which no fitting step has done. The subject of a verb is the last server that
 * begins a clause before it. The first verb is about the event `#n` with which a sentence begins, if it has one.
 */
export function falseActsIn(
  sentences: readonly string[],
  events: readonly TraceEvent[],
): readonly string[] {
  const steps = events.filter((event) => event.kind === 'step');
  return sentences.filter((sentence) => {
    const [, n] = /^(?:[^#]*\b[Ii]n )?#(\d+)[,:] /.exec(sentence) ?? [];
    const named = steps.find((step) => step.n === Number(n));
    return [...sentence.matchAll(ACT)].some((match) => {
      const [verb = '', object = ''] = match.slice(1).filter((part) => part !== undefined);
      const subjects = sentence.slice(0, match.index).match(SUBJECT);
      const subject = subjects?.at(-1);
      if (subject === undefined) return false;
      const own = steps.filter(({ server }) => nameOf(server) === subject);
      const meant = named && own.includes(named) && subjects?.length === 1 ? [named] : own;
      return !meant.some((step) => CHECKS[PAST_TENSE[verb] ?? verb]?.(step, object));
    });
  });
}

/** The first index in a clause. `after index 3` means index 4. */
function indexIn(clause: string): number | undefined {
  const [, word, index] = /\b(at index|from index|after index|^entry) (\d+)/.exec(clause) ?? [];
  return index === undefined ? undefined : Number(index) + Number(word === 'after index');
}

function countOf(entry: LogEntry | undefined, log: readonly LogEntry[]): number {
  return log.filter((one) => isDeepStrictEqual(one, entry)).length;
}
