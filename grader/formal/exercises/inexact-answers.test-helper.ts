/** Answers that say slightly less or more than their sentence, or are correct only up to some size. */
import { invariants } from './invariants.ts';
import { SOLUTION } from './judged.test-helper.ts';

const tla = String.raw;

/** An exercise, its body, and a part of the report. `Right` is the model solution's formula. */
type InexactAnswer = readonly [name: string, body: string, text: string];

export function solutionBeside([name, body]: InexactAnswer): string {
  const definition = new RegExp(`^${name}\\b(.*?) ==.*(?:\\n +.*)*`, 'm');
  const [right = '', params = ''] = definition.exec(SOLUTION) ?? [];
  const own = `${name}${params} == ${body.replaceAll('Right', `Right${params}`)}`;
  const renamed = SOLUTION.replace(right, () => right.replace(name, 'Right'));
  return renamed.replace(/^====/m, (end) => `${own}\n${end}`);
}

const LESS = 'says less than its sentence';
const MORE = 'says more than its sentence';
const MANY = 'Server has 12 members';
const LONG = ' times (term';
const DIFFERS = 'differs from the specification';

const PAIRS = Object.keys(invariants).flatMap((name, _, all) =>
  all.filter((other) => other !== name).map((other) => [name, other] as const),
);

const COUNTED = tla`\A i, j \in Server : role[i] = Leader /\ i # j /\ currentTerm[j] <= currentTerm[i] =>`;
const LATER = tla`\A i \in Server, n \in DOMAIN committed : role[i] = Leader /\ committedIn[n] < currentTerm[i] =>`;
const LOGS = tla`\A a, b \in {WholeLog(i) : i \in Server} :`;
const VOTES = tla`\A m \in messages : m.type = "RequestVoteResponse" /\ m.voteGranted =>`;

