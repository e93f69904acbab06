/**
 * The inputs of the decision table are legal. The reference repeats all that the table's peers have done before an input,
 * and `Raft.tla` must allow each of those steps, and the sending of the input.
 */
import { expect, it, vi } from 'vitest';
import { labs } from '../../labs/index.ts';
import { raft } from '../../reference/raft.ts';
import type { Effect, Message, ServerState } from '../../skeleton/contract/index.ts';
import { TraceBuilder } from '../checkers/traces.test-helper.ts';
import { Specification } from '../formal/conformance/spec-query.ts';
import { specSource } from '../formal/conformance/spec-source.ts';
import { checkTrace } from '../formal/conformance/trace-check.ts';
import { subjectOf } from '../run/scenarios.test-helper.ts';
import { peerIn, type TablePeer, type TablePeers, termAt } from '../run/table/peers.ts';
import { PEERS, SETUP } from '../run/table/play-path.ts';
import { DecisionTable, type TablePath } from '../run/table/table.ts';
import { dispatch } from '../sim/dispatch.ts';
import { shard } from '../testing/exam.test-helper.ts';
import type { Input } from '../trace/event.ts';

type Act = { name: string; before: TablePeers; subject: string & Message; after: TablePeers };
const acts = vi.hoisted(() => new WeakMap<object, Act>());

// Test files share a process. An earlier one may have loaded the table with the peers that note nothing.
vi.hoisted(() => vi.resetModules());
vi.mock('../run/table/peers.ts', async (original) => {
  const all =
    await original<Record<string, (...given: unknown[]) => TablePeers & { peers?: TablePeers }>>();
  const noted = ['campaign', 'lead', 'grow', 'commit', 'learn', 'answer'].map((name) => [
    name,
    (before: TablePeers, subject: Act['subject'], ...more: unknown[]) => {
      const result = all[name]?.(before, subject, ...more);
      const after = result?.peers ?? result;
      if (after && after !== before) acts.set(after, { name, before, subject, after });
      return result;
    },
  ]);
  return { ...all, ...Object.fromEntries(noted) };
});

type Step = { server: string; input: Input; state: ServerState; effects: readonly Effect[] };

/** The peers as servers of the reference. Only the choice of a leader's requests is that of the table. */
class RealPeers {
  /** The steps of each act. A late request joins the act after which its leader could send it. */
  readonly steps: (Step | Message)[][] = [[]];
  readonly #states = new Map<string, ServerState>();
  readonly #reigns = new Map<TablePeer, { steps: (Step | Message)[]; state: ServerState }>();

  constructor() {
    for (const id of PEERS) this.give(id, { type: 'restart' });
  }

  state(id: string): ServerState {
    return this.#states.get(id) ?? expect.fail(`${id} has not started`);
  }

  note(step: Step): readonly Message[] {
    this.#states.set(step.server, step.state);
    this.steps.at(-1)?.push(step);
    return step.effects.flatMap((one) => (one.type === 'send' ? one.message : []));
  }

  give(server: string, input: Input): readonly Message[] {
    const env = { id: server, servers: SETUP.servers, random: () => 0.5 };
    return this.note({
      server,
      input,
      ...dispatch(raft, input, this.#states.get(server) ?? null, null, env),
    });
  }

  deliver(message: Message | undefined): readonly Message[] {
    return this.give(message?.to ?? '', { type: 'deliver', message: message ?? expect.fail() });
  }

  sends(message: Message, state = this.state(message.from)): Step {
    const input = { type: 'heartbeatTimeout' } as const;
    return { server: message.from, input, state, effects: [{ type: 'send', message }] };
  }

  /** Returns the messages that the act has sent. */
  repeat({ name, before, subject, after }: Act): readonly Message[] {
    this.steps.push([]);
    const changed = after.all.filter((one) => one !== peerIn(before, one.id));
    const others = changed.filter(({ id }) => id !== subject);
    if (name === 'answer') {
      this.steps.at(-1)?.push(subject);
      this.deliver(subject);
    } else if (name === 'learn') this.#learn(before, peerIn(after, subject));
    else if (name === 'grow') this.#grow(peerIn(after, subject));
    else if (name === 'commit')
      for (const { id } of [...others, ...others]) this.#replicate(subject, id);
    else this.#campaign(peerIn(after, subject), others);
    for (const peer of changed) {
      const state = this.state(peer.id);
      const { currentTerm: term, votedFor: vote, role, log, commitIndex: commit } = state;
      if (state.snapshot === null)
        expect({ id: peer.id, term, vote, role, log, commit }).toEqual(peer);
      if (role === 'leader') this.#reigns.set(peer, { steps: this.steps.at(-1) ?? [], state });
    }
    return this.sent();
  }

  sent(): readonly Message[] {
    const effects = this.steps.flat().flatMap((one) => ('effects' in one ? one.effects : []));
    return effects.flatMap((one) => (one.type === 'send' ? one.message : []));
  }

  #campaign({ id, term }: TablePeer, voters: readonly TablePeer[]): void {
    const state = { ...this.state(id), role: 'follower', leaderId: null } as const;
    if (this.state(id).role === 'leader')
      this.note({ server: id, input: { type: 'heartbeatTimeout' }, state, effects: [] });
    while (this.state(id).currentTerm < term) this.give(id, { type: 'electionTimeout' });
    for (const voter of voters) {
      const request = this.sent().findLast(
        (m) => m.type === 'RequestVoteRequest' && m.from === id && m.to === voter.id,
      );
      this.deliver(this.deliver(request)[0]);
    }
  }

