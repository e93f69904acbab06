/** Counts what the submission has sent in a run, for the line under a scenario that has passed. */
import { sum } from '../../base/sum.ts';
import { counted } from '../../base/text/words.ts';
import { sizeOf } from '../../trace/json.ts';

export interface SentTotals {
  readonly messages: number;
  /** Their size as JSON in UTF-8. */
  readonly bytes: number;
  /** The `persist` effects of a Raft. */
  readonly writes?: number;
}

export function countSent(messages: readonly object[]): SentTotals {
  return { messages: messages.length, bytes: sum(messages.map(sizeOf)) };
}

/** `In 2B.49 with seed 1, your code sent 66 messages, with 112,004 bytes as JSON.` */
export function sentText(scenario: string, seed: number, sent: SentTotals): string {
  const bytes = `${sent.bytes.toLocaleString('en-US')} bytes`;
  const size = sent.messages === 0 ? '' : `, with ${bytes} as JSON`;
  return `In ${scenario} with seed ${seed}, your code sent ${counted(sent.messages, 'message')}${size}.`;
}
