/** Simpler forms of a schedule. */

import type { Json, LogEntry, ServerId } from '../../../skeleton/contract/index.ts';
import { isAdminRequest, requestTo } from '../../trace/administrator.ts';
import { canonical } from '../../trace/json.ts';
import type { Healing, Hindrance, OneWayLink, Schedule, ScheduleStep } from '../schedule.ts';

/** Leaves out `lose` steps, because never delivering a message has the same effect. */
export function withoutLosses(schedule: Schedule): Schedule {
  return { ...schedule, steps: schedule.steps.filter(({ does }) => does !== 'lose') };
}

/** Removes a server from the cluster, which can reduce the size of a majority. */
export function withoutServer(schedule: Schedule, gone: ServerId): Schedule {
  const without = (servers: readonly ServerId[]) => servers.filter((server) => server !== gone);
  const steps = schedule.steps
    .flatMap((step) => withLists(step, without) ?? [])
    // The messages of puppets can name the server in a configuration as well.
    .filter((step) => !JSON.stringify(step).includes(JSON.stringify(gone)));
  const { servers, puppets, initial, healing } = schedule;
  return {
    ...schedule,
    servers: without(servers),
    puppets: without(puppets),
    initial: without(initial),
    steps,
    ...(healing && { healing: withServers(healing, without) }),
  };
}

/** Changes the servers of a liveness check. A link that loses an end is left out. */
function withServers(
  { links, ...healing }: Healing,
  change: (servers: readonly ServerId[]) => readonly ServerId[],
): Healing {
  const changed = links?.flatMap((link): OneWayLink[] => {
    const [from, to] = change(link);
    return from === undefined || to === undefined ? [] : [[from, to]];
  });
  return { ...healing, servers: change(healing.servers), ...(changed && { links: changed }) };
}

/** Breaks a link of the liveness check. */
export function withoutLink(schedule: Schedule, gone: OneWayLink): Schedule {
  const { healing } = schedule;
  if (healing?.links === undefined) return schedule;
  const links = healing.links.filter((link) => link !== gone);
  return { ...schedule, healing: { ...healing, links } };
}

/** Changes the lists of servers in a request for a configuration. Returns `null` if a `Reconfigure` loses all voters. */
function withLists(
  step: ScheduleStep,
  change: (servers: readonly ServerId[]) => readonly ServerId[],
): ScheduleStep | null {
  if (step.does === 'changeServers') return { ...step, servers: change(step.servers) };
  if (step.does !== 'say' || !isAdminRequest(step.message)) return step;
  const { message } = step;
  if (message.name !== 'Reconfigure') return step;
  const body = { voters: change(message.body.voters), learners: change(message.body.learners) };
  return body.voters.length === 0 ? null : { ...step, message: { ...message, body } };
}

/** Leaves out an ongoing fault of the liveness check, and the whole list if it is then empty. */
export function withoutOngoingFault(schedule: Schedule, gone: Hindrance): Schedule {
  if (schedule.healing === undefined) return schedule;
  const { despite: all = [], ...plain } = schedule.healing;
  const despite = all.filter((one) => one !== gone);
  return { ...schedule, healing: despite.length === 0 ? plain : { ...plain, despite } };
}

/** Leaves out crashes in the middle of a step. A later restart still crashes the server. */
export function withWholeSteps(schedule: Schedule): Schedule {
  const steps = schedule.steps.map((step): ScheduleStep => {
    if (step.does === 'say') return step;
    const { crashAfter: _, ...whole } = step;
    return whole;
  });
  return { ...schedule, steps };
}

/** Renames the commands of clients to `c1`, `c2` and so on. */
export function withShortCommands(schedule: Schedule): Schedule {
  const names = new Map<string, string>();
  const short = (command: Json): string => {
    const text = canonical(command);
    const name = names.get(text) ?? `c${names.size + 1}`;
    names.set(text, name);
    return name;
  };
  const shortEntry = (entry: LogEntry): LogEntry => {
    const { payload } = entry;
    if (payload.kind !== 'command') return entry;
    return { ...entry, payload: { ...payload, command: short(payload.command) } };
  };
  const steps = schedule.steps.map((step): ScheduleStep => {
    if (step.does === 'clientRequest') return { ...step, command: short(step.command) };
    if (step.does !== 'say' || step.message.type !== 'AppendEntriesRequest') return step;
    const { message } = step;
    return { ...step, message: { ...message, entries: message.entries.map(shortEntry) } };
  });
  return { ...schedule, steps };
}

/** Renames the servers to `s1`, `s2` and so on. The schedule must have no puppet but the administrator. */
export function withPlainNames({ servers, initial, steps, healing, ...run }: Schedule): Schedule {
  const real = servers.filter((server) => !run.puppets.includes(server));
  const names = new Map(real.map((server, place) => [server, `s${place + 1}`]));
  const plain = (server: ServerId): ServerId => names.get(server) ?? server;
  return {
    ...run,
    servers: servers.map(plain),
    initial: initial.map(plain),
    ...(healing && { healing: withServers(healing, (list) => list.map(plain)) }),
    steps: steps.map((step) => renameServersIn(step, plain)),
  };
}

function renameServersIn(old: ScheduleStep, rename: (server: ServerId) => ServerId): ScheduleStep {
  const step = withLists(old, (list) => list.map(rename)) ?? old;
  if (step.does === 'say') {
    const { message: said } = step;
    if (!isAdminRequest(said)) return step;
    // `withLists` has renamed the body of a `Reconfigure`. That leaves the target of a transfer.
    const request =
      said.name === 'Reconfigure' ? said : { ...said, body: { to: rename(said.body.to) } };
    return { ...step, message: requestTo(rename(said.to), request) };
  }
  if ('server' in step) return { ...step, server: rename(step.server) };
  const { from, to } = step.message;
  return { ...step, message: { ...step.message, from: rename(from), to: rename(to) } };
}

/** Numbers the steps from 1. */
export function renumbered(schedule: Schedule): Schedule {
  const places = new Map(schedule.steps.map(({ id }, place) => [id, place + 1]));
  // The id 0 stands for the boot of the cluster, and stays.
  const numberOf = (id: number): number => places.get(id) ?? 0;
  const steps = schedule.steps.map((step): ScheduleStep => {
    const id = numberOf(step.id);
    if ('server' in step) return { ...step, id };
    if (step.does === 'say') {
      return step.after === undefined
        ? { ...step, id }
        : { ...step, id, after: numberOf(step.after) };
    }
    return { ...step, id, message: { ...step.message, sentIn: numberOf(step.message.sentIn) } };
  });
  return { ...schedule, steps };
}
