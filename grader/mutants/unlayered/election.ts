/** Pre-votes and votes. A server leads or has a lease exactly if it has a `leaderId`. */
import type { Bodies, Named } from '../../../skeleton/contract/extensions.ts';
import type {
  RequestVoteRequest,
  RequestVoteResponse,
  ServerId,
} from '../../../skeleton/contract/index.ts';
import { lead } from './leader.ts';
import type { Draft } from './server.ts';

type LogEnd = Bodies['PreVoteRequest'];

const logEnd = (s: Draft): LogEnd => ({ lastLogIndex: s.last, lastLogTerm: s.termAt(s.last) });
const isUpToDate = (s: Draft, end: LogEnd): boolean =>
  (end.lastLogTerm - s.termAt(s.last) || end.lastLogIndex - s.last) >= 0;

export function ask(s: Draft): void {
  if (s.leads) return;
  s.stepDown();
  s.armElection();
  if (!s.mayLead()) return;
  s.state.preVotes = [];
  for (const id of s.others(s.voters)) s.tell(id, 'PreVoteRequest', logEnd(s));
  countPreVote(s, s.env.id);
}

export function onPreVoteRequest(s: Draft, m: Named<'PreVoteRequest'>): void {
  const granted = !s.state.leaderId && s.sees(m.term) && isUpToDate(s, m.body);
  if (granted || m.term < s.state.currentTerm) s.tell(m.from, 'PreVoteResponse', { granted });
}

export function countPreVote(s: Draft, from: ServerId): void {
  if (!s.state.preVotes) return;
  const granted = new Set([...s.state.preVotes, from]);
  s.state.preVotes = [...granted];
  if (s.hasQuorum((id) => granted.has(id))) campaign(s);
}

export function campaign(s: Draft): void {
  if (!s.mayLead()) return;
  s.sees(s.state.currentTerm + 1);
  s.set({ role: 'candidate', votedFor: s.env.id, votesGranted: [] });
  s.armElection();
  for (const id of s.others(s.voters)) s.send(id, { type: 'RequestVoteRequest', ...logEnd(s) });
  countVote(s, s.env.id);
}

function countVote(s: Draft, from: ServerId): void {
  s.state.votesGranted = [...new Set([...s.state.votesGranted, from])];
  if (s.hasQuorum((id) => s.state.votesGranted.includes(id))) lead(s);
}

export function onVoteRequest(s: Draft, m: RequestVoteRequest): void {
  if (s.state.leaderId && !s.config().servers.includes(m.from)) return;
  const voteGranted = s.sees(m.term) && (s.state.votedFor ?? m.from) === m.from && isUpToDate(s, m);
  if (voteGranted) {
    s.state.votedFor = m.from;
    s.armElection();
  }
  s.send(m.from, { type: 'RequestVoteResponse', voteGranted });
}

export function onVoteResponse(s: Draft, m: RequestVoteResponse): void {
  if (s.sees(m.term) && s.state.role === 'candidate' && m.voteGranted) countVote(s, m.from);
}
