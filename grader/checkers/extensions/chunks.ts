/**
 * The rules for the reference's chapter 16, which sends a snapshot as chunks.
 *
 * The rules know only whole snapshots. So the first chunk counts as the sending of an InstallSnapshotRequest, and a chunk
 * that gets an InstallSnapshotResponse counts as its delivery. That request has the snapshot of the leader's state, not
 * the text of the chunks, so the rules notice a follower that has put together anything else.
 *
 * Real servers run the reference in this way, as its export `pipelined`. So does `npm run exam -- flow-control`, on labs
 * 2A to 2E.
 */
import type { Effect, InstallSnapshotRequest, Message } from '../../../skeleton/contract/index.ts';
import type { StepEvent } from '../../trace/event.ts';
import { contentOf } from '../event-mask.ts';
import type { Property } from '../property.ts';

/** Wraps the properties, so that they see whole snapshots in place of chunks. */
export function withChunks(properties: readonly Property[]): readonly Property[] {
  // `watchAll` would filter by the original event, in which a chunk is only a `Custom` message. So the filter by
  // `needs` moves here, after the translation.
  return properties.map(({ needs, ...property }) => ({
    ...property,
    watch(run) {
      const check = property.watch(run);
      const requests = new Map<string, InstallSnapshotRequest>();
      return (event) => {
        const whole = event.kind === 'step' ? withWholeSnapshots(event, requests) : event;
        const isNeeded = needs === undefined || (needs & contentOf(whole)) !== 0;
        return isNeeded ? check(whole) : null;
      };
    },
  }));
}

/**
 * Rewrites a step: a first chunk that it sends, and a last chunk that it receives, become an InstallSnapshotRequest.
 *
 * @param requests - The request that stands for each transfer so far. This function adds to it.
 */
function withWholeSnapshots(
  event: StepEvent,
  requests: Map<string, InstallSnapshotRequest>,
): StepEvent {
  const { input, state } = event;
  const received = input.type === 'deliver' ? chunkIn(input.message) : null;
  if (received === null && !event.effects.some(isChunk)) return event;
  const effects = event.effects.map((effect): Effect => {
    if (effect.type !== 'send' || state.snapshot === null) return effect;
    const chunk = chunkIn(effect.message);
    const beginsOwnSnapshot =
      chunk?.offset === 0 && chunk.index === state.snapshot.lastIncludedIndex;
    if (!beginsOwnSnapshot) return effect;
    const { from, to, term } = effect.message;
    const { snapshot } = state;
    const message = { type: 'InstallSnapshotRequest', from, to, term, snapshot } as const;
    requests.set(chunk.transfer, message);
    return { type: 'send', message };
  });
  const isInstalled = effects.some(
    (effect) => effect.type === 'send' && effect.message.type === 'InstallSnapshotResponse',
  );
  // A crash can prevent the response, so a new snapshot in the state also shows that this was the last chunk.
  const isLastChunk = isInstalled || state.snapshot !== event.before?.snapshot;
  const message = received !== null && isLastChunk ? requests.get(received.transfer) : undefined;
  if (message === undefined) return { ...event, effects };
  return { ...event, effects, input: { type: 'deliver', message } };
}

function isChunk(effect: Effect): boolean {
  return effect.type === 'send' && chunkIn(effect.message) !== null;
}

interface ChunkPlace {
  /** The same for all chunks of one transfer: their receiver, their term and the snapshot's last index. */
  readonly transfer: string;
  /** The `lastIncludedIndex` of the snapshot. */
  readonly index: unknown;
  /** The place of the chunk in the snapshot; 0 for the first one. */
  readonly offset: unknown;
}

/** The place of a chunk, with a name for its transfer. `null` for any other message. */
function chunkIn(message: Message): ChunkPlace | null {
  if (message.type !== 'Custom' || message.name !== 'SnapshotChunk') return null;
  const body: Readonly<Record<string, unknown>> = Object(message.body);
  const { lastIncludedIndex: index, offset } = body;
  return { transfer: JSON.stringify([message.to, message.term, index]), index, offset };
}
