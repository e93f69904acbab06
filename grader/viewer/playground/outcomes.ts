/** Records what each step of the playground causes, and finds the first step at which two Rafts behave differently. */
import type { ServerId, ServerState } from '../../../skeleton/contract/index.ts';
import { counted } from '../../base/text/words.ts';
import { type ScheduleStep, serverOf } from '../../run/schedule.ts';
import type { Player } from '../../run/search/player.ts';
import type { StateSummary, StepOutcome, TimedStep } from '../../run/timed-schedule.ts';
import { sameJson } from '../../trace/json.ts';
import { lastIndex, lastTerm } from '../../trace/log.ts';
import { nameOf } from '../../trace/server-name.ts';

/** The state of a server at its first start. */
const FRESH: StateSummary = {
  role: 'follower',
  currentTerm: 0,
  votedFor: null,
  lastLogIndex: 0,
  lastLogTerm: 0,
  commitIndex: 0,
  lastApplied: 0,
};
const STATE_PARTS = Object.keys(FRESH) as readonly (keyof StateSummary)[];

export class OutcomeRecorder {
  /** The state of each server after its last step. */
  readonly #summaries = new Map<ServerId, StateSummary>();

  /** Lets the player take a step, and returns the outcome. */
  take(player: Player, step: TimedStep): StepOutcome {
    if (!player.take(step, step.at)) return { isSkipped: true };
    const server = actorOf(step);
    const machine = player.machines.find(({ id }) => id === server);
    const before = this.#summaries.get(server) ?? FRESH;
    const after: StateSummary = machine?.state
      ? summarize(machine.state)
      : { ...before, role: 'down' };
    this.#summaries.set(server, after);
    const changed = STATE_PARTS.filter((part) => after[part] !== before[part]);
    return {
      ...Object.fromEntries(changed.map((part) => [part, after[part]])),
      ...(player.sent.length > 0 && { sends: player.sent.length }),
      ...(player.ended !== null && { hasFailed: true }),
    };
  }
}

function summarize(state: ServerState): StateSummary {
  const { role, currentTerm, votedFor, commitIndex, lastApplied } = state;
  const log = { lastLogIndex: lastIndex(state), lastLogTerm: lastTerm(state) };
  return { role, currentTerm, votedFor, ...log, commitIndex, lastApplied };
}

/** The server whose state a step can change. */
function actorOf(step: ScheduleStep): ServerId {
  return step.does === 'say' ? step.message.to : serverOf(step);
}

export interface RunDifference {
  /** The index of the step. */
  readonly step: number;
  readonly text: string;
}

/**
 * Compares the steps of a link or a file with the same steps on this Raft. Returns `null` if nothing differs. A step
 * without an outcome, as in a saved test, is named only if it is impossible. It may have been so in the original too.
 */
export function findDifference(
  recorded: readonly TimedStep[],
  played: readonly TimedStep[],
): RunDifference | null {
  for (const [at, step] of recorded.entries()) {
    const here = played[at]?.outcome ?? {};
    const there = step.outcome;
    const action = `action ${at + 1} of ${recorded.length}, ${describeAction(step)}`;
    if (there === undefined && here.isSkipped) {
      return { step: at, text: `This Raft skips ${action}: here that is impossible.` };
    }
    if (there !== undefined && !sameJson(here, there)) {
      const how = describeDifference(here, there, nameOf(actorOf(step)));
      return { step: at, text: `This Raft behaves differently at ${action}: ${how}` };
    }
    // After a failure, nothing happens any more.
    if (here.hasFailed) break;
  }
  return null;
}

function describeDifference(here: StepOutcome, there: StepOutcome, server: string): string {
  if (here.isSkipped) return 'here that is impossible, so it was skipped.';
  if (there.isSkipped) return 'that was impossible in the original run.';
  if (here.hasFailed) return 'here it fails.';
  const part = STATE_PARTS.find((one) => here[one] !== there[one]);
  if (part !== undefined) {
    const change = ({ [part]: value }: StepOutcome): string =>
      value === undefined ? 'stays as it was' : `becomes ${value}`;
    return `the ${part} of ${server} ${change(here)}. In the original run, it ${change(there)}.`;
  }
  if (there.hasFailed) return 'the original run fails there, and this one does not.';
  const [sent, expected] = [here.sends ?? 0, there.sends ?? 0];
  return `${server} sends ${counted(sent, 'message')}. In the original run, it sends ${expected}.`;
}

const SERVER_ACTIONS = {
  electionTimeout: 'times out',
  heartbeatTimeout: 'has a heartbeat timeout',
  crash: 'crashes',
  restart: 'restarts',
  partition: 'changes sides in the partition',
  clientRequest: 'gets a command',
  takeSnapshot: 'takes a snapshot',
  changeServers: 'is asked to change the servers',
} as const;

function describeAction(step: ScheduleStep): string {
  if ('server' in step) return `when ${nameOf(step.server)} ${SERVER_ACTIONS[step.does]}`;
  const { type, from, to } = step.message;
  const fate = step.does === 'lose' ? 'is lost' : 'arrives';
  return `when the ${type} from ${nameOf(from)} to ${nameOf(to)} ${fate}`;
}
