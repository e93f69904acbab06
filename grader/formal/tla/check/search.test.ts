import { describe, expect, it } from 'vitest';
import { check, modelOf, numbers } from '../model.test-helper.ts';
import { reportLines } from '../report.ts';
import { search } from './search.ts';

const counter = `EXTENDS Naturals
VARIABLE n
Init == n = 0
Up == n < 3 /\\ n' = n + 1
Next == Up
Small == n < 2
Rises == [][n' > n]_n
StaysSmall == [][n' < 3]_n
Spec == Init /\\ [][Next]_n /\\ WF_n(Next)`;

/** Two-phase commit: resource managers commit or abort together. */
const commit = `EXTENDS TLC
CONSTANT Manager
VARIABLES state, decided, sent
vars == <<state, decided, sent>>
Init == state = [m \\in Manager |-> "working"] /\\ decided = "no" /\\ sent = {}
Prepare(m) ==
  /\\ state[m] = "working"
  /\\ state' = [state EXCEPT ![m] = "prepared"]
  /\\ sent' = sent \\cup {m}
  /\\ UNCHANGED decided
Decide == decided = "no" /\\ sent = Manager /\\ decided' = "commit" /\\ UNCHANGED <<state, sent>>
GiveUp == decided = "no" /\\ decided' = "abort" /\\ UNCHANGED <<state, sent>>
Obey(m) ==
  /\\ decided # "no"
  /\\ state[m] # decided
  /\\ state' = [state EXCEPT ![m] = decided]
  /\\ UNCHANGED <<decided, sent>>
Next == Decide \\/ GiveUp \\/ \\E m \\in Manager : Prepare(m) \\/ Obey(m)
Spec == Init /\\ [][Next]_vars
Consistent == ~\\E a, b \\in Manager : state[a] = "abort" /\\ state[b] = "commit"
Symmetry == Permutations(Manager)
View == <<state, decided>>`;

const managers = 'CONSTANT Manager = {a, b, c}\nSPECIFICATION Spec\nCHECK_DEADLOCK FALSE\n';

describe('a search', () => {
  it('finds every state, and counts as TLC does', async () => {
    const report = await check(counter, 'SPECIFICATION Spec\nCHECK_DEADLOCK FALSE');
    expect(report.outcome).toEqual({ kind: 'holds' });
    expect(numbers(report)).toEqual([4, 4, 4]);
  });

  it('ignores fairness, which forbids no state', async () => {
    const text = `${counter}\nFair(i) == WF_n(Up /\\ n = i)
EachFair == Init /\\ [][Next]_n /\\ \\A i \\in 0..2 : Fair(i) /\\ SF_n(Up)`;
    const report = await check(text, 'SPECIFICATION EachFair\nCHECK_DEADLOCK FALSE');
    expect(numbers(report)).toEqual([4, 4, 4]);
    expect(report.unchecked).toEqual([]);
  });

  it('finds a deadlock, with the steps that lead to it', async () => {
    const { outcome } = await check(counter, 'INIT Init\nNEXT Next');
    expect(outcome).toMatchObject({ kind: 'deadlock' });
    expect('trace' in outcome && outcome.trace.map(({ values }) => values)).toEqual([
      [0],
      [1],
      [2],
      [3],
    ]);
  });

  it('finds a shortest counterexample to an invariant', async () => {
    const { outcome } = await check(counter, 'SPECIFICATION Spec\nINVARIANT Small');
    expect(outcome).toEqual({
      kind: 'invariant',
      property: 'Small',
      reason: 'n < 2 is false',
      trace: [
        { action: null, values: [0] },
        { action: 'Up', values: [1] },
        { action: 'Up', values: [2] },
      ],
    });
  });

  it('checks every step', async () => {
    const config = 'SPECIFICATION Spec\nCHECK_DEADLOCK FALSE\nPROPERTIES Rises StaysSmall';
    const { outcome } = await check(counter, config);
    expect(outcome).toMatchObject({ kind: 'step', property: 'StaysSmall' });
    expect('trace' in outcome && outcome.trace.length).toBe(4);
  });

  it('counts the states of each action', async () => {
    const report = await check(commit, managers);
    expect(report.coverage.map(({ name }) => name)).toEqual([
      'Decide',
      'GiveUp',
      'Prepare',
      'Obey',
    ]);
    expect(report.coverage.reduce((sum, { distinct }) => sum + distinct, 1)).toBe(
      report.counts.distinct,
    );
  });

  it('checks a state that violates the constraint, but not the states after it', async () => {
    const config = 'SPECIFICATION Spec\nCHECK_DEADLOCK FALSE\nCONSTRAINT Small';
    expect(numbers(await check(counter, config))).toEqual([3, 2, 2]);
    const { outcome } = await check(counter, `${config}\nINVARIANT Small`);
    expect(outcome.kind).toBe('invariant');
  });

  it('leaves out steps that an action constraint forbids', async () => {
    const text = `${counter}\nNotToThree == n' # 3`;
    const report = await check(text, 'INIT Init\nNEXT Next\nACTION_CONSTRAINT NotToThree');
    expect(numbers(report)).toEqual([4, 3, 3]);
  });

  it('stops at the limit of states', async () => {
    const report = search(await modelOf({ M: counter }, 'INIT Init\nNEXT Next'), { stateLimit: 2 });
    expect(reportLines(report)[0]).toBe(
      'The search stopped at the limit of 2 states and found no violation so far.',
    );
  });

  it('reports an expression without a value, with a trace', async () => {
    const text = `EXTENDS Naturals\nVARIABLE n\nInit == n = 2\nNext == n' = 10 \\div n - 5`;
    const { outcome } = await check(text, 'INIT Init\nNEXT Next');
    expect(outcome).toMatchObject({ kind: 'error', trace: [{ values: [2] }, { values: [0] }] });
    expect('error' in outcome && outcome.error.message).toBe(
      'M.tla, line 5, column 14: the divisor is 0; it must be greater than 0',
    );
  });

  it('refuses a step that gives a variable no value', async () => {
    const text = "VARIABLES a, b\nInit == a = 1 /\\ b = 1\nNext == a' = 2";
    const { outcome } = await check(text, 'INIT Init\nNEXT Next');
    expect(outcome).toMatchObject({
      kind: 'error',
      error: { reason: 'b has no value in the next state' },
    });
  });
});

