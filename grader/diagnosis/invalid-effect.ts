/**
 * Traces an invalid effect to the wrong index behind it. For example, a request with `prevLogIndex: -1` usually comes
 * from a `nextIndex` of 0, so the report should point at the line that set `nextIndex`.
 *
 * The simulator refuses such a step, and the trace does not have its result. The caller gets it by repeating the step.
 */
import type { AppendEntriesRequest, ServerState, Step } from '../../skeleton/contract/index.ts';
import { lastIndex, snapshotIndex } from '../trace/log.ts';
import { nameOf } from '../trace/server-name.ts';
import { describeEffect } from './rule-parts.ts';
import type { StepPath } from './step-code.ts';
import type { StepToExplain } from './suspect-step.ts';

/** The fields of the step's description that change; none if no cause is known. */
type EffectCause = Partial<StepToExplain>;

/**
 * If a step failed on a field of an effect, names that effect, and moves `path` and `remark` to the cause, if one is
 * known. Returns any other step unchanged.
 *
 * @param result - The result that the handler returned when the step was repeated.
 */
export function withInvalidEffectCause(step: StepToExplain, result: Step | null): StepToExplain {
  const invalidPath = step.hasFailed ? step.path : null;
  const [part, at = '', ...keys] = invalidPath ?? [];
  const effect = part === 'effects' && result?.effects[Number(at)];
  const field = keys.at(-1);
  // An effect without a valid type or message cannot be described.
  const isMalformed = field === undefined || field === 'type' || field === 'message';
  if (!result || !effect || isMalformed) return step;
  const named = { ...step, effect: describeEffect(effect) };
  if (effect.type === 'apply') return { ...named, ...explainMissingEntry(result) };
  const sent = effect.type === 'send' ? effect.message : null;
  return sent?.type === 'AppendEntriesRequest' && field.startsWith('prevLog')
    ? { ...named, ...explainPrevLog(sent, result.state, ['effects', at]) }
    : named;
}

/**
 * Explains an invalid `prevLogIndex` or `prevLogTerm` by the sender's role or its `nextIndex`.
 *
 * @param path - The path of the effect that sends the request.
 */
function explainPrevLog(
  sent: AppendEntriesRequest,
  state: ServerState,
  path: StepPath,
): EffectCause {
  const [from, to, next] = [nameOf(sent.from), nameOf(sent.to), state.nextIndex[sent.to]];
  if (state.role !== 'leader')
    return { path, remark: `${from} tried to send that request as a ${state.role}` };
  if (next === undefined) {
    if (sent.prevLogIndex >= 0) return {};
    const remark = `${from} was leader, but had no nextIndex[${to}]`;
    return { path: null, remark, beside: 'role', hasNoDecision: true };
  }
  if (next < 1 || next > lastIndex(state) + 1) {
    const remark = `${from} had nextIndex[${to}] at ${next}, which is not between 1 and ${lastIndex(state) + 1}`;
    return { path: ['state', 'nextIndex'], remark };
  }
  const remark = `${from} had to send ${to} its snapshot, because nextIndex ${next} lies in it`;
  return next <= snapshotIndex(state) ? { path, remark } : {};
}

/** Explains an `apply` without an entry: the step has acknowledged or committed an index beyond the end of its log. */
function explainMissingEntry({ state, effects }: Step): EffectCause {
  const last = lastIndex(state);
  const ends = `but its log ends at index ${last}`;
  for (const [at, one] of effects.entries()) {
    const reply = one.type === 'send' ? one.message : null;
    if (reply?.type !== 'AppendEntriesResponse' || !reply.success || reply.matchIndex <= last)
      continue;
    const remark = `the server acknowledged index ${reply.matchIndex}, ${ends}`;
    return {
      path: ['effects', `${at}`, 'message', 'matchIndex'],
      effect: describeEffect(one),
      remark,
    };
  }
  const remark = `the server committed index ${state.commitIndex}, ${ends}`;
  return state.commitIndex > last ? { path: ['state', 'commitIndex'], remark } : {};
}
