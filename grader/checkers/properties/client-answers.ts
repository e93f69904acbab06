/**
 * The answers to proposals.
 *
 * Paper §5.3, §8. A client gets the answer "accepted at index 5 in term 3" and waits for index 5. If another entry is
 * applied there, the command is lost, and the client proposes it again. With a wrong index in the answer, the command
 * runs twice or never.
 */

import type { Accepted } from '../../../skeleton/contract/index.ts';
import type { Input, StepEvent } from '../../trace/event.ts';
import { sameJson } from '../../trace/json.ts';
import { entryAt, lastIndex } from '../../trace/log.ts';
import { nameOf } from '../../trace/server-name.ts';
import { sameServers, showEntry } from '../entry.ts';
import { needs } from '../event-mask.ts';
import { HARMLESS } from '../harmless.ts';
import { harmless, type Property } from '../property.ts';
import { firstChange } from '../servers.ts';

/** The two inputs that need an answer. */
type ProposalInput = Extract<Input, { type: 'clientRequest' | 'changeServers' }>;

/** A leader may reject a proposal, but then it must not append it. */
export const clientAnswers: Property = {
  id: 'client-answers',
  sentence:
    'A server answers every proposal exactly once. Only a leader accepts one, with the index and term of the new entry.',
  paper: '§5.3, §8',
  caps: true,
  reason:
    'The client watches the wrong entry, or retries a command that is in the log. So its command runs never or twice.',
  harmless: {
    id: 'answers-every-proposal',
    sentence: 'A server answers every proposal exactly once.',
    paper: '§5.3, §8',
    ...HARMLESS.stalls,
  },
  needs: needs.proposal,
  unspecified: 'has no answers to clients',
  watch: () => (event) => {
    if (event.kind !== 'step') return null;
    const { input, effects, server } = event;
    if (input.type !== 'clientRequest' && input.type !== 'changeServers') return null;
    let answers = 0;
    let wrong: string | null = null;
    for (const effect of effects) {
      if (effect.type !== 'accepted' && effect.type !== 'rejected') continue;
      answers += 1;
      if (effect.type === 'accepted') wrong ??= wrongAccept(event, input, effect);
      else wrong ??= wrongReject(event, input);
    }
    if (wrong !== null) return wrong;
    const crashedBeforeAnswer = answers === 0 && event.crashed;
    if (answers === 1 || crashedBeforeAnswer) return null;
    const count = answers === 0 ? 'no answer' : `${answers} answers`;
    return harmless(
      `${nameOf(server)} gave ${count} to a ${input.type} in term ${event.state.currentTerm}`,
    );
  },
};

function wrongAccept(event: StepEvent, input: ProposalInput, accepted: Accepted): string | null {
  const { server, state } = event;
  const { index, term } = accepted;
  const wrong = (why: string) =>
    `${nameOf(server)} accepted a ${input.type} at index ${index} in term ${term}, but ${why}`;
  if (state.role !== 'leader') return wrong(`it is a ${state.role} in term ${state.currentTerm}`);
  if (term !== state.currentTerm) return wrong(`its term is ${state.currentTerm}`);
  if (index !== proposalIndex(event)) return wrong(`its log ends at index ${lastIndex(state)}`);
  if (holdsProposal(event, input)) return null;
  return wrong(`its log has ${showEntry(entryAt(state, index))} there`);
}

function wrongReject(event: StepEvent, input: ProposalInput): string | null {
  const { server, state, changedFrom } = event;
  if (changedFrom === null || !holdsProposal(event, input)) return null;
  return (
    `${nameOf(server)} rejected a ${input.type} in term ${state.currentTerm}, but appended it to its log at index ` +
    `${proposalIndex(event)}`
  );
}

/** The last index, except for no-ops that the step has appended after another entry. */
function proposalIndex(event: StepEvent): number {
  let index = lastIndex(event.state);
  while (index > firstChange(event) && entryAt(event.state, index)?.payload.kind === 'noop')
    index -= 1;
  return index;
}

function holdsProposal(event: StepEvent, input: ProposalInput): boolean {
  const { state } = event;
  const entry = entryAt(state, proposalIndex(event));
  if (entry === undefined || entry.term !== state.currentTerm) return false;
  const { payload } = entry;
  if (input.type === 'clientRequest') {
    return payload.kind === 'command' && sameJson(payload.command, input.command);
  }
  return payload.kind === 'config' && sameServers(payload.servers, input.servers);
}