  #grow({ id, log }: TablePeer): void {
    for (const { payload } of log.slice(this.state(id).log.length))
      if (payload.kind === 'command')
        this.give(id, { type: 'clientRequest', command: payload.command });
  }

  #replicate(from: string, to: string): void {
    const [request] = this.note(this.sends(wholeLog(this.state(from), from, to)));
    this.deliver(this.deliver(request)[0]);
  }

  #learn({ reigns }: TablePeers, peer: TablePeer): void {
    const { length } = peer.log;
    const reign = reigns.find(
      (one) =>
        one.id !== peer.id &&
        one.term === peer.term &&
        termAt(one, length) === termAt(peer, length),
    );
    const { steps, state } = (reign && this.#reigns.get(reign)) ?? expect.fail('no leader had it');
    const request = wholeLog(
      { ...state, log: state.log.slice(0, length) },
      reign?.id ?? '',
      peer.id,
    );
    steps.push(this.sends(request, state));
    this.deliver(request);
  }
}

function wholeLog(
  { currentTerm: term, log, commitIndex }: ServerState,
  from: string,
  to: string,
): Message {
  const body = { prevLogIndex: 0, prevLogTerm: 0, entries: log, leaderCommit: commitIndex };
  return { type: 'AppendEntriesRequest', from, to, term, ...body };
}

function actsOf(peers: TablePeers): readonly Act[] {
  const act = acts.get(peers);
  return act === undefined ? [] : [...actsOf(act.before), act];
}

/** The steps of the peers up to the sending of a message. The table's own server is a puppet in it. */
function traceOf(peers: TablePeers, message: Message): TraceBuilder {
  const real = new RealPeers();
  for (const act of actsOf(peers)) real.repeat(act);
  if (message.type === 'InstallSnapshotRequest')
    real.give(message.from, {
      type: 'takeSnapshot',
      index: message.snapshot.lastIncludedIndex,
      data: 0,
    });
  if (/^(Append|Install).*Request/.test(message.type)) real.note(real.sends(message));
  else expect(real.sent()).toContainEqual(expect.objectContaining(message));
  const trace = new TraceBuilder(SETUP.servers, ['s1']);
  for (const step of real.steps.flat()) {
    if ('input' in step) trace.step(step.server, step.input, step.state, step.effects);
    else trace.says(step);
  }
  return trace;
}

function newMessageOf({ inputs }: TablePath): Message | null {
  const last = inputs.at(-1);
  return last?.type === 'deliver' && inputs.indexOf(last) === inputs.length - 1
    ? last.message
    : null;
}

const specification = new Specification(await specSource());
const isForbidden = (trace: TraceBuilder) =>
  checkTrace(specification, trace, { labs: [] }).forbidden?.event ?? null;

/** The specification takes long, so it judges a sample of the longer tables. The reference repeats all paths. */
it.each(shard(labs.slice(0, 4)))('correct peers can send each input of lab $id', (lab) => {
  const { id, properties, features = [] } = lab;
  const every = id === '2A' ? 1 : 7;
  const options = { scenario: { id }, seed: 1, subject: subjectOf(raft), properties };
  let count = 0;
  for (const { path, result } of new DecisionTable(options, features).runs()) {
    expect(result.verdict).toBe('passed');
    const message = newMessageOf(path);
    if (message === null) continue;
    const trace = traceOf(path.peers, message);
    if (count++ % every === 0) expect(isForbidden(trace)).toBe(null);
  }
  expect(count).toBeGreaterThan(100);
});

it('that check refuses a request of a peer that does not lead', () => {
  const state = new RealPeers().state('s2');
  const peers = { all: [], reigns: [] };
  expect(isForbidden(traceOf(peers, wholeLog(state, 's2', 's1')))).not.toBe(null);
});
