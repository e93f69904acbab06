import { execa } from 'execa';
import { expect, it } from 'vitest';
import { LONG_MS, shard } from '../../../testing/exam.test-helper.ts';
import { obligationTitle, smtFile } from './obligations.ts';
import { planWith } from './plan.test-helper.ts';
import { openSolver } from './solver.ts';

const solver = await openSolver();
const { obligations, possibilities } = planWith();

/** Edits of Core.tla, each with an obligation that it breaks. */
const BROKEN_RULES: readonly (readonly [string, string, string, string])[] = [
  ['no Figure 8 rule', ' /\\ OfOwnTerm(i, l)', '', 'FirstToLackKnows, within one state'],
  ['no up-to-date check', ' /\\ UpToDate(r.log, log[i])', '', 'VotesRespectAcks, step Vote'],
  [
    'a longer log counts as newer',
    '(TermOf(b) = TermOf(a) /\\ Len(b) <= Len(a))',
    'Len(b) <= Len(a)',
    'VotesRespectAcks, step Vote',
  ],
  ['two votes in a term', ' /\\ VoteFree(i, r)', '', 'OneVoteATerm, step Vote'],
  [
    'no check of prevLogTerm',
    'SameEnd(log[i], prev)',
    'Len(log[i]) = Len(prev)',
    'AllIsWritten, step Extend',
  ],
  [
    'truncates without a conflict',
    ' /\\ Conflicts(m.log, wrong)',
    '',
    'AcksAreKept, step Truncate',
  ],
  [
    'hears an old leader',
    'm.term = term[i]',
    'm.term <= term[i]',
    'MessagesHaveALeader, step Acknowledge',
  ],
  [
    'commits unchecked entries',
    'Has(m.commit, l)',
    'Len(l) <= Len(m.commit)',
    'AppliedIsCommitted, step Learn',
  ],
  ['changes two servers', 'MayFollow(c, d) /\\ ', '', 'ChangesAreCareful, step Write'],
  ['two changes under way', ' /\\ NoChangeUnderWay(i)', '', 'ChangesAreCareful, step Write'],
  [
    'no rule of 2015',
    ' /\\ (JointStep(c, d) \\/ CommittedInOwnTerm(i))',
    '',
    'ChangesAreCareful, step Write',
  ],
  [
    'a crash takes back a vote that was counted',
    'i \\in e.voters => KeepsVote',
    'i = e.leader => KeepsVote',
    'ElectionsHaveVotes, step Relapse',
  ],
];

/** Z3 reaches its limit on this one. `cvc5 --finite-model-find` refutes it. */
const UNDECIDED = 'a longer log counts as newer';

it.each(shard(BROKEN_RULES))(
  'the proof fails for this mistake: %s',
  (name, right, wrong, title) => {
    const broken = planWith(right, wrong).obligations.filter(
      (each) => obligationTitle(each) === title,
    );
    const verdict = name === UNDECIDED ? 'not proved' : 'refuted';
    expect(broken.map(({ smt }) => solver.prove(smt))).toEqual([verdict]);
  },
);

it('the assumptions have a model with Init and with each of the thirteen steps', () => {
  expect(possibilities.filter(({ smt }) => solver.findsModel(smt))).toHaveLength(14);
});

it('the counting assumption of Link.tla holds for any size, and no stronger one does', () => {
  // The number `n_cp` counts the servers that are in c and p only.
  const regions = [...'cdpq'].reduce((all, set) => all.flatMap((n) => [n, n + set]), ['n_']);
  const count = (pattern: RegExp): string =>
    `(+ ${regions.filter((n) => pattern.test(n)).join(' ')})`;
  const denied = (sign: string): string => `
    ${regions.map((n) => `(declare-const ${n} Int) (assert (>= ${n} 0))`).join('\n')}
    (assert (= 0 ${count(/pq/)}))
    (assert (not (${sign} (* 2 (+ ${count(/c.*p/)} ${count(/d.*q/)}))
                          (+ ${count(/c/)} ${count(/d/)} ${count(/_[cd]p?q?$/)}))))`;
  expect(['<=', '<'].map(denied).map(solver.prove)).toEqual(['proved', 'refuted']);
});

it.each(
  shard([
    String.raw`\A a \in Log : Near(Config(a), Config(a))`,
    String.raw`\A a, b \in Log : a \preceq b => Len(a) <= Len(b)`,
    String.raw`\A c, d \in Electorate : JointStep(c, d) => MayFollow(c, d)`,
    String.raw`\A c \in Electorate : ~JointStep(c, c)`,
    String.raw`\A a, b \in Log : a \preceq b /\ b \preceq a => a = b`,
  ]),
)('the hardest lemmas survive one more true fact: %s', (fact) => {
  const plan = planWith(/MayFollow\(c, d\) => Near\(c, d\)\n/, `$&    /\\ ${fact}\n`);
  const own = plan.obligations.filter((each) =>
    /^FirstToLack(IsKnown|Knows),/.test(obligationTitle(each)),
  );
  expect(own.map(({ smt }) => solver.prove(smt))).toEqual(['proved', 'proved']);
});

it('the solver gives no verdict on an input with an error', () => {
  expect(() => solver.prove('(assert false) (assert unknown)')).toThrow('Z3 refuses its input');
});

if ((await execa('cvc5', ['--version'], { reject: false })).failed) {
  process.stderr.write('\nNOT CHECKED: THE PROOF BY A SECOND SOLVER: cvc5 is missing.\n\n');
} else {
  it('cvc5 proves the same obligations', { timeout: LONG_MS }, async () => {
    const chosen = shard(obligations);
    const flags = ['--lang=smt2', '--full-saturate-quant', '--rlimit-per=20000000'];
    const { stdout } = await execa('cvc5', flags, {
      input: smtFile(chosen, obligationTitle, 'UF'),
      lines: true,
    });
    expect(chosen.filter((_, n) => stdout[n] !== 'unsat').map(obligationTitle)).toEqual([]);
    expect(stdout).toHaveLength(chosen.length);
  });
}