describe('a search has fewer states, and the same result,', () => {
  it('with SYMMETRY and VIEW', async () => {
    expect(numbers(await check(commit, managers))).toEqual([178, 80, 8]);
    expect(numbers(await check(commit, `${managers}SYMMETRY Symmetry`))).toEqual([63, 28, 8]);
    expect(numbers(await check(commit, `${managers}VIEW View`))).toEqual([115, 43, 8]);
    const both = `${managers}SYMMETRY Symmetry\nVIEW View`;
    expect(numbers(await check(commit, both))).toEqual([48, 18, 8]);
  });
});

describe('modules', () => {
  it('an instance replaces variables by expressions', async () => {
    const clock =
      "EXTENDS Naturals\nCONSTANT Max\nVARIABLE t\nInit == t = 0\nTick == t' = (t + 1) % Max";
    const text = `EXTENDS Naturals
VARIABLES hour
Clock(m) == INSTANCE Clock WITH t <- hour, Max <- m
Twelve == Clock(12)!Init /\\ [][Clock(12)!Tick]_hour
Init == hour = 0
Next == hour' = (hour + 1) % 12`;
    const config = 'INIT Init\nNEXT Next\nPROPERTY Twelve';
    const report = search(await modelOf({ M: text, Clock: clock }, config));
    expect(report.outcome.kind).toBe('holds');
    expect(numbers(report)).toEqual([13, 12, 12]);
  });

  it('a configuration replaces a definition, wherever it is used', async () => {
    const text =
      "EXTENDS Naturals\nVARIABLE n\nTwo == 2\nLimit == Two\nFive == 5\nInit == n = 0\nNext == n < Limit /\\ n' = n + 1";
    const report = await check(
      text,
      'INIT Init\nNEXT Next\nCHECK_DEADLOCK FALSE\nCONSTANT Two <- Five',
    );
    expect(report.counts.distinct).toBe(6);
  });

  it('ENABLED is TRUE if the action has a next state', async () => {
    const text = `${counter}\nCanGoOn == n < 3 <=> ENABLED Up`;
    const report = await check(text, 'SPECIFICATION Spec\nCHECK_DEADLOCK FALSE\nINVARIANT CanGoOn');
    expect(report.outcome.kind).toBe('holds');
  });

  it('an assumption must hold', async () => {
    const text =
      "EXTENDS Naturals\nCONSTANT N\nASSUME N > 3\nVARIABLE n\nInit == n = N\nNext == n' = n";
    await expect(check(text, 'INIT Init\nNEXT Next\nCONSTANT N = 3')).rejects.toThrow(
      'M.tla, line 4, column 8: this assumption does not hold',
    );
  });
});

