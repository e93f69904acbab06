/** Finds the index behind an invalid effect. The trace lacks such a step, so this needs the result of its repetition. */
import type { Step } from '../../../skeleton/contract/index.ts';
import { lastIndex, snapshotIndex } from '../../trace/log.ts';
import { nameOf } from '../../trace/server-name.ts';
import { describeEffect } from './rule-parts.ts';
import type { StepToExplain } from './suspect-step.ts';

export function withCause(step: StepToExplain, result: Step | null): StepToExplain {
  const [part, at = '', ...keys] = (step.hasFailed && step.path) || [];
  const effect = part === 'effects' && result?.effects[Number(at)];
  if (!result || !effect || [undefined, 'type', 'message'].includes(keys.at(-1))) return step;
  const { state, effects } = result;
  const named = { ...step, effect: describeEffect(effect) };
  const ends = `its log ends at index ${lastIndex(state)}`;
  const sent = effect.type === 'send' ? effect.message : null;
  if (sent?.type === 'AppendEntriesRequest' && keys.at(-1)?.startsWith('prevLog')) {
    const [from, to] = [nameOf(sent.from), nameOf(sent.to)];
    const whole = { ...named, path: ['effects', at] };
    if (state.role !== 'leader')
      return { ...whole, remark: `${from} sent that request as a ${state.role}` };
    if (state.nextIndex[sent.to] === undefined)
      return {
        ...step,
        path: null,
        remark: `${from} was leader, but had no nextIndex[${to}]`,
        beside: 'role',
        hasNoDecision: true,
      };
    if (sent.prevLogIndex >= 0 && sent.prevLogIndex < snapshotIndex(state))
      return {
        ...whole,
        remark: `${from} used prevLogIndex ${sent.prevLogIndex}, which lies in its snapshot up to index ${snapshotIndex(state)}. ${to} needs that snapshot`,
      };
  }
  if (effect.type !== 'apply') return named;
  for (const [at, one] of effects.entries()) {
    const reply = one.type === 'send' ? one.message : null;
    if (
      reply?.type === 'AppendEntriesResponse' &&
      reply.success &&
      reply.matchIndex > lastIndex(state)
    ) {
      const remark = `the server acknowledged index ${reply.matchIndex}, but ${ends}`;
      return {
        ...step,
        path: ['effects', `${at}`, 'message', 'matchIndex'],
        effect: describeEffect(one),
        remark,
      };
    }
  }
  if (state.commitIndex <= lastIndex(state)) return named;
  const remark = `the server committed index ${state.commitIndex}, but ${ends}`;
  return { ...step, path: ['state', 'commitIndex'], remark };
}
