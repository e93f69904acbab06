/** Finds the index behind an invalid effect. The trace lacks such a step, so this needs the result of its repetition. */
import type { AppendEntriesRequest, ServerState, Step } from '../../skeleton/contract/index.ts';
import { lastIndex, snapshotIndex } from '../trace/log.ts';
import { nameOf } from '../trace/server-name.ts';
import type { StepPath } from './origin.ts';
import { describeEffect } from './rule-parts.ts';
import type { StepToExplain } from './suspect-step.ts';

type EffectCause = Partial<StepToExplain>;

export function withCause(step: StepToExplain, result: Step | null): StepToExplain {
  const [part, at = '', ...keys] = (step.hasFailed && step.path) || [];
  const effect = part === 'effects' && result?.effects[Number(at)];
  const field = keys.at(-1) ?? 'type';
  if (!result || !effect || field === 'type' || field === 'message') return step;
  const named = { ...step, effect: describeEffect(effect) };
  if (effect.type === 'apply') return { ...named, ...beyondLog(result) };
  const sent = effect.type === 'send' ? effect.message : null;
  return sent?.type === 'AppendEntriesRequest' && field.startsWith('prevLog')
    ? { ...named, ...wrongStart(sent, result.state, ['effects', at]) }
    : named;
}

function wrongStart(sent: AppendEntriesRequest, state: ServerState, path: StepPath): EffectCause {
  const [from, to, next] = [nameOf(sent.from), nameOf(sent.to), state.nextIndex[sent.to]];
  if (state.role !== 'leader')
    return { path, remark: `${from} sent that request as a ${state.role}` };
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

/** A missing entry is only the symptom of a step that goes beyond its log. */
function beyondLog({ state, effects }: Step): EffectCause {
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