describe('a property with liveness', () => {
  const live = [
    '<>(n = 1)',
    '[]<>(n = 1)',
    '[](n = 0 => <>(n = 1))',
    'n = 0 ~> n = 1',
    '~[](n = 0)',
    '\\A i \\in 1..2 : n = i \\/ []<><<Next>>_n',
    'LET late == 7 IN IF n = late THEN <>(n = 1) ELSE [](n = 0)',
    'WF_n(Next)',
    'LET Ends == <>(n = 1) IN Ends',
    'CASE 1 = 1 -> <>(n = 1) [] OTHER -> TRUE',
    'Same(<>(n = 1))',
  ];

  it.each(live)('%s is left out, and the others are checked', async (formula) => {
    const text = `${counter}\nSame(F) == F\nLive == ${formula}\nMore == <>[](n = 2)`;
    const report = await check(text, 'INIT Init\nNEXT Next\nPROPERTIES Live More StaysSmall');
    expect(report.unchecked).toEqual(['Live', 'More']);
    expect(report.outcome).toMatchObject({ kind: 'step', property: 'StaysSmall' });
    expect(reportLines(report)).toContain('Not checked: Live, More. Only TLC checks liveness.');
  });

  it('is checked except for its liveness', async () => {
    const text = `${counter}\nBoth == StaysSmall /\\ <>(n = 1)`;
    const { outcome, unchecked } = await check(text, 'SPECIFICATION Spec\nPROPERTY Both');
    expect(outcome).toMatchObject({ kind: 'step', property: 'Both' });
    expect(unchecked).toEqual(['Both']);
  });

  it('can be fairness that is written as temporal formulas', async () => {
    const text = `${counter}\nFair == \\/ []<>(n = 2)\n        \\/ []<><<Next>>_n\nMore == Spec /\\ Fair`;
    const report = await check(text, 'SPECIFICATION More\nCHECK_DEADLOCK FALSE');
    expect(numbers(report)).toEqual([4, 4, 4]);
  });

  it('hides no other error', async () => {
    const text = `${counter}\nLive == <>(n = 1)\nBad == n = Unknown`;
    const config = 'INIT Init\nNEXT Next\nINVARIANT Bad\nPROPERTY Live';
    await expect(check(text, config)).rejects.toThrow(/: Unknown is not defined here$/);
  });
});

describe('errors that are found before the search', () => {
  const refused: readonly (readonly [string, string])[] = [
    ["Next == n' = 1.5", 'M.tla, line 4, column 14: a number with a fraction is not supported'],
    ["Next == \\E x : n' = x", 'M.tla, line 4, column 9: the quantifier \\E without a set'],
    ["Next == n' = Unknown", 'M.tla, line 4, column 14: Unknown is not defined here'],
    ["Next == n' = n''", 'a prime is not allowed here: there is no next state'],
    ["F(x) == x\nNext == n' = F(1, 2)", 'M.tla, line 5, column 14: F takes 1 argument, but gets 2'],
  ];
  it('an action under \\A, with the variable that it assigns', async () => {
    const text = `VARIABLES n, m
Set(x) == n' = x
Init == n = 0 /\\ m = 0
Next == m' = 1 /\\ \\A x \\in {1, 2} : \\/ Set(x)
                                   \\/ UNCHANGED m`;
    await expect(check(text, 'INIT Init\nNEXT Next')).rejects.toThrow(
      /^M.tla, line 5, column 19: an action under \\A is not supported: it assigns n once for each element$/,
    );
  });

  it('but not a comparison under \\A of a variable that already has a value', async () => {
    const text = "VARIABLE n\nInit == n = 0\nNext == n' = 1 /\\ \\A x \\in {1} : n' = x";
    const report = await check(text, 'INIT Init\nNEXT Next');
    expect(report.outcome.kind).toBe('holds');
  });

  it('a specification with other restrictions than Init and Next', async () => {
    const message = 'in SPECIFICATION, only Init, [][Next]_v and liveness are supported';
    const demands = ['[](n < 2)', '\\A i \\in 1..2 : [][n < i]_n'];
    for (const demand of demands) {
      const text = `${counter}\nMore == Init /\\ [][Next]_n /\\ ${demand}`;
      await expect(check(text, 'SPECIFICATION More')).rejects.toThrow(message);
    }
  });

  for (const [text, message] of refused) {
    it(message, async () => {
      const module = `VARIABLE n\nInit == n = 0\n${text}`;
      await expect(check(module, 'INIT Init\nNEXT Next')).rejects.toThrow(message);
    });
  }

  it('liveness as an invariant', async () => {
    const text = `${counter}\nLive == <>(n = 1)`;
    await expect(check(text, 'INIT Init\nNEXT Next\nINVARIANT Live')).rejects.toThrow(
      'the temporal operator <> (eventually) is only allowed in SPECIFICATION and PROPERTIES',
    );
  });

  it('a syntax error, with its place', async () => {
    await expect(check('VARIABLE n\nInit == n = = 0', 'INIT Init\nNEXT Init')).rejects.toThrow(
      'M.tla, line 3',
    );
  });

  it('a configuration with unknown names', async () => {
    const text = "VARIABLE n\nInit == n = 0\nNext == n' = n";
    await expect(check(text, 'INIT Init\nNEXT Next\nINVARIANT Gone')).rejects.toThrow(
      'M.cfg, line 3, column 11: Gone is not defined here',
    );
    await expect(check(text, 'INIT Init\nNEXT Next\nPOSTCONDITION A')).rejects.toThrow(
      'POSTCONDITION is not supported',
    );
  });
});
