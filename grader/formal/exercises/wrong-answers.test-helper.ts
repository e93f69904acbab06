/** Wrong answers, each as an edit of the model solution's definition. */
import { SOLUTION } from './judged.test-helper.ts';

const tla = String.raw;

type WrongAnswer = readonly [name: string, right: string, wrong: string, text?: string];

export function solutionWith([name, right, wrong]: WrongAnswer): string {
  const at = SOLUTION.indexOf(right, SOLUTION.search(new RegExp(`^${name}\\b`, 'm')));
  if (at < 0) throw new Error(`${name} does not contain ${right}`);
  return SOLUTION.slice(0, at) + wrong + SOLUTION.slice(at + right.length);
}

// biome-ignore format: one answer per line
export const WRONG_RULES: readonly WrongAnswer[] = [
  ['IsQuorum', '> Cardinality', '>= Cardinality'],
  ['IsQuorum', tla`supporters \cap servers`, 'supporters'],
  ['IsQuorum', 'Cardinality(servers)', 'Cardinality(Server)'],
  ['VoteFree', tla`\in {Nil, m.from}`, '= Nil'],
  ['VoteFree', tla`\in {Nil, m.from}`, '# m.to'],
  ['LogUpToDate', '> LastTerm', '>= LastTerm'],
  ['LogUpToDate', '>= LastIndex', '> LastIndex'],
  ['LogUpToDate', 'LastIndex(s)', 'Len(s.log)'],
  ['LogUpToDate', tla`m.lastLogTerm = LastTerm(s) /\ `, ''],
  ['UpdateTerm', 'm.term > s', 'm.term >= s'],
  ['UpdateTerm', ', !.votedFor = Nil', ''],
  ['UpdateTerm', 'm.term, !', '@ + 1, !'],
  ['VoteCounts', tla` /\ m.term = s.currentTerm`, ''],
  ['VoteCounts', '= Candidate', '# Follower'],
  ['AgreesAt', tla` /\ TermAt(s, index) = term`, ''],
  ['AgreesAt', 'index < BaseIndex(s)', 'FALSE'],
  ['AgreesAt', '= term', '<= term'],
  ['StoreEntries', 'missing = <<>>', 'FALSE'],
  ['StoreEntries', 'Entries(s, BaseIndex(s), m.prevLogIndex + present)', 's.log'],
  ['FollowerCommit', 'm.prevLogIndex + Len(m.entries)', 'LastIndex(s)'],
  ['FollowerCommit', 'Min', 'Max'],
  ['Holders', 'matchIndex', 'nextIndex'],
  ['Holders', tla`j = i \/ `, ''],
  ['Committable', tla` /\ TermAt(s, n) = s.currentTerm`, ''],
  ['Committable', 'Configuration(s)', 's.snapshot.servers'],
  ['Committable', 'Configuration(s)', tla`Configuration(s) \cup {i}`],
  ['InstalledSnapshot', 'IF keeps', 'IF FALSE'],
  ['InstalledSnapshot', 'IF keeps', 'IF index <= LastIndex(s)'],
  ['DiffersByOne', '= 1', '<= 1'],
  ['DiffersByOne', tla`Cardinality((old \ new) \cup (new \ old)) = 1`, tla`Cardinality(old) - Cardinality(new) \in {-1, 1}`],
];

const TOO_STRONG = 'is FALSE in a state of the correct Raft';

/** The last column is a part of the verdict's text. */
// biome-ignore format: one answer per line
export const WRONG_INVARIANTS: readonly WrongAnswer[] = [
  ['ElectionSafety', tla` /\ currentTerm[i] = currentTerm[j]`, '', TOO_STRONG],
  ['ElectionSafety', '=> i = j', '=> log[i] = log[j]', 'misses HalfIsEnough'],
  ['VotesAreKept', 'currentTerm[m.from] > m.term', 'FALSE', TOO_STRONG],
  ['VotesAreKept', '= m.to', '# Nil', 'misses VotesTwice'],
  ['TermsRise', '<= currentTerm[i]', '>= 0', 'misses GoesBackInTime'],
  ['TermsRise', 'n > 1', 'n = 2', 'misses'],
  ['LogMatching', 'SubSeq(one, 1, n) = SubSeq(other, 1, n)', 'one[n] = other[n]', 'misses ChecksLengthOnly'],
  ['LogMatching', 'WholeLog(j)', 'log[j]', TOO_STRONG],
  ['MatchIndexIsTrue', tla` /\ currentTerm[j] <= currentTerm[i]`, '', TOO_STRONG],
  ['MatchIndexIsTrue', 'WholeLog(j)[n] = WholeLog(i)[n]', 'TRUE', 'misses KeepsConflicts'],
  ['LeaderCompleteness', 'committedIn[n]', 'committed[n].term', TOO_STRONG],
  ['LeaderCompleteness', tla` /\ WholeLog(i)[n] = committed[n]`, '', 'misses VotesByLength, CommitsOldTerms'],
  ['StateMachineSafety', 'applied[i][n] = applied[j][n]', 'applied[i] = applied[j]', TOO_STRONG],
  ['StateMachineSafety', 'applied[i][n] = applied[j][n]', 'applied[i][n].term = applied[j][n].term', 'misses VotesTwice'],
];
