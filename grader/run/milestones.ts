/**
 * Notes the milestones that a run reaches, such as "a server became leader". A run that misses a milestone of its
 * scenario has not passed, because it has tested nothing. For example, a cluster without a leader breaks no rule.
 */
import type { StepEvent, TraceEvent } from '../trace/event.ts';
import { lastIndex, snapshotIndex } from '../trace/log.ts';
import type { Milestone } from './scenario.ts';

export class Milestones {
  readonly reached = new Set<Milestone>();
  /** The number of times that a server has become leader. */
  elections = 0;
  /** The terms that have had a leader. */
  readonly #terms = new Set<number>();

  observe(event: TraceEvent): void {
    if (event.kind === 'step') this.#observeStep(event);
    else if (event.kind === 'crash') this.reached.add('crashed');
    else if (event.kind === 'lost') this.reached.add('lost');
  }

  #observeStep(event: StepEvent): void {
    const { before, state } = event;
    // A server has no earlier state when it starts.
    if (before === null) {
      if (event.n > 1 && this.reached.has('crashed')) this.reached.add('restarted');
      return;
    }
    if (state.role === 'leader' && before.role !== 'leader') {
      this.elections++;
      this.reached.add('elected');
      this.#terms.add(state.currentTerm);
      if (this.#terms.size > 1) this.reached.add('reelected');
    }
    if (state.role === 'leader' && state.commitIndex > before.commitIndex)
      this.reached.add('committed');
    const changesOldEntry = event.changedFrom !== null && event.changedFrom <= lastIndex(before);
    if (changesOldEntry && state.role !== 'leader') this.reached.add('truncated');
    if (snapshotIndex(state) !== snapshotIndex(before) && !receivesSnapshot(event))
      this.reached.add('snapshotted');
    this.#observeEffects(event);
  }

  #observeEffects(event: StepEvent): void {
    for (const effect of event.effects) {
      if (effect.type === 'apply' && effect.entry.payload.kind === 'command')
        this.reached.add('applied');
      if (effect.type === 'restore') this.reached.add('installed');
      if (effect.type !== 'send') continue;
      const { message } = effect;
      if (message.type === 'RequestVoteResponse' && !message.voteGranted)
        this.reached.add('refused');
      if (message.type === 'AppendEntriesResponse' && !message.success) this.reached.add('refused');
    }
  }
}

function receivesSnapshot({ input }: StepEvent): boolean {
  return input.type === 'deliver' && input.message.type === 'InstallSnapshotRequest';
}

/** Each milestone in words, to complete the sentence "expected that …". */
export const milestoneClauses: Readonly<Record<Milestone, string>> = {
  elected: 'some server becomes leader',
  reelected: 'leaders of two terms are elected',
  committed: 'a leader commits',
  applied: 'a command is applied',
  truncated: 'a server removes entries',
  refused: 'a server denies a vote or rejects entries',
  lost: 'the network loses a message',
  duplicated: 'the network duplicates a message',
  snapshotted: 'a server takes a snapshot',
  installed: 'a running server restores a snapshot',
  crashed: 'a server crashes',
  restarted: 'a server restarts',
};
