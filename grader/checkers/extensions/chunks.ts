/**
 * The rules for the reference's chapter 16, which sends a snapshot as chunks.
 *
 * The rules know only whole snapshots. So the first chunk counts as the sending of an InstallSnapshotRequest, and a chunk
 * that gets an InstallSnapshotResponse counts as its delivery. That request has the snapshot of the leader's state, not
 * the text of the chunks, so the rules notice a follower that has put together anything else.
 */
import type { Effect, InstallSnapshotRequest, Message } from '../../../skeleton/contract/index.ts';
import type { StepEvent } from '../../trace/event.ts';
import type { Property } from '../property.ts';

export function withChunks(properties: readonly Property[]): readonly Property[] {
  return properties.map(({ needs: _, ...property }) => ({
    ...property,
    watch(run) {
      const check = property.watch(run);
      const requests = new Map<string, InstallSnapshotRequest>();
      return (event) => check(event.kind === 'step' ? withWholeSnapshots(event, requests) : event);
    },
  }));
}

function withWholeSnapshots(
  event: StepEvent,
  requests: Map<string, InstallSnapshotRequest>,
): StepEvent {
  const { input, state } = event;
  const effects = event.effects.map((effect): Effect => {
    if (effect.type !== 'send' || state.snapshot === null) return effect;
    const chunk = chunkIn(effect.message);
    if (chunk?.offset !== 0) return effect;
    const { from, to, term } = effect.message;
    const { snapshot } = state;
    const message = { type: 'InstallSnapshotRequest', from, to, term, snapshot } as const;
    requests.set(chunk.transfer, message);
    return { type: 'send', message };
  });
  const isInstalled = effects.some(
    (effect) => effect.type === 'send' && effect.message.type === 'InstallSnapshotResponse',
  );
  // A crash can prevent the response.
  const ends = isInstalled || state.snapshot !== event.before?.snapshot;
  const chunk = input.type === 'deliver' && ends ? chunkIn(input.message) : null;
  const message = chunk === null ? undefined : requests.get(chunk.transfer);
  return { ...event, effects, ...(message && { input: { type: 'deliver', message } }) };
}

/** The offset of a chunk, and a name for its transfer. `null` for any other message. */
function chunkIn(message: Message): { transfer: string; offset: unknown } | null {
  if (message.type !== 'Custom' || message.name !== 'SnapshotChunk') return null;
  const { lastIncludedIndex, offset }: Readonly<Record<string, unknown>> = Object(message.body);
  return { transfer: JSON.stringify([message.to, message.term, lastIncludedIndex]), offset };
}
