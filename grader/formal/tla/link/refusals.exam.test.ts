import { expect, it } from 'vitest';
import { shard } from '../../../testing/exam.test-helper.ts';
import { linkWith, type ModuleEdit } from './plan.test-helper.ts';

const R = String.raw;

/** Leaves one short action in `Next`, or this one. */
const only = (action = R`\E i \in Server : Restart(i)`): ModuleEdit => [
  'Raft.tla',
  /^Next ==.*?\n\n/ms,
  `Next == ${action}\n\n`,
];
const guard = (text: string): ModuleEdit => only(R`\E i \in Server : (${text}) /\ Restart(i)`);
const steps = (text: string): ModuleEdit[] => [
  only(),
  ['Link.tla', /(?<=^ForRestart\(i\) +== ).*/m, text],
];

// biome-ignore format: One case on each line.
const WRONG: readonly (readonly [string, readonly ModuleEdit[], string])[] = [
  ['an action without steps', [only(R`\E i \in Server : Step(i, State(i), {})`)], 'Step has no steps in Core'],
  ['an action without a name', [only('UNCHANGED vars')], 'this action has no name'],
  ['an open variable', [only(), ['Raft.tla', /^.*votedFor' .*\n/m, '']], 'Restart leaves votedFor open'],
  ['an open first value', [['Raft.tla', R`/\ messages = {}`, '']], 'Init leaves messages open'],
  ['a short subscript', [['Raft.tla', '[][Next]_vars', '[][Next]_messages']], 'the subscript lacks the variable'],
  ['a variable without a coupling', [['Link.tla', /^.*votesGranted \\in.*\n/m, '']], 'votesGranted has no value here'],
  ['a missing assumption', [['RaftProperties.tla', R` /\ Nil \notin Server`, '']], R`needs ASSUME Nil \notin Server`],
  ['a false counting assumption', [['Link.tla', ' <= Cardinality(c)', ' < Cardinality(c)']], 'needs ASSUME'],
  ['a new constant', [['Raft.tla', 'CONSTANTS', 'CONSTANTS Limit,']], 'the constant Limit'],
  ['an instance of another module', [['Link.tla', 'INSTANCE Proof', 'INSTANCE Core']], 'is not defined'],
  ['a variable that Core shares with Raft', [['Link.tla', 'role <- coreRole, ', '']], 'one for one'],
  ['other servers in Core', [['Link.tla', 'WITH ', 'WITH Server <- InitialServers, ']], 'the constant Server'],
  ['a lemma without a theorem', steps('<<C!Types>>'), 'neither a step of Core nor a proved lemma'],
  ['a property of steps as a lemma', steps('<<C!LeaderAppendOnly>>'), 'neither a step of Core nor'],
  ['a step among the lemmas', [['Link.tla', 'C!AppliedFits>>', 'C!Follow(Nil, 0, <<>>)>>']], 'may list only lemmas'],
  ['another CHOOSE', [guard(R`(CHOOSE j \in Server : TRUE) = i`)], 'another CHOOSE'],
  ['the maximum of an infinite set', [guard('Max(Nat) = 0')], 'may be infinite'],
  ['the size of a set with Nil', [guard('Cardinality({Nil}) = 0')], 'other sets than of servers'],
  ['a number that JavaScript rounds', [guard('2000000000 * 2000000000 = 0')], 'such a large number'],
  ['a comparison of two types', [guard('role[i] = 0')], 'a comparison of Text and Int'],
  ['a union with Nil', [guard(R`Nil \in UNION {{Nil}}`)], 'other sets than of servers'],
  ['a record that only some paths take for an entry', [guard(R`\E k \in Server : k \in {j \in {i} : "payload" \notin DOMAIN <<IF j = i THEN [term |-> 0] ELSE [payload |-> 0]>>[1]}`)], 'other records than entries'],
  ['a CHOOSE that compares with an undefined set', [guard(R`LET S == {1, 2} IN (CHOOSE a \in S : \A b \in <<S>>[2] : b <= a) # 2`)], 'anything but a name'],
  ['a new meaning of Cardinality', [['Raft.tla', 'Sequences, FiniteSets', 'Sequences\nIsFiniteSet(S) == TRUE\nCardinality(S) == 1']], 'Cardinality already has a meaning'],
  ['an undefined Entry', [['RaftProperties.tla', '[term : Nat,', '[term : <<Nat>>[2],']], 'an Entry that may have no value'],
  ['a prime before its value', [only(R`\E i \in Server : role'[i] # Leader /\ Restart(i)`)], 'role has no value here'],
];

it.each(shard(WRONG, WRONG.slice(0, 3)))('refuses %s, with its place', (_, edits, message) => {
  const at = expect.objectContaining({ file: expect.stringMatching(/^\w+\.tla$/) });
  const complaint = expect.objectContaining({ at, message: expect.stringContaining(message) });
  const complaints = expect.arrayContaining([complaint]);
  expect(() => linkWith(edits)).toThrow(expect.objectContaining({ complaints }));
});
