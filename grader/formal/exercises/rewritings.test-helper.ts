/**
 * More correct answers to each exercise, in the format of `moduleWith`. Those of an invariant include every
 * fair reading of its sentence: a made-up state counts only if they all agree on it.
 */
const tla = String.raw;

// biome-ignore format: TLA+ is laid out by hand
export const REWRITINGS: Readonly<Record<string, readonly string[]>> = {
  IsQuorum: [
    tla`Cardinality(supporters \cap servers) > Cardinality(servers) \div 2`,
    tla`Cardinality(servers \ supporters) < Cardinality({j \in servers : j \in supporters})`,
    tla`\E some \in SUBSET servers : some \subseteq supporters /\ Cardinality(some) * 2 >= Cardinality(servers) + 1`,
    tla`RECURSIVE Size(_)
Size(set) == IF set = {} THEN 0 ELSE 1 + Size(set \ {CHOOSE x \in set : TRUE})
---
Size(servers) < Size(supporters \intersect servers) * 2`,
    '¬(Cardinality(servers) ≥ 2 * Cardinality(servers ∩ supporters))',
  ],
  VoteFree: [
    tla`s.votedFor = Nil \/ s.votedFor = m.from`,
    's.votedFor # Nil => m.from = s.votedFor',
    tla`~\E j \in Server \ {m.from} : s.votedFor = j`,
    'CASE s.votedFor = Nil -> TRUE [] OTHER -> s["votedFor"] = m["from"]',
    tla`m.term = s.currentTerm /\ {s.votedFor} \subseteq {m.from, Nil}`,
  ],
  LogUpToDate: [
    'IF m.lastLogTerm = LastTerm(s) THEN m.lastLogIndex >= LastIndex(s) ELSE m.lastLogTerm > LastTerm(s)',
    tla`m.lastLogTerm >= LastTerm(s) /\ (m.lastLogTerm = LastTerm(s) => LastIndex(s) \in 0..m.lastLogIndex)`,
    tla`Before(a, b) == a[1] < b[1] \/ (a[1] = b[1] /\ a[2] < b[2])
---
~Before(<<m.lastLogTerm, m.lastLogIndex>>, <<LastTerm(s), LastIndex(s)>>)`,
    tla`LET mine == Max({s.snapshot.lastIncludedTerm} \cup {s.log[k].term : k \in DOMAIN s.log})
    IN m.lastLogTerm - mine > 0 \/ (mine = m.lastLogTerm /\ m.lastLogIndex + 1 > LastIndex(s))`,
    'm.lastLogTerm > LastTerm(s) ∨ (LastIndex(s) ≤ m.lastLogIndex ∧ LastTerm(s) = m.lastLogTerm)',
  ],
  UpdateTerm: [
    'IF m.term <= s.currentTerm THEN s ELSE [BecomeFollower(s) EXCEPT !.votedFor = Nil, !.currentTerm = m.term]',
    'CASE s.currentTerm < m.term -> BecomeFollower([s EXCEPT !.currentTerm = m.term, !.votedFor = Nil]) [] OTHER -> s',
    tla`LET isNew == m.term > s.currentTerm
    IN [IF isNew THEN BecomeFollower(s) ELSE s EXCEPT !.currentTerm = Max({@, m.term}), !.votedFor = IF isNew THEN Nil ELSE @]`,
    'IF m.term > s.currentTerm THEN [currentTerm |-> m.term, votedFor |-> Nil] @@ BecomeFollower(s) ELSE s',
    tla`[f \in DOMAIN s |-> CASE m.term <= s.currentTerm -> s[f] [] f = "currentTerm" -> m.term [] f = "votedFor" -> Nil [] OTHER -> BecomeFollower(s)[f]]`,
  ],
  VoteCounts: [
    tla`m.voteGranted = TRUE /\ s.currentTerm = m.term /\ s.role = "candidate"`,
    tla`~(s.role \in {Follower, Leader} \/ m.term < s.currentTerm \/ ~m.voteGranted)`,
    'IF s.role = Candidate THEN <<m.term, m.voteGranted>> = <<s.currentTerm, TRUE>> ELSE FALSE',
    tla`m.type = "RequestVoteResponse" /\ m.voteGranted /\ m.term >= s.currentTerm /\ s.role = Candidate`,
    's.role = Candidate ∧ m.voteGranted ∧ ¬(m.term ≠ s.currentTerm)',
  ],
  AgreesAt: [
    'IF index > LastIndex(s) THEN FALSE ELSE IF index < BaseIndex(s) THEN TRUE ELSE TermAt(s, index) = term',
    tla`index >= BaseIndex(s) => TermAt(s, index) = term /\ index <= LastIndex(s)`,
    tla`index = 0 \/ index < BaseIndex(s) \/ \E n \in BaseIndex(s)..LastIndex(s) : n = index /\ TermAt(s, n) = term`,
    tla`CASE index < BaseIndex(s) -> TRUE [] index = BaseIndex(s) -> s.snapshot.lastIncludedTerm = term
      [] index > LastIndex(s) -> FALSE [] OTHER -> EntryAt(s, index).term = term`,
    tla`<<index, term>> \in {<<n, TermAt(s, n)>> : n \in BaseIndex(s)..LastIndex(s)} \cup ((0..BaseIndex(s) - 1) \X Nat)`,
  ],
  StoreEntries: [
    tla`LET new == {k \in DOMAIN m.entries : ~AgreesAt(s, m.prevLogIndex + k, m.entries[k].term)}
    IN IF new = {} THEN s.log
       ELSE SubSeq(s.log, 1, m.prevLogIndex + Min(new) - 1 - BaseIndex(s)) \o SubSeq(m.entries, Min(new), Len(m.entries))`,
    tla`RECURSIVE Store(_, _, _)
Store(s, index, rest) ==
    IF rest = <<>> THEN s.log
    ELSE IF AgreesAt(s, index, Head(rest).term) THEN Store(s, index + 1, Tail(rest))
    ELSE Entries(s, BaseIndex(s), index - 1) \o rest
---
Store(s, m.prevLogIndex + 1, m.entries)`,
    tla`LET last == m.prevLogIndex + Len(m.entries)
    IN IF m.entries = <<>> \/ AgreesAt(s, last, m.entries[Len(m.entries)].term) THEN s.log
       ELSE [k \in 1..last - BaseIndex(s) |->
                IF k + BaseIndex(s) <= m.prevLogIndex THEN s.log[k] ELSE m.entries[k + BaseIndex(s) - m.prevLogIndex]]`,
    tla`LET whole == s.snapshot.data \o s.log
        told == SubSeq(whole, 1, m.prevLogIndex) \o m.entries
        kept == IF Len(told) <= Len(whole) /\ SubSeq(whole, 1, Len(told)) = told THEN whole ELSE told
    IN SubSeq(kept, BaseIndex(s) + 1, Len(kept))`,
    tla`LET after[k \in 0..Len(m.entries)] ==
            IF k = 0 THEN s
            ELSE LET t == after[k - 1]
                 IN IF AgreesAt(t, m.prevLogIndex + k, m.entries[k].term) THEN t
                    ELSE [t EXCEPT !.log = Append(Entries(t, BaseIndex(t), m.prevLogIndex + k - 1), m.entries[k])]
    IN after[Len(m.entries)].log`,
  ],
  FollowerCommit: [
    'IF m.leaderCommit > s.commitIndex THEN Min({m.leaderCommit, m.prevLogIndex + Len(m.entries)}) ELSE s.commitIndex',
    'Max({s.commitIndex, Min({Len(m.entries) + m.prevLogIndex, m.leaderCommit})})',
    tla`Max((0..m.leaderCommit) \cap (0..m.prevLogIndex + Len(m.entries)))`,
    'LET last == m.prevLogIndex + Len(m.entries) IN IF last < m.leaderCommit THEN last ELSE m.leaderCommit',
    'Min({m.leaderCommit, LastIndex(s), m.prevLogIndex + Cardinality(DOMAIN m.entries)})',
  ],
  Holders: [
    tla`{i} \cup {j \in Server : index <= s.matchIndex[j]}`,
    tla`Server \ {j \in Server \ {i} : s.matchIndex[j] < index}`,
    tla`{j \in DOMAIN s.matchIndex : [s.matchIndex EXCEPT ![i] = LastIndex(s)][j] >= index}`,
    tla`UNION {IF j = i \/ index \in 1..s.matchIndex[j] THEN {j} ELSE {} : j \in Server}`,
    '{j ∈ Server : j ≠ i ⇒ s.matchIndex[j] > index - 1}',
  ],
  Committable: [
    tla`{n \in BaseIndex(s) + 1..LastIndex(s) : n > s.commitIndex /\ EntryAt(s, n).term = s.currentTerm /\ IsQuorum(Holders(i, s, n), Configuration(s))}`,
    tla`{n \in 1..LastIndex(s) : TermAt(s, n) = s.currentTerm /\ n > s.commitIndex /\ \E q \in SUBSET Configuration(s) :
        2 * Cardinality(q) > Cardinality(Configuration(s)) /\ \A j \in q \ {i} : s.matchIndex[j] >= n}`,
    tla`LET open == s.commitIndex + 1..LastIndex(s)
    IN {n \in open : IsQuorum(Holders(i, s, n), Configuration(s))} \ {n \in open : TermAt(s, n) < s.currentTerm}`,
    tla`{n \in {BaseIndex(s) + k : k \in {p \in DOMAIN s.log : s.log[p].term = s.currentTerm}} :
        n > s.commitIndex /\ IsQuorum(Holders(i, s, n) \cap Configuration(s), Configuration(s))}`,
    tla`LET top == Max({s.commitIndex} \cup {n \in s.commitIndex + 1..LastIndex(s) : IsQuorum(Holders(i, s, n), Configuration(s))})
    IN {n \in s.commitIndex + 1..top : AgreesAt(s, n, s.currentTerm)}`,
  ],
  InstalledSnapshot: [
    tla`LET n == m.snapshot.lastIncludedIndex
        t == [s EXCEPT !.snapshot = m.snapshot, !.applied = m.snapshot.data, !.commitIndex = n, !.log = <<>>]
    IN IF n < LastIndex(s) /\ TermAt(s, n) = m.snapshot.lastIncludedTerm THEN [t EXCEPT !.log = Entries(s, n, LastIndex(s))] ELSE t`,
    tla`[s EXCEPT !.commitIndex = Len(m.snapshot.data), !.applied = m.snapshot.data, !.snapshot = m.snapshot,
        !.log = IF AgreesAt(s, BaseIndex(m), m.snapshot.lastIncludedTerm) THEN SubSeq(@, BaseIndex(m) - BaseIndex(s) + 1, Len(@)) ELSE <<>>]`,
    tla`LET whole == s.snapshot.data \o s.log
        n == Len(m.snapshot.data)
        rest == IF n <= Len(whole) /\ SubSeq(whole, 1, n) = m.snapshot.data THEN SubSeq(whole, n + 1, Len(whole)) ELSE <<>>
    IN [s EXCEPT !.log = rest, !.snapshot = m.snapshot, !.commitIndex = Max({@, n}), !.applied = m.snapshot.data]`,
    tla`LET n == m.snapshot.lastIncludedIndex
        kept == IF AgreesAt(s, n, m.snapshot.lastIncludedTerm) THEN LastIndex(s) - n ELSE 0
    IN [log |-> [k \in 1..kept |-> EntryAt(s, n + k)], snapshot |-> m.snapshot, commitIndex |-> n, applied |-> m.snapshot.data] @@ s`,
    tla`LET new == m.snapshot
        n == new.lastIncludedIndex
    IN [s EXCEPT !.snapshot = new, !.commitIndex = n, !.applied = @ \o SubSeq(new.data, s.commitIndex + 1, n),
                 !.log = IF ~AgreesAt(s, n, new.lastIncludedTerm) THEN <<>> ELSE Entries(s, n, LastIndex(s))]`,
  ],
  DiffersByOne: [
    tla`\E j \in Server : (j \notin old /\ new = old \cup {j}) \/ (j \in old /\ new = old \ {j})`,
    tla`Cardinality(old \cup new) = Cardinality(old \cap new) + 1`,
    tla`Cardinality({j \in Server : ~(j \in old <=> j \in new)}) = 1`,
    tla`(old \subseteq new \/ new \subseteq old) /\ Cardinality(old) - Cardinality(new) \in {-1, 1}`,
    tla`old # new /\ \E j \in old \cup new : old \ {j} = new \ {j}`,
  ],
  ElectionSafety: [
    tla`~\E i, j \in Server : i # j /\ role[i] = Leader /\ role[j] = Leader /\ currentTerm[i] = currentTerm[j]`,
    tla`LET leaders == {i \in Server : role[i] = Leader} IN Cardinality({currentTerm[i] : i \in leaders}) = Cardinality(leaders)`,
    tla`\A t \in 1..Max({currentTerm[i] : i \in Server}) : Cardinality({i \in Server : role[i] = Leader /\ currentTerm[i] = t}) <= 1`,
    tla`\A <<i, j>> \in Server \X Server : {role[i], role[j]} = {Leader} /\ i # j => currentTerm[i] # currentTerm[j]`,
    '∀ i ∈ Server : role[i] = Leader ⇒ ∀ j ∈ Server \\ {i} : currentTerm[j] = currentTerm[i] ⇒ role[j] ≠ Leader',
    tla`\A i, j \in {k \in Server : role[k] \notin {Follower, Candidate}} : currentTerm[i] < currentTerm[j] \/ currentTerm[j] < currentTerm[i] \/ i = j`,
    tla`\A some \in SUBSET {i \in Server : role[i] = Leader} : Cardinality(some) = 2 => Cardinality({currentTerm[i] : i \in some}) = 2`,
  ],
  VotesAreKept: [
    tla`\A m \in {v \in messages : v.type = "RequestVoteResponse"} : m.voteGranted /\ currentTerm[m.from] <= m.term => currentTerm[m.from] = m.term /\ votedFor[m.from] = m.to`,
    tla`~\E m \in messages : "voteGranted" \in DOMAIN m /\ m.voteGranted /\ (currentTerm[m.from] < m.term \/ (currentTerm[m.from] = m.term /\ votedFor[m.from] # m.to))`,
    tla`\A i \in Server, m \in messages : m.from = i /\ m.type = "RequestVoteResponse" /\ m.voteGranted => IF currentTerm[i] = m.term THEN votedFor[i] = m.to ELSE currentTerm[i] > m.term`,
    tla`Kept(m) == currentTerm[m.from] > m.term \/ <<currentTerm[m.from], votedFor[m.from]>> = <<m.term, m.to>>
---
{m \in messages : m.type = "RequestVoteResponse" /\ m.voteGranted /\ ~Kept(m)} = {}`,
    tla`\A m \in messages : m.type # "RequestVoteResponse" \/ ~m.voteGranted \/ (m.term <= currentTerm[m.from] /\ (m.term = currentTerm[m.from] => m.to = votedFor[m.from]))`,
    tla`\A i, j \in Server : \A t \in 1..Max({0} \cup {m.term : m \in messages}) :
        [type |-> "RequestVoteResponse", from |-> i, to |-> j, term |-> t, voteGranted |-> TRUE] \in messages => t < currentTerm[i] \/ (t = currentTerm[i] /\ votedFor[i] = j)`,
  ],
  TermsRise: [
    tla`\A i \in Server : \A a, b \in DOMAIN log[i] : (a <= b => log[i][a].term <= log[i][b].term) /\ log[i][a].term <= currentTerm[i]`,
    tla`\A i \in Server : LET t == [n \in DOMAIN WholeLog(i) |-> WholeLog(i)[n].term] \o <<currentTerm[i]>> IN \A n \in 2..Len(t) : t[n - 1] <= t[n]`,
    tla`RECURSIVE Rises(_, _, _)
Rises(from, rest, to) == IF rest = <<>> THEN from <= to ELSE from <= Head(rest).term /\ Rises(Head(rest).term, Tail(rest), to)
---
\A i \in Server : Rises(snapshot[i].lastIncludedTerm, log[i], currentTerm[i])`,
    tla`\A i \in Server : LET s == [log |-> log[i], snapshot |-> snapshot[i]]
                      IN LastTerm(s) <= currentTerm[i] /\ \A n \in BaseIndex(s) + 1..LastIndex(s) : TermAt(s, n - 1) <= TermAt(s, n)`,
    tla`\A i \in Server : \A n \in DOMAIN WholeLog(i) : WholeLog(i)[n].term = Min({currentTerm[i]} \cup {WholeLog(i)[k].term : k \in n..Len(WholeLog(i))})`,
    // The snapshot counts for the current term, but not for the order.
    tla`\A i \in Server : snapshot[i].lastIncludedTerm <= currentTerm[i] /\ \A k \in DOMAIN log[i] : log[i][k].term <= (IF k = Len(log[i]) THEN currentTerm[i] ELSE log[i][k + 1].term)`,
  ],
  LogMatching: [
    tla`\A i, j \in Server : \A n \in DOMAIN WholeLog(i) \cap DOMAIN WholeLog(j) : WholeLog(i)[n].term = WholeLog(j)[n].term => \A k \in 1..n : WholeLog(i)[k] = WholeLog(j)[k]`,
    tla`InLog(s) == BaseIndex(s) + 1..LastIndex(s)
---
\A a, b \in {[log |-> log[i], snapshot |-> snapshot[i]] : i \in Server} : \A n, k \in InLog(a) \cap InLog(b) : k <= n /\ TermAt(a, n) = TermAt(b, n) => EntryAt(a, k) = EntryAt(b, k)`,
    tla`\A a, b \in {WholeLog(i) : i \in Server} : \A n \in 1..Min({Len(a), Len(b)}) : a[n].term = b[n].term => a[n] = b[n] /\ (n > 1 => a[n - 1].term = b[n - 1].term)`,
    tla`LET starts == UNION {{SubSeq(WholeLog(i), 1, n) : n \in 1..Len(WholeLog(i))} : i \in Server}
    IN Cardinality({<<Len(p), p[Len(p)].term>> : p \in starts}) = Cardinality(starts)`,
    tla`~\E i, j \in Server : \E n \in 1..Len(WholeLog(i)), k \in 1..Len(WholeLog(j)) : k <= n /\ n <= Len(WholeLog(j)) /\ WholeLog(i)[n].term = WholeLog(j)[n].term /\ WholeLog(i)[k] # WholeLog(j)[k]`,
    tla`\A i, j \in Server : i # j => \A n \in 1..Min({Len(WholeLog(i)), Len(WholeLog(j))}), t \in 1..Max({currentTerm[k] : k \in Server}) : WholeLog(i)[n].term = t /\ WholeLog(j)[n].term = t => SubSeq(WholeLog(i), 1, n) = SubSeq(WholeLog(j), 1, n)`,
    tla`\A a, b \in {WholeLog(i) : i \in Server} : LET n == Max({0} \cup {k \in DOMAIN a \cap DOMAIN b : a[k].term = b[k].term}) IN SubSeq(a, 1, n) = SubSeq(b, 1, n)`,
  ],
  MatchIndexIsTrue: [
    tla`\A i \in Server : role[i] = Leader => \A j \in Server \ {i} : currentTerm[j] > currentTerm[i] \/ (matchIndex[i][j] <= Len(WholeLog(j)) /\ SubSeq(WholeLog(j), 1, matchIndex[i][j]) = SubSeq(WholeLog(i), 1, matchIndex[i][j]))`,
    tla`\A i, j \in Server : \A n \in 1..matchIndex[i][j] : currentTerm[j] <= currentTerm[i] => n \in DOMAIN WholeLog(j) /\ WholeLog(j)[n] = WholeLog(i)[n]`,
    tla`Shared(a, b) == Max({n \in 0..Min({Len(a), Len(b)}) : SubSeq(a, 1, n) = SubSeq(b, 1, n)})
---
\A i, j \in Server : role[i] = Leader /\ currentTerm[j] <= currentTerm[i] => matchIndex[i][j] <= Shared(WholeLog(i), WholeLog(j))`,
    tla`\A i, j \in Server : role[i] = Leader /\ currentTerm[i] >= currentTerm[j] =>
        \A n \in 1..matchIndex[i][j] : LET s == [log |-> log[j], snapshot |-> snapshot[j]]
                                       IN n <= BaseIndex(s) \/ (n <= LastIndex(s) /\ EntryAt(s, n) = WholeLog(i)[n])`,
    tla`\A i \in {k \in Server : role[k] = Leader} : \A n \in DOMAIN WholeLog(i) : \A j \in Holders(i, [matchIndex |-> matchIndex[i]], n) :
        currentTerm[j] > currentTerm[i] \/ (Len(WholeLog(j)) >= n /\ WholeLog(j)[n] = WholeLog(i)[n])`,
    // A server has an entry at any index.
    tla`\A i, j \in Server : role[i] = Leader /\ currentTerm[j] <= currentTerm[i] => \A n \in 1..matchIndex[i][j] : \E k \in DOMAIN WholeLog(j) : WholeLog(j)[k] = WholeLog(i)[n]`,
    // The leader's entries are those after its snapshot.
    tla`\A i, j \in Server : role[i] = Leader /\ currentTerm[j] <= currentTerm[i] => \A n \in snapshot[i].lastIncludedIndex + 1..matchIndex[i][j] : n <= Len(WholeLog(j)) /\ WholeLog(j)[n] = WholeLog(i)[n]`,
    // A leader keeps a matchIndex only for the servers of its configuration.
    tla`\A i \in Server : role[i] = Leader => \A j \in Configuration([log |-> log[i], snapshot |-> snapshot[i]]) \ {i} : currentTerm[j] <= currentTerm[i] => \A n \in 1..matchIndex[i][j] : n <= Len(WholeLog(j)) /\ WholeLog(j)[n] = WholeLog(i)[n]`,
  ],
  LeaderCompleteness: [
    tla`\A n \in DOMAIN committed : \A i \in Server : role[i] # Leader \/ currentTerm[i] <= committedIn[n] \/ (n \in DOMAIN WholeLog(i) /\ committed[n] = WholeLog(i)[n])`,
    tla`\A i \in Server : role[i] = Leader => \A n \in DOMAIN committed : committedIn[n] < currentTerm[i] => \E k \in DOMAIN WholeLog(i) : k = n /\ WholeLog(i)[k] = committed[n]`,
    tla`\A i \in Server : role[i] = Leader => LET n == Max({0} \cup {k \in DOMAIN committedIn : committedIn[k] < currentTerm[i]})
                                          IN n <= Len(WholeLog(i)) /\ SubSeq(WholeLog(i), 1, n) = SubSeq(committed, 1, n)`,
    tla`\A i \in Server, n \in DOMAIN committed : role[i] = Leader /\ committedIn[n] < currentTerm[i] =>
        LET s == [log |-> log[i], snapshot |-> snapshot[i]] IN n <= BaseIndex(s) \/ (n <= LastIndex(s) /\ EntryAt(s, n) = committed[n])`,
    tla`Pairs(list) == {<<n, list[n]>> : n \in DOMAIN list}
---
\A i \in Server : role[i] = Leader => {p \in Pairs(committed) : committedIn[p[1]] < currentTerm[i]} \subseteq Pairs(WholeLog(i))`,
    // An entry is in a log at any index.
    tla`\A i \in Server, n \in DOMAIN committed : role[i] = Leader /\ committedIn[n] < currentTerm[i] => committed[n] \in {WholeLog(i)[k] : k \in DOMAIN WholeLog(i)}`,
    tla`\A n \in DOMAIN committed : \A t \in committedIn[n] + 1..Max({currentTerm[i] : i \in Server}) : \A i \in Server : role[i] = Leader /\ currentTerm[i] = t => n <= Len(WholeLog(i)) /\ WholeLog(i)[n] = committed[n]`,
  ],
  StateMachineSafety: [
    tla`\A i \in Server : Len(applied[i]) <= Len(committed) /\ applied[i] = SubSeq(committed, 1, Len(applied[i]))`,
    tla`\A i, j \in Server : \A n \in DOMAIN applied[i] \cap DOMAIN applied[j] : applied[i][n] = applied[j][n]`,
    tla`\A i, j \in Server : Len(applied[i]) <= Len(applied[j]) => SubSeq(applied[j], 1, Len(applied[i])) = applied[i]`,
    tla`\A n \in 1..Max({commitIndex[i] : i \in Server}) : Cardinality({applied[i][n] : i \in {j \in Server : commitIndex[j] >= n}}) = 1`,
    tla`\E i \in Server : \A j \in Server : \A n \in DOMAIN applied[j] : n <= Len(applied[i]) /\ applied[i][n] = applied[j][n]`,
    tla`\A i, j \in Server : \A n \in DOMAIN committed : n <= Len(applied[i]) /\ n <= Len(applied[j]) => applied[i][n] = applied[j][n]`,
    // A server has applied its log up to its commitIndex.
    tla`\A i, j \in Server : \A n \in 1..Min({commitIndex[i], commitIndex[j]}) : WholeLog(i)[n] = WholeLog(j)[n]`,
  ],
};
