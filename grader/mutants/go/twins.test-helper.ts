/** Wrong Rafts in Go. Each is the Go solution with the bug of a mutant, and has that mutant's id. */
import type { Edit } from '../../grade/sandbox/bundle.ts';
import { editsOf } from '../mutant.ts';

const commit = editsOf('commit.go');
const election = editsOf('election.go');
const log = editsOf('log.go');
const quorum = editsOf('quorum.go');
const snapshot = editsOf('snapshot.go');
const term = editsOf('term.go');

const PERSIST = 's.persistIfChanged(before, false)';

export const goTwins: Readonly<Record<string, readonly Edit[]>> = {
  'counts-a-vote-twice': [
    election(' || slices.Contains(s.VotesGranted, m.From)', ''),
    election('\t"slices"\n\n', ''),
    quorum('inFavour > len(servers)/2', 'len(supporters) > len(servers)/2'),
  ],
  'votes-for-everybody': [election(' && voteFree', ' && (voteFree || true)')],
  // No progress in a scenario has no shortest run, in any language.
  'deposed-leader-sleeps': [term('if lostLead || restart {', 'if !lostLead && restart {')],
  'commits-older-terms-by-counting': [commit(' && s.hasTermAt(n, s.CurrentTerm)', '')],
  // Only the search finds this one.
  'newer-term-restarts-the-timer': [
    term(
      'if lostLead || restart {',
      'if lostLead || restart || s.CurrentTerm > before.CurrentTerm {',
    ),
  ],
  // The persist comes too late.
  'votes-before-it-persists': [
    election(PERSIST, ''),
    election('VoteGranted: grant})', `VoteGranted: grant})\n\t${PERSIST}`),
  ],
  // The persist comes too early: after the new term, but before the vote.
  'own-vote-not-persisted': [
    election('s.persist()', ''),
    election('s.CurrentTerm++', 's.CurrentTerm++\n\ts.VotedFor = ""\n\ts.persist()'),
  ],
  'drops-the-suffix': [
    snapshot('if s.hasTermAt(index, snapshot.LastIncludedTerm) {', 'if false {'),
  ],
  'search-for-a-term-runs-below-the-snapshot': [
    log(
      's.offsetOf(index) > 0 && s.hasTermAt(index-1, term)',
      'index > 1 && s.Log[s.offsetOf(index-1)].Term == term',
    ),
  ],
  'first-servers-elect': [
    election(
      'm.From)\n\tif isQuorum(s.VotesGranted, s.configuration())',
      'm.From)\n\tif isQuorum(s.VotesGranted, s.env.Servers)',
    ),
  ],
  'removed-leader-counts-itself': [
    commit('import "raft/contract"', 'import (\n\t"slices"\n\n\t"raft/contract"\n)'),
    commit(
      '\tif n := ',
      `\tif !slices.Contains(s.configuration(), s.env.ID) {
\t\treached[slices.Index(reached, slices.Min(reached))] = s.lastIndex()
\t}
\tif n := `,
    ),
  ],
};
