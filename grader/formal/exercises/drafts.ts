/**
 * Drafts small clusters at random: an orderly one, and then a few edits that no Raft need make. The method knows no
 * invariant. Few edits mean that a draft often violates a sentence in only one place, which a weak formula can miss.
 */
import type { ServerId } from '../../../skeleton/contract/index.ts';
import type { Stream } from '../../sim/random.ts';

export interface DraftEntry {
  readonly term: number;
  /** `null` for a no-op. */
  readonly command: string | null;
}

export interface DraftServer {
  readonly id: ServerId;
  readonly role: string;
  term: number;
  votedFor: ServerId | null;
  /** From index 1 on. */
  entries: readonly DraftEntry[];
  readonly matchIndex: Map<ServerId, number>;
}

export interface DraftMessage {
  readonly from: ServerId;
  readonly to: ServerId;
  term: number;
  readonly isVote: boolean;
}

export interface ClusterDraft {
  readonly servers: readonly DraftServer[];
  readonly messages: readonly DraftMessage[];
  readonly committed: readonly DraftEntry[];
  readonly committedIn: readonly number[];
}

export function draftOf(random: Stream, cast: readonly ServerId[]): ClusterDraft {
  const draft = orderly(random, cast);
  for (const edit of EDITS) {
    while (random.chance(0.35)) edit(random, random.pick(draft.servers), draft);
  }
  return draft;
}

/** A cluster in which all logs are parts of one history. */
function orderly(random: Stream, cast: readonly ServerId[]): ClusterDraft {
  const upTo = (most: number): number => (random.chance(0.6) ? most : random.int(0, most));
  let [term, commitTerm] = [1, 1];
  const history = Array.from({ length: random.int(1, cast.length + 1) }, (_, at) => {
    term += random.int(0, 1);
    return { term, command: `v${at + 1}` };
  });
  const servers = cast.map((id): DraftServer => {
    const entries = history.slice(0, upTo(history.length));
    const role = random.pick(['leader', 'leader', 'follower', 'follower', 'candidate']);
    const votedFor = role === 'follower' ? random.pick([null, ...cast]) : id;
    const term = (entries.at(-1)?.term ?? 1) + random.int(0, 2);
    return { id, role, term, votedFor, entries, matchIndex: new Map() };
  });
  for (const { entries, matchIndex } of servers) {
    for (const other of servers) {
      matchIndex.set(other.id, upTo(Math.min(entries.length, other.entries.length)));
    }
  }
  const messages = Array.from({ length: random.int(0, 3) }, (): DraftMessage => {
    const { id, term, votedFor } = random.pick(servers);
    const others = cast.filter((other) => other !== id);
    const to = others.find((other) => other === votedFor) ?? random.pick(others);
    const isVote = random.chance(to === votedFor ? 0.8 : 0.3);
    return { from: id, to, term: Math.max(1, term - random.int(0, 1)), isVote };
  });
  const committed = history.slice(0, upTo(history.length));
  const committedIn = committed.map((entry) => {
    commitTerm = Math.max(commitTerm, entry.term + random.pick([0, 0, 1]));
    return commitTerm;
  });
  return { servers, messages, committed, committedIn };
}

type DraftEdit = (random: Stream, server: DraftServer, draft: ClusterDraft) => void;

/** One edit for each part of a server. */
const EDITS: readonly DraftEdit[] = [
  ofEntry((random, entry) => ({ ...entry, term: near(random, entry.term) })),
  ofEntry((random, entry) => ({ ...entry, command: random.pick([null, 'w1', 'w2']) })),
  (random, server) => {
    const kept = server.entries.slice(0, random.int(0, server.entries.length));
    server.entries = [...kept, { term: server.term, command: `w${kept.length + 1}` }];
  },
  (random, server) => {
    server.term = near(random, server.term);
  },
  (random, server, { servers }) => {
    server.votedFor = random.pick([null, ...servers.map(({ id }) => id)]);
  },
  (random, { entries, matchIndex }, { servers }) => {
    matchIndex.set(random.pick(servers).id, random.int(0, entries.length));
  },
  (random, { id }, { messages }) => {
    const sent = messages.find(({ from }) => from === id);
    if (sent !== undefined) sent.term = near(random, sent.term);
  },
];

function ofEntry(changed: (random: Stream, entry: DraftEntry) => DraftEntry): DraftEdit {
  return (random, server) => {
    const place = random.int(0, server.entries.length - 1);
    server.entries = server.entries.map((one, at) => (at === place ? changed(random, one) : one));
  };
}

function near(random: Stream, term: number): number {
  return Math.max(1, term + random.pick([-2, -1, -1, 1, 1, 2]));
}
