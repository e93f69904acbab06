/**
 * Checks the sentences of a report that state a fact about a disk, a timer or some messages, and its table of a stalled
 * cluster. The checks read the events themselves, and share no code with the report.
 */
import { isDeepStrictEqual } from 'node:util';
import type { RunBlock } from '../../run/report/blocks.ts';
import type { ServiceEvent } from '../../service/event.ts';
import type { StepEvent, TraceEvent } from '../../trace/event.ts';
import { diskAfter, emptyDisk, lastIndex, snapshotIndex } from '../../trace/log.ts';
import { nameOf } from '../../trace/server-name.ts';

/** A pattern, and a check that gets the event with which its sentence begins, and the pattern's groups. */
type Fact<Event> = readonly [
  RegExp,
  (event: Event, groups: readonly string[], all: readonly Event[]) => boolean,
];

const RAFT_FACTS: readonly Fact<StepEvent>[] = [
  [
    /restarted with another (\w+) than its disk has/,
    (step, [field = ''], all) => {
      const earlier = all.filter(({ server, n }) => server === step.server && n < step.n);
      const disk = diskAfter(
        emptyDisk,
        earlier.flatMap(({ effects }) => effects),
      );
      return step.before === null && differ(disk, step.state, field);
    },
  ],
  [
    /persisted an outdated (\w+)/,
    (step, [field = '']) => persistedIn(step).some((one) => !differ(one, step.before, field)),
  ],
  [
    /persisted another (\w+) than its new state has/,
    (step, [field = '']) => persistedIn(step).some((one) => differ(one, step.state, field)),
  ],
  [/started with a dummy entry/, ({ before, state }) => !before && state.log[0]?.term === 0],
  [/persisted a dummy entry/, (step) => persistedIn(step).some(({ log }) => log[0]?.term === 0)],
  [
    /left out (.+)\. As leader of term (\d+), it sent \w+( server)? no request at all/,
    ({ server }, [names = '', term], all) =>
      all
        .filter((step) => step.server === server)
        .flatMap(({ effects }) =>
          effects.flatMap((one) => (one.type === 'send' ? one.message : [])),
        )
        .filter(
          (sent) => sent.term === Number(term) && /^(Append|Install).*Request/.test(sent.type),
        )
        .every(({ to }) => !names.split(/, | and /).includes(nameOf(to))),
  ],
  [
    /(s\d+) has acknowledged index ([1-9]\d*)/,
    (step, [peer, index], all) =>
      all.some(
        ({ server, n, input }) =>
          server === step.server &&
          n <= step.n &&
          input.type === 'deliver' &&
          input.message.from === peer &&
          'matchIndex' in input.message &&
          input.message.matchIndex >= Number(index),
      ),
  ],
  [
    /until #(\d+) ended with `(\w+)` at (\S+) and a snapshot up to index (\d+)/,
    (_, [n, field = '', value, index], all) =>
      all.some(
        ({ n: own, state }) =>
          own === Number(n) &&
          Reflect.get(state, field) === Number(value) &&
          snapshotIndex(state) === Number(index),
      ),
  ],
];

const SERVICE_FACTS: readonly Fact<ServiceEvent>[] = [
  [
    /set its timer to ([\d,]+) ms, and the time for its call ran out/,
    (event, [ms = ''], all) =>
      event.kind === 'client' &&
      event.effects.some(
        (one) => one.type === 'setTimer' && Math.round(one.ms) === Number(ms.replaceAll(',', '')),
      ) &&
      !all.some(
        (one) =>
          one.kind === 'client' &&
          one.node === event.node &&
          one.n > event.n &&
          one.input.type === 'timeout',
      ),
  ],
  [
    /(c\d+) got an answer to its packet of #(\d+)/,
    (event, [client, n], all) =>
      event.kind === 'client' && event.input.type === 'receive' && hasSent(client, n, all),
  ],
  [
    /for the packet of #(\d+), but (c\d+) got no answer/,
    (_, [n, client], all) => hasSent(client, n, all),
  ],
];

function hasSent(
  client: string | undefined,
  n: string | undefined,
  all: readonly ServiceEvent[],
): boolean {
  const event = all.find((one) => one.n === Number(n));
  return (
    event?.kind === 'client' &&
    event.node === client &&
    event.effects.some(({ type }) => type === 'send')
  );
}

function persistedIn({ effects }: StepEvent) {
  return effects.flatMap((one) => (one.type === 'persist' ? one.state : []));
}

/** Go spells `votedFor` as `VotedFor`. */
function differ(one: object, other: object | null, spelt: string): boolean {
  const field = spelt.replace(/^\w/, (first) => first.toLowerCase());
  return !isDeepStrictEqual(Reflect.get(one, field), Reflect.get(other ?? {}, field));
}

function falseAmong<Event extends { readonly n: number }>(
  facts: readonly Fact<Event>[],
  sentences: readonly string[],
  all: readonly Event[],
): readonly string[] {
  return sentences.filter((sentence) => {
    const event = all.find(({ n }) => n === Number(/#(\d+)/.exec(sentence)?.[1]));
    return facts.some(([pattern, holds]) =>
      [...sentence.matchAll(new RegExp(pattern, 'g'))].some(
        ([, ...groups]) => event === undefined || !holds(event, groups, all),
      ),
    );
  });
}

/** Returns the sentences whose facts the run of a Raft contradicts. */
export function falseFactsIn(
  sentences: readonly string[],
  events: readonly TraceEvent[],
): readonly string[] {
  const steps = events.filter((event) => event.kind === 'step');
  return falseAmong(RAFT_FACTS, sentences, steps);
}

export function falseServiceFactsIn(
  sentences: readonly string[],
  events: readonly ServiceEvent[],
): readonly string[] {
  return falseAmong(SERVICE_FACTS, sentences, events);
}

/** Returns the rows of running servers that differ from their last step, or a remark if there is no table. */
export function falseRowsIn(
  keySteps: readonly RunBlock[],
  events: readonly TraceEvent[],
): readonly string[] {
  const table = keySteps.find((block) => block.kind === 'table');
  if (table === undefined) return ['the report has no table of the cluster'];
  const steps = events.filter((event) => event.kind === 'step');
  return table.rows.slice(1).flatMap((row) => {
    const [name, role = '', term, , end = '', commit, applied] = row;
    const state = steps.findLast(({ server }) => nameOf(server) === name)?.state;
    if (role === 'crashed') return [];
    const shown = [role.split(',')[0], term, end.split(' ')[0], commit, applied].join();
    const due = state && [
      state.role,
      state.currentTerm,
      lastIndex(state),
      state.commitIndex,
      state.lastApplied,
    ];
    return shown === due?.join() ? [] : row.join(' ');
  });
}
