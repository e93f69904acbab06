import { expect, it } from 'vitest';
import { planWith } from './plan.test-helper.ts';

const END = /^(?=THEOREM S24)/m;
const GUARD = 'term[i] < t\n';
const S4 = "Next => OneVoteATerm'";
const SEND = '\\/ Send(i)';

// biome-ignore format: One case on each line.
const WRONG: readonly (readonly [string, string | RegExp, string, string])[] = [
  ['a lemma that uses itself', 'TermsDoNotFork => LogMatching', 'Basics => LogMatching', 'LogMatching is used before'],
  ['a circle', 'T4 == ', 'T4 == ConfigsAreNear /\\ ', 'ConfigsAreNear is used before'],
  ['a missing theorem', 'THEOREM S4 ==', 'S4 ==', 'OneVoteATerm has no theorem'],
  ['a goal without a theorem', /THEOREM S24.*/, '', 'LeaderAppendOnly has no theorem'],
  ['a goal of four properties', 'Figure3 == ElectionSafety /\\', 'Figure3 ==', 'Figure3 lacks ElectionSafety'],
  ['a lemma that holds only before steps', 'T7 == ', 'T7 == Next /\\ ', 'not proved for every state'],
  ['a false hypothesis', S4, `FALSE /\\ ${S4}`, 'anything but a name'],
  ['a primed hypothesis', S4, `OneVoteATerm' /\\ ${S4}`, 'anything but a name'],
  ['an unproved hypothesis without a name', END, 'THEOREM Init => LogMatching\n', 'Init has no theorem'],
  ['an invariant without Next', S4, "OneVoteATerm'", 'needs the hypothesis Next'],
  ['ASSUME', END, 'ASSUME FALSE\n', 'ASSUME in Proof.tla'],
  ['ASSUME and PROVE', END, 'THEOREM ASSUME TRUE PROVE FALSE\n', 'does not support assume prove'],
  ['a false induction', 'k < n => P(k)', 'k <= n => P(k)', 'expected Induction(S, P(_)) =='],
  ['induction on logs', 'Induction(Term,', 'Induction(Log,', 'needs a sort of numbers'],
  ['an assumption about a state', 'Ordered(Term)', 'votes = {}', 'votes is not defined'],
  ['a sort that may be empty', /^Index +== Nat/m, 'Index == {}', 'expected one of the sorts'],
  ['a signature for some arguments', 'Near(c, d) \\in', 'Near(c, c) \\in', 'write a signature as'],
  ['a variable without a type', 'VARIABLES term,', 'VARIABLES extra, term,', 'extra has no type'],
  ['an open variable', '<<log, network, history>>', '<<network, history>>', 'Follow leaves log open'],
  ['two values', '<<log, network, history>>', '<<log, term, network, history>>', 'term a second value'],
  ['a step that Next lacks', SEND, '', 'Next lacks the step Send'],
  ['a guard in Next', SEND, `${SEND} /\\ FALSE`, 'named steps in Next'],
  ['a narrow range in Next', 'new \\in Log :', 'new \\in written :', 'expected a sort or a set of messages'],
  ['a fixed argument in Next', ': Extend(i, m, prev, upTo)', ': Extend(i, m, prev, prev)', 'must be the bound names'],
  ['a shadowed name', GUARD, '\\E log \\in Log : TRUE\n', 'log already has a meaning'],
  ['a prime in a guard', GUARD, "term'[i] < t\n", 'a prime here'],
  ['a wrong type', '[term EXCEPT ![i] = t]', '[term EXCEPT ![i] = i]', 'expected Term, found Server'],
  ['an argument outside the domain', GUARD, 'term[t] < t\n', 'expected Server, found Term'],
  ['an order of servers', GUARD, 'i < i\n', 'expected a number'],
  ['a field twice', GUARD, '[a |-> TRUE, a |-> FALSE].a\n', 'a field twice'],
  ['arithmetic', GUARD, 'term[i] + 1 = t\n', 'does not support +'],
  ['CHOOSE', GUARD, 'CHOOSE b \\in BOOLEAN : b\n', 'does not support CHOOSE'],
];

it.each(WRONG)('refuses %s, with its place', (_, right, wrong, message) => {
  const place = expect.objectContaining({ file: expect.stringMatching(/^\w+\.tla$/) });
  const complaints = [
    expect.objectContaining({ at: place, message: expect.stringContaining(message) }),
  ];
  expect(() => planWith(right, wrong)).toThrow(expect.objectContaining({ complaints }));
});