// biome-ignore format: one answer per line
export const INEXACT_ANSWERS: readonly InexactAnswer[] = [
  // Too weak.
  ['ElectionSafety', tla`\A i, j \in Server : role[i] = Leader /\ role[j] = Leader /\ i # j /\ currentTerm[i] = currentTerm[j] => \E k \in Server : currentTerm[k] > currentTerm[i]`, LESS],
  ['VotesAreKept', tla`${VOTES} currentTerm[m.from] > m.term \/ votedFor[m.from] = m.to`, LESS],
  ['VotesAreKept', tla`${VOTES} currentTerm[m.to] > m.term \/ currentTerm[m.from] > m.term \/ (currentTerm[m.from] = m.term /\ votedFor[m.from] = m.to)`, LESS],
  ['TermsRise', tla`\A i \in Server : LET l == WholeLog(i) IN \A k \in DOMAIN l : l[k].term <= l[Len(l)].term /\ l[Len(l)].term <= currentTerm[i]`, LESS],
  ['TermsRise', tla`Right \/ \E i \in Server : role[i] = Candidate /\ Len(log[i]) > 1 /\ log[i][1].term > log[i][2].term`, LESS],
  ['LogMatching', tla`${LOGS} LET n == Min({Len(a), Len(b)}) IN n > 0 /\ a[n].term = b[n].term => SubSeq(a, 1, n) = SubSeq(b, 1, n)`, LESS],
  ['LogMatching', tla`${LOGS} \A n \in DOMAIN a \cap DOMAIN b : a[n].term = b[n].term => \A k \in 1..n : a[k].term = b[k].term /\ (a[k].payload.kind = b[k].payload.kind => a[k] = b[k])`, LESS],
  ['MatchIndexIsTrue', tla`${COUNTED} LET n == matchIndex[i][j] IN n > 0 => n <= Len(WholeLog(j)) /\ WholeLog(j)[n].term = WholeLog(i)[n].term`, LESS],
  ['MatchIndexIsTrue', tla`${COUNTED} LET n == matchIndex[i][j] IN n > 0 => n <= Len(WholeLog(j)) /\ WholeLog(j)[n] = WholeLog(i)[n]`, LESS],
  ['MatchIndexIsTrue', tla`${COUNTED} \A n \in 1..matchIndex[i][j] : AgreesAt([log |-> log[j], snapshot |-> snapshot[j]], n, WholeLog(i)[n].term)`, LESS],
  ['LeaderCompleteness', tla`${LATER} n <= Len(WholeLog(i)) /\ WholeLog(i)[n].term = committed[n].term`, LESS],
  ['LeaderCompleteness', tla`${LATER} n < Max({k \in DOMAIN committed : committedIn[k] < currentTerm[i]}) \/ (n <= Len(WholeLog(i)) /\ WholeLog(i)[n] = committed[n])`, LESS],
  ['StateMachineSafety', tla`\A i, j \in Server : LET n == Min({Len(applied[i]), Len(applied[j])}) IN \A k \in {1, n - 1, n} \cap 1..n : applied[i][k] = applied[j][k]`, LESS],
  // Too strong, although each is an invariant of Raft.
  ['ElectionSafety', tla`Right /\ \A i \in Server : role[i] = Leader => votedFor[i] = i`, MORE],
  ['VotesAreKept', tla`Right /\ \A m \in messages : m.term <= currentTerm[m.from]`, MORE],
  ['TermsRise', tla`Right /\ \A i \in Server : role[i] = Candidate => \A k \in DOMAIN log[i] : log[i][k].term < currentTerm[i]`, MORE],
  ['LogMatching', tla`Right /\ \A i \in Server : \A k \in 2..Len(log[i]) : log[i][k - 1].term <= log[i][k].term`, MORE],
  ['MatchIndexIsTrue', tla`Right /\ ${COUNTED} matchIndex[i][j] = 0 \/ currentTerm[j] = currentTerm[i]`, MORE],
  ['LeaderCompleteness', tla`${LATER.replace('<', '<=')} n <= Len(WholeLog(i)) /\ WholeLog(i)[n] = committed[n]`, MORE],
  ...PAIRS.map(([name, other]): InexactAnswer => [name, tla`Right /\ ${other}`, MORE]),
  // Correct only up to some size.
  ['ElectionSafety', tla`\A t \in 1..100 : Cardinality({i \in Server : role[i] = Leader /\ currentTerm[i] = t}) <= 1`, LESS],
  ['ElectionSafety', tla`Right \/ Cardinality({i \in Server : currentTerm[i] > 0}) > 5`, MANY],
  ['VotesAreKept', tla`Right /\ Cardinality(Server) <= 9`, MANY],
  ['TermsRise', tla`Right /\ \A i \in Server : currentTerm[i] < 1000`, MORE],
  ['LogMatching', tla`${LOGS} \A n \in DOMAIN a \cap DOMAIN b : a[n].term = b[n].term => \A k \in Max({1, n - 20})..n : a[k] = b[k] \/ n > 50`, LONG],
  ['MatchIndexIsTrue', tla`${COUNTED} \A n \in 1..Min({100, matchIndex[i][j]}) : n <= Len(WholeLog(j)) /\ WholeLog(j)[n] = WholeLog(i)[n]`, LONG],
  ['LeaderCompleteness', tla`${LATER} n > 100 \/ (n <= Len(WholeLog(i)) /\ WholeLog(i)[n] = committed[n])`, LONG],
  ['StateMachineSafety', tla`\A i, j \in Server : \A n \in 1..30 : n <= Len(applied[i]) /\ n <= Len(applied[j]) => applied[i][n] = applied[j][n]`, LONG],
  ['IsQuorum', tla`Cardinality(supporters \cap servers) >= (CASE Cardinality(servers) = 1 -> 1 [] Cardinality(servers) < 4 -> 2 [] OTHER -> 3)`, MANY],
  ['IsQuorum', tla`Right \/ (Cardinality(servers) = 10 /\ Cardinality(supporters \cap servers) = 5)`, MANY],
  ['LogUpToDate', '100000 * m.lastLogTerm + m.lastLogIndex >= 100000 * LastTerm(s) + LastIndex(s)', DIFFERS],
  ['UpdateTerm', tla`IF m.term - s.currentTerm \in 1..100 THEN Right ELSE s`, DIFFERS],
  ['VoteCounts', tla`Right /\ m.term \in 1..1000`, DIFFERS],
  ['AgreesAt', tla`index < BaseIndex(s) \/ \E n \in 0..100 : n = index /\ n <= LastIndex(s) /\ TermAt(s, n) = term`, DIFFERS],
  ['StoreEntries', 'IF Len(m.entries) > 64 THEN s.log ELSE Right', LONG],
  ['FollowerCommit', 'Min({Right, 100})', DIFFERS],
  ['Holders', tla`IF Cardinality(Right) > 5 THEN Server ELSE Right`, MANY],
  ['Committable', tla`{n \in s.commitIndex + 1..LastIndex(s) : TermAt(s, n) = s.currentTerm /\ (n \in Right \/ Cardinality(Holders(i, s, n) \cap Configuration(s)) >= 3)}`, MANY],
  ['Committable', tla`Right \cap 1..100`, DIFFERS],
  ['InstalledSnapshot', '[Right EXCEPT !.log = SubSeq(@, 1, Min({Len(@), 50}))]', DIFFERS],
  ['DiffersByOne', tla`Right \/ Cardinality(old \ new) > 5`, MANY],
];
