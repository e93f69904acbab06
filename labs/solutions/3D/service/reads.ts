/**
 * It waits for the next round. The open one began before it arrived, and another leader may have been elected since. A
 * retry repeats the probes of the open round, because they or their answers may be lost.
 */
export function receiveRead(s: State, read: Read, env: ServiceEnvironment): ServerStep {
  const isOfClient = ({ client }: Read): boolean => client === read.client;
  const earlier = s.nextReads.find(isOfClient);
  const newest = earlier !== undefined && earlier.number > read.number ? earlier : read;
  const state = { ...s, nextReads: [...s.nextReads.filter((one) => !isOfClient(one)), newest] };
  if (s.round === null) return { state, effects: [] };

  const isRetry = earlier !== undefined || s.round.reads.some(isOfClient);
  return { state, effects: isRetry ? probes(s.round, env) : [] };
}

/**
 * Adds the work for reads that has become possible. A finished round makes room for the next one, which ends at once if
 * this server alone is a majority.
 */
export function advanceReads(step: ServerStep, env: ServiceEnvironment): ServerStep {
  if (env.raft.role !== 'leader') return step;
  return [finishRound, beginRound, finishRound].reduce((before, work) => {
    const { state, effects } = work(before.state, env);
    return { state, effects: [...before.effects, ...effects] };
  }, step);
}

/**
 * Begins a round for all waiting reads, unless one is open.
 *
 * A new leader's `commitIndex` may be below a write that has returned. It catches up with the first entry of the
 * leader's term. No client may ever write, so the leader proposes an empty command, once in each term.
 */
function beginRound(s: State, env: ServiceEnvironment): ServerStep {
  if (s.round !== null || s.nextReads.length === 0) return { state: s, effects: [] };

  const { currentTerm: term, commitIndex: readIndex } = env.raft;
  if (s.appliedTerm !== term) {
    const effects = s.proposedTerm === term ? [] : [propose(null)];
    return { state: { ...s, proposedTerm: term }, effects };
  }
  const number = s.rounds + 1;
  const round = { term, number, readIndex, confirmedBy: [env.id], reads: s.nextReads };
  return { state: { ...s, round, nextReads: [], rounds: number }, effects: probes(round, env) };
}

function probes(round: Round, env: ServiceEnvironment): readonly ServiceEffect[] {
  const probe: Probe = { type: 'probe', term: round.term, round: round.number };
  const silent = env.servers.filter((server) => !round.confirmedBy.includes(server));
  return silent.map((server) => sendPacket(server, probe, env));
}

/**
 * Returns the answer to a probe, or `null` if this server knows a newer term. A newer leader needs the votes of a
 * majority, so at least one server of every majority knows its term.
 */
export function confirmation({ term, round }: Probe, env: ServiceEnvironment): Confirm | null {
  return env.raft.currentTerm > term ? null : { type: 'confirm', term, round };
}

/**
 * Counts a server's confirmation, once. The answer to an earlier round may be older than the election of another
 * leader. The term must match too, because the rounds begin at 1 again after a restart.
 */
export function receiveConfirm(s: State, from: ServerId, confirm: Confirm): State {
  const { round } = s;
  const isForRound = confirm.term === round?.term && confirm.round === round.number;
  if (!isForRound || round.confirmedBy.includes(from)) return s;
  return { ...s, round: { ...round, confirmedBy: [...round.confirmedBy, from] } };
}

/** Answers the reads of the open round, if a majority has confirmed it and the store has caught up. */
function finishRound(s: State, env: ServiceEnvironment): ServerStep {
  const { round } = s;
  if (round === null) return { state: s, effects: [] };

  const isConfirmed = round.confirmedBy.length > env.servers.length / 2;
  if (!isConfirmed || s.lastApplied < round.readIndex) return { state: s, effects: [] };

  const effects = round.reads.map(({ client, number, key }) => {
    const output = lookup(s.replicated.store, key) ?? null;
    return sendPacket(client, { type: 'done', number, output }, env);
  });
  return { state: { ...s, round: null }, effects };
}
