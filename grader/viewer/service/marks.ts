/** The short labels in the picture of a run of lab 3: under events, at arrows, and in the boxes of calls. */

import { isRecord } from '../../base/objects.ts';
import { shortened } from '../../base/text/shortened.ts';
import { operationText, valueText } from '../../service/report/call-words.ts';
import type { RecordedCall } from '../../service/report/calls.ts';
import type { ReplyCause } from '../../service/report/cause.ts';
import { possibleText } from '../../service/report/impossible-reply.ts';
import { wordsOf } from '../../service/report/moment-words.ts';
import { lastIndexOf, packetOf, type ServiceMoment } from '../../service/report/moments.ts';
import type { ServiceFilm } from './service-film.ts';

const NETWORK_TEXT_MAX = 44;
const PACKET_LABEL_MAX = 12;

/** The lines under the mark of an event: its input, and then its effects other than packets. At most two. */
export function markTexts(moment: ServiceMoment): readonly string[] {
  const { event, log, parts } = moment;
  switch (event.kind) {
    case 'crash':
      return ['crashes'];
    case 'lost':
      return [];
    case 'world':
      return [networkText(moment)];
    case 'log': {
      // A server's log has changed from `log` to `state`. The label names the most important difference.
      const { state, cause } = event;
      if (cause.does === 'restart') return ['restarts'];
      if (state.role === 'leader' && log.role !== 'leader') return ['elected'];
      const [last, lastBefore] = [lastIndexOf(state), lastIndexOf(log)];
      if (state.snapshotIndex > log.snapshotIndex) return [`snapshot ${state.snapshotIndex}`];
      const isLastReplaced = state.entries.at(-1)?.term !== log.entries.at(-1)?.term;
      if (last !== lastBefore || isLastReplaced) {
        return [`${cause.does === 'noop' ? 'no-op' : 'entry'} ${last}`];
      }
      if (state.commitIndex > log.commitIndex) return [`commits ${state.commitIndex}`];
      return [`term ${state.currentTerm}`];
    }
    default: {
      const { input } = event;
      const types = event.kind === 'fault' ? [] : event.effects.map(({ type }) => type);
      const proposal = parts.findLast(({ cause }) => cause.does === 'propose');
      return [
        ...(input.type === 'timeout' ? ['timeout'] : []),
        ...(input.type === 'apply' ? [`applies ${input.index}`] : []),
        ...(input.type === 'restore' ? [`restores ${input.index}`] : []),
        ...(input.type === 'proposed' && !input.result.accepted ? ['rejected'] : []),
        ...(proposal === undefined ? [] : [`proposes ${lastIndexOf(proposal.state)}`]),
        ...(types.includes('snapshot') ? ['snapshot'] : []),
      ].slice(0, 2);
    }
  }
}

function networkText(moment: ServiceMoment): string {
  const { event } = moment;
  const action = event.kind === 'world' ? event.action : null;
  if (action?.does === 'heal') return 'time passes';
  if (action?.does === 'pause') return `${action.server} lags`;
  if (action?.does === 'resume') return `${action.server} catches up`;
  if (action?.does === 'partition')
    return `partition: ${action.groups.map((group) => group.join(' ')).join(' | ')}`;
  return shortened(wordsOf(moment).head, NETWORK_TEXT_MAX);
}

/** The label of an arrow: the `type` or `kind` of the packet's body, if it has one. */
export function packetLabel({ event, isDuplicate }: ServiceMoment): string {
  const body = packetOf(event)?.body;
  const name = isRecord(body) ? (body['type'] ?? body['kind']) : undefined;
  const label = typeof name === 'string' ? shortened(name, PACKET_LABEL_MAX) : '';
  return isDuplicate ? `${label} again`.trim() : label;
}

/** `get("x") → "a"` */
export function barText({ input, answer, abandonedAt }: RecordedCall): string {
  const end = abandonedAt === undefined ? '' : ' → unknown';
  return operationText(input) + (answer === null ? end : ` → ${valueText(answer.output)}`);
}

export interface BarRemark {
  readonly kind: 'failed' | 'suspect';
  readonly text: string;
}

/** The remark above a call that may explain the impossible reply, for each kind of explanation. */
const SUSPICIONS: Readonly<Record<ReplyCause['kind'], string>> = {
  confused: 'its reply?',
  lost: 'lost?',
  repeated: 'ran twice?',
  misreported: 'wrong reply?',
  stale: 'missed?',
  skipped: 'never executed?',
};

/** Returns the remark above a call's box. Only the failed call has one, and the call that may explain its reply. */
export function remarkOn(call: RecordedCall, { failed }: ServiceFilm): BarRemark | null {
  if (failed === null) return null;
  const { explanation } = failed;
  if (call === failed.call) {
    const text = explanation
      ? `impossible: ${possibleText(explanation.possible)}`
      : 'never returns';
    return { kind: 'failed', text };
  }
  const cause = explanation?.cause;
  return call === cause?.call ? { kind: 'suspect', text: SUSPICIONS[cause.kind] } : null;
}
