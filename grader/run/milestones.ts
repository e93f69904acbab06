/**
 * The milestones that a run has reached. A run that misses a milestone of its scenario has not passed, because a
 * cluster without a leader, for example, breaks no rule.
 */
import type { StepEvent, TraceEvent } from '../trace/event.ts';
import { lastIndex, snapshotIndex } from '../trace/log.ts';
import type { Milestone } from './scenario.ts';

export class Milestones {
  readonly reached = new Set<Milestone>();
  elections = 0;
  readonly #terms = new Set<number>();

  observe(event: TraceEvent): void {
    if (event.kind === 'step') this.#step(event);
    else if (event.kind === 'crash') this.reached.add('crashed');
    else if (event.kind === 'lost') this.reached.add('lost');
  }

  #step(event: StepEvent): void {
    const { before, state } = event;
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
    if (
      event.changedFrom !== null &&
      state.role !== 'leader' &&
      event.changedFrom <= lastIndex(before)
    ) {
      this.reached.add('truncated');
    }
    if (snapshotIndex(state) !== snapshotIndex(before) && !installs(event))
      this.reached.add('snapshotted');
    this.#effects(event);
  }

  #effects(event: StepEvent): void {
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

function installs({ input }: StepEvent): boolean {
  return input.type === 'deliver' && input.message.type === 'InstallSnapshotRequest';
}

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
