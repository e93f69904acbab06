/** A server during one step: a copy of its state that handlers assign to, and the effects so far. */
import type { Bodies, Configuration } from '../../../skeleton/contract/extensions.ts';
import type {
  Effect,
  Environment,
  Message,
  ServerId,
  ServerState,
  TimerName,
} from '../../../skeleton/contract/index.ts';

export const HEARTBEAT_MS = 60;
export const SHORTEST_TIMEOUT_MS = 240;
/** The longest election timeout, in heartbeats. */
export const PATIENCE = 8;

export interface DraftState extends ServerState {
  /** `null` unless this server is asking. */
  readonly preVotes: readonly ServerId[] | null;
  /** A leader's only clock: the number of its heartbeats. */
  readonly now: number;
  readonly heardAt: Readonly<Record<ServerId, number>>;
  /** The `commitIndex` at each of the last heartbeats, oldest first. */
  readonly commits: readonly number[];
  readonly transfer: { readonly to: ServerId; readonly until: number } | null;
  readonly wanted: Bodies['Reconfigure'] | null;
}

type Content<M> = M extends Message ? Omit<M, 'from' | 'to' | 'term'> : never;
type Placed = Required<Configuration> & { readonly index: number };

function placed({ servers, voters = [servers] }: Configuration, index: number): Placed {
  return { servers, voters, index };
}

export class Draft {
  readonly state: { -readonly [K in keyof DraftState]: DraftState[K] };
  readonly env: Environment;
  readonly effects: Effect[] = [];

  constructor(state: DraftState, env: Environment) {
    this.state = { ...state };
    this.env = env;
  }

  get leads(): boolean {
    return this.state.role === 'leader';
  }

  get base(): number {
    return this.state.snapshot?.lastIncludedIndex ?? 0;
  }

  get last(): number {
    return this.base + this.state.log.length;
  }

  /** 0 if the entry is unknown. */
  termAt(index: number): number {
    const { log, snapshot } = this.state;
    return (
      (index === this.base ? snapshot?.lastIncludedTerm : log[index - this.base - 1]?.term) ?? 0
    );
  }

  config(at: number = this.last): Placed {
    for (let index = at; index > this.base; index--) {
      const payload = this.state.log[index - this.base - 1]?.payload;
      if (payload?.kind === 'config') return placed(payload, index);
    }
    return placed(this.state.snapshot ?? this.env, this.base);
  }

  get voters(): ServerId[] {
    return [...new Set(this.config().voters.flat())];
  }

  others(ids: readonly ServerId[] = this.config().servers): ServerId[] {
    return ids.filter((id) => id !== this.env.id);
  }

  /** This server always agrees with itself. */
  hasQuorum(agrees: (id: ServerId) => boolean): boolean {
    return this.config().voters.every(
      (list) => 2 * list.filter((id) => id === this.env.id || agrees(id)).length > list.length,
    );
  }

  mayLead(at: number = this.last): boolean {
    const { voters, index } = this.config(at);
    return (
      voters.flat().includes(this.env.id) ||
      (index > this.state.commitIndex && this.mayLead(index - 1))
    );
  }

  matched(id: ServerId): number {
    return this.state.matchIndex[id] ?? 0;
  }

  send(to: ServerId, content: Content<Message>): void {
    const message = { ...content, from: this.env.id, to, term: this.state.currentTerm };
    this.effects.push({ type: 'send', message });
  }

  tell<N extends keyof Bodies>(to: ServerId, name: N, body: Bodies[N]): void {
    this.send(to, { type: 'Custom', name, body });
  }

  arm(timer: TimerName, ms: number): void {
    this.effects.push({ type: 'setTimer', timer, ms });
  }

  armElection(): void {
    this.arm('election', Math.floor(SHORTEST_TIMEOUT_MS * (1 + this.env.random())));
  }

  set(fields: Partial<DraftState>): void {
    Object.assign(this.state, fields);
  }

  stepDown(): void {
    if (this.leads) this.armElection();
    this.set({ role: 'follower', leaderId: null, preVotes: null, transfer: null, wanted: null });
  }

  /** Adopts a newer term. Returns false for an older one. */
  sees(term: number): boolean {
    if (term > this.state.currentTerm) {
      this.stepDown();
      this.set({ currentTerm: term, votedFor: null });
    }
    return term === this.state.currentTerm;
  }

  commit(upTo: number): void {
    const { state, base } = this;
    state.commitIndex = Math.max(state.commitIndex, upTo);
    for (const entry of state.log.slice(state.lastApplied - base, state.commitIndex - base)) {
      this.effects.push({ type: 'apply', index: ++state.lastApplied, entry });
    }
  }
}
