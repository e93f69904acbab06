/**
 * Writes the sentences that name the lines of a service or a client in TypeScript behind a failure of lab 3.
 * `service-suspect.ts` chooses the faulty step and related ones, and `step-lines.ts` repeats each with probes.
 */

import type { LoadedService, ServiceHandlers } from '../../sandbox/load/load-service.ts';
import type { ServiceRecording } from '../../service/event.ts';
import { isNodeCall, kindOfNode, type NodeCallEvent, ReplayedNodes } from '../../service/replay.ts';
import { momentsIn } from '../../service/report/moments.ts';
import { changedFields } from '../changed-fields.ts';
import type { RepeatableCall } from '../repeat-step.ts';
import { type CodeFindings, namedLines, type StepFindings, sentencesAbout } from '../sentences.ts';
import { diagnoseTypeScript } from '../step-lines.ts';
import { isExplainable } from '../suspect.ts';
import type { StepToExplain } from '../suspect-step.ts';
import { relatedLine, type ServiceMoments, type SuspectCall } from './service-history.ts';
import { suspectCallOf } from './service-suspect.ts';
import { followValues } from './service-values.ts';

/** Returns a few sentences about a failed run; none if nothing is known. */
export function serviceLines(
  subject: LoadedService,
  recording: ServiceRecording,
  alive = (): void => {},
): CodeFindings {
  if (!isExplainable(recording.ended, [])) return { code: [] };
  const found = suspectCallOf(recording);
  const last = found?.event ?? recording.events.findLast(isNodeCall);
  if (last === undefined) return { code: [] };
  const moments = momentsIn(recording.events);
  const stepOf = (call: SuspectCall | null) =>
    call && { ...call, ...describeCall(call.event, moments) };
  const diagnoseCall = (event: NodeCallEvent, call: SuspectCall | null): StepFindings =>
    diagnoseTypeScript(
      subject,
      {
        exported: kindOfNode(event),
        calls: nodeCalls(recording, ({ node, n }) => node === event.node && n <= event.n),
        suspect: stepOf(call),
        // The lines of the suspect's own values come before the usual pointers. With `hasNoDecision`, they replace
        // them.
        refine({ pointers = [] }, code, probed, runsInEveryEvent) {
          const step = describeCall(event, moments);
          const followed = followValues(call?.values ?? [], step, code, probed).filter(
            ({ lines }) => !lines.some(runsInEveryEvent),
          );
          const replacesPointers = followed.length > 0 && call?.hasNoDecision;
          return { pointers: replacesPointers ? followed : [...followed, ...pointers] };
        },
      },
      alive,
    );
  const related = (found?.related ?? []).map((call) => ({
    call,
    ...diagnoseCall(call.event, call),
  }));
  const further = related.map(({ call, pointers = [] }) => {
    const places = new Set(pointers.flatMap((pointer) => pointer.places));
    return relatedLine(call, last.n, [...places].slice(0, 2));
  });
  const furtherLines = related.flatMap((one) => namedLines(one).slice(0, 2));
  return sentencesAbout(stepOf(found), { ...diagnoseCall(last, found), further, furtherLines });
}

function describeCall(
  event: NodeCallEvent,
  moments: ServiceMoments,
): Pick<StepToExplain, 'n' | 'handler' | 'changed'> {
  const before = moments.find((moment) => moment.event === event)?.before;
  const changed = event.kind === 'fault' ? [] : changedFields(before, event.state);
  return { n: event.n, handler: functionOf(event), changed };
}

/** The skeleton's name for the handler of a step. */
function functionOf({ kind, input: { type } }: NodeCallEvent): string {
  return kind === 'client' && type === 'receive' ? 'receiveReply' : type;
}

/** Returns the calls of handlers in a recorded run, in a form in which they can be repeated in order. */
export function nodeCalls(
  { run, events }: ServiceRecording,
  isWanted: (event: NodeCallEvent) => boolean = () => true,
): readonly RepeatableCall<ServiceHandlers>[] {
  const nodes = new ReplayedNodes(run);
  return events
    .filter(isNodeCall)
    .filter(isWanted)
    .map((event) => ({
      n: event.n,
      node: event.node,
      step: event.kind === 'fault' ? null : event,
      again: (subject) => nodes.call(event, subject),
    }));
}
