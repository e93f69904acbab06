/**
 * Decides whether a run has ended in harm that the users of a cluster would see.
 *
 * Most rules of the kit are no such harm. Without the comparison of logs, the rule "a vote goes only to an up-to-date
 * log" breaks at once, but that only repeats the deleted line. So only the guarantees of Figure 3 and a stall count.
 */
import { electionSafety } from '../../../checkers/properties/election-safety.ts';
import { leaderCompleteness } from '../../../checkers/properties/leader-completeness.ts';
import { stateMachineSafety } from '../../../checkers/properties/state-machine-safety.ts';
import type { Property } from '../../../checkers/property.ts';
import type { Healing } from '../../../run/schedule.ts';
import type { PlayedSchedule } from '../../../run/search/player.ts';
import type { StepEvent } from '../../../trace/event.ts';
import { entryAt, termAt } from '../../../trace/log.ts';
import { stepsAmong } from '../scripted-run.ts';
import { commandOf, listed } from '../words.ts';

export const GUARANTEES: readonly Property[] = [
  electionSafety,
  leaderCompleteness,
  stateMachineSafety,
];

type FinishedRun = Pick<PlayedSchedule, 'events' | 'untimed' | 'ended'>;

/** Describes the harm of a run that was judged by {@link GUARANTEES}; `null` if there is none. */
export function describeHarm(run: FinishedRun, healing: Healing | undefined): string | null {
  const { events, untimed, ended } = run;
  if (healing !== undefined) {
    const isStalled = ended?.verdict === 'no progress';
    return isStalled ? describeStall(stepsAmong(events.slice(untimed)), healing) : null;
  }
  const steps = stepsAmong(events);
  const last = steps.at(-1);
  if (last === undefined) return null;
  switch (ended?.blame.rule?.id) {
    case electionSafety.id:
      return describeTwoLeaders(steps, last);
    case leaderCompleteness.id:
      return describeLostWrite(steps, last);
    case stateMachineSafety.id:
      return describeDifferentCommands(steps, last);
    default:
      return null;
  }
}

function describeTwoLeaders(steps: readonly StepEvent[], last: StepEvent): string | null {
  const term = last.state.currentTerm;
  const leading = steps.filter(
    ({ state }) => state.role === 'leader' && state.currentTerm === term,
  );
  const leaders = [...new Set(leading.map(({ server }) => server))];
  return leaders.length > 1 ? `Term ${term} has two leaders, ${listed(leaders)}.` : null;
}

/** Finds a command that a leader has applied, and that the leader in the last step lacks. */
function describeLostWrite(steps: readonly StepEvent[], last: StepEvent): string | null {
  const { server, state } = last;
  const lost = appliedIn(steps).find(({ index, entry }) => {
    const isInSnapshot = index <= (state.snapshot?.lastIncludedIndex ?? 0);
    return entry.payload.kind === 'command' && !isInSnapshot && termAt(state, index) !== entry.term;
  });
  if (lost === undefined || state.role !== 'leader') return null;
  const other = entryAt(state, lost.index);
  const has = other === undefined ? 'has no entry there' : `has \`${commandOf(other)}\` there`;
  const committed = `${lost.server} has committed and applied \`${commandOf(lost.entry)}\` at index ${lost.index}`;
  return `A write is lost. ${committed}, but the new leader ${server} ${has}.`;
}

function describeDifferentCommands(steps: readonly StepEvent[], last: StepEvent): string | null {
  const all = appliedIn(steps);
  for (const { index, entry, server } of appliedIn([last])) {
    const first = all.find((one) => one.index === index);
    if (first === undefined || commandOf(first.entry) === commandOf(entry)) continue;
    const [one, other] = [commandOf(first.entry), commandOf(entry)];
    return `The state machines differ. At index ${index}, ${first.server} has applied \`${one}\`, but ${server} has applied \`${other}\`.`;
  }
  return null;
}

/** @param steps - Those of the liveness check, which has waited at least 20 s. */
function describeStall(steps: readonly StepEvent[], { servers }: Healing): string | null {
  const own = steps.filter(({ server }) => servers.includes(server));
  const majority = `${listed(servers)} are a majority`;
  if (own.every(({ state }) => state.role !== 'leader'))
    return `The cluster stays without a leader. ${majority}, but after 20 s neither has won an election.`;
  const accepted = own.flatMap(({ effects }) => effects).find(({ type }) => type === 'accepted');
  if (accepted?.type !== 'accepted') return null;
  if (own.some(({ state }) => state.commitIndex >= accepted.index)) return null;
  return `The cluster commits nothing more. ${majority}, but after 20 s the new command is still not committed.`;
}

function appliedIn(steps: readonly StepEvent[]) {
  return steps.flatMap(({ server, effects }) =>
    effects.flatMap((effect) => (effect.type === 'apply' ? [{ ...effect, server }] : [])),
  );
}
