/** The prover reads what TLC reads: each name and each choice has one meaning. */
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, it } from 'vitest';
import { SPEC } from '../../spec-folder.ts';
import { openSolver } from '../proof/solver.ts';
import { parseConfig } from '../syntax/config.ts';
import { EXTENSION_LINKS, RAFT_LINK } from './modules.ts';
import { linkWith, type ModuleEdit } from './plan.test-helper.ts';

const R = String.raw;
const solver = await openSolver();
const JOINT = EXTENSION_LINKS.find(({ of }) => of === 'RaftJoint');
const JOINT_MODELS = ['MCJoint', 'MCJointRivals', 'MCJointRules', 'MCJointShrinks', 'MCJointWide'];

/** Lets Link.tla extend a second module. */
const beside = (text: string, name = 'Other'): ModuleEdit[] => [
  ['Other.tla', '', `---- MODULE ${name} ----\n${text}\n====`],
  ['Link.tla', 'EXTENDS RaftProperties', 'EXTENDS RaftProperties, Other'],
];
const inLink = (text: string): ModuleEdit[] => [['Link.tla', /^(?=UpTo)/m, `${text}\n`]];

// biome-ignore format: One case on each line.
const NAMES: readonly (readonly [string, readonly ModuleEdit[], string])[] = [
  ['an operator of two modules', beside('IsQuorum(some, all) == TRUE'), 'Other gives IsQuorum a second meaning'],
  ['a function of two modules', beside(R`NoIndexes[n \in {}] == 0`), 'this form of definition'],
  ['a constant of two modules', beside('CONSTANT Nil'), 'Other gives Nil a second meaning'],
  ['a variable of two modules', beside('VARIABLE role'), 'Other gives role a second meaning'],
  ['a definition for a constant', beside('Server == {}'), 'Other gives Server a second meaning'],
  ['a variable for a definition', beside('VARIABLE Leader'), 'Other gives Leader a second meaning'],
  ['a named assumption', beside('ASSUME Leader == TRUE'), 'Other gives Leader a second meaning'],
  ['a standard name in another module', beside('Len(s) == 0'), 'Other gives Len a second meaning'],
  ['a standard name in a LET', beside('Mine == LET a <= b == TRUE IN 1 <= 0'), '<= already has a meaning'],
  ['a sign of the language', inLink(R`a \notin b == TRUE`), R`\notin already has a meaning`],
  ['an instance with the name of an operator', [['RaftProperties.tla', /Abstract\b/g, 'Leads']], 'Leads already has a meaning'],
  ['a parameter that shadows', inLink('Mine(log) == log'), 'log already has a meaning'],
  ['a bound name that shadows', inLink(R`Mine(i) == \E i \in Server : TRUE`), 'i already has a meaning'],
  ['a LET that shadows', inLink('Mine == LET Leader == 0 IN Leader'), 'Leader already has a meaning'],
  ['a LOCAL definition', beside('LOCAL Leader == 0'), 'does not support LOCAL'],
  ['an INSTANCE without a name', beside('INSTANCE Naturals'), 'this form of INSTANCE'],
  ['two substitutions', [['Link.tla', 'WITH ', 'WITH role <- role, ']], 'substitutes a name twice'],
  ['a module with the name of another', beside('', 'Raft'), 'must be named Other'],
];

it.each(NAMES)('refuses %s', (_, edits, message) => {
  expect(() => linkWith(edits)).toThrow(message);
});

it('gives a choice in a list another unknown than a choice for each action', () => {
  const { obligations } = linkWith([
    ['Raft.tla', /^Next ==.*?\n\n/ms, 'Next == \\E i \\in Server : Restart(i)\n\n'],
    ['Link.tla', '<<C!AppliedIsLog>>', R`<<C!AppliedIsLog, \E x \in {n \in Nat : n = 0} : <<>> >>`],
    ['Link.tla', /(?<=^ForRestart\(i\) +== ).*/m, R`\E y \in {n \in Nat : n = 1} : Have(y = 0)`],
  ]);
  const claims = obligations.filter(({ clause }) => clause === 'Have');
  expect(claims).toHaveLength(1);
  expect(solver.proveLink(String(claims[0]?.smt), 100_000)).not.toBe('proved');
});

const inModels = (line: string, models = JOINT_MODELS): ModuleEdit[] =>
  models.map((name) => [`${name}.cfg`, 'CONSTANTS', `CONSTANTS ${line}`]);
const RULE: ModuleEdit = ['RaftJoint.tla', /^(?=JointSpec)/m, 'Mine(i, s, n) == {i}\n'];

// biome-ignore format: One case on each line.
const REPLACEMENTS: readonly (readonly [string, readonly ModuleEdit[], string])[] = [
  ['that one model adds', [RULE, ...inModels('Holders <- Mine', ['MCJointWide'])], 'lacks Holders <- Mine'],
  ['that one model lacks', [['MCJointShrinks.cfg', 'Belongs <- JointBelongs', '']], 'MCJointShrinks.cfg lacks Belongs <- JointBelongs'],
  ['that only the models define', inModels('Holders <- MCHolders'), 'does not cover this meaning of Holders'],
  ['by a value', inModels('Leader = "candidate"'), 'does not cover this meaning of Leader'],
  ['of a standard operator', inModels('Cardinality <- Max'), 'does not cover this meaning of Cardinality'],
  ['beside another one', inModels('Belongs <- JointIsVoter'), 'Belongs has two replacements'],
  ['that is replaced itself', inModels('JointBelongs <- JointIsVoter'), 'it is replaced itself'],
  ['that only the link has', [['Link.tla', /^StoredVoters.*/m, ''], ['Raft.tla', /^(?=Spec ==)/m, 'StoredVoters(s) == <<s.servers>>\n']], 'JointLink.tla replaces StoredVoters'],
];

it.each(REPLACEMENTS)('refuses a replacement %s', (_, edits, message) => {
  expect(() => linkWith(edits, JOINT)).toThrow(message);
});

it('proves a module with the replacements that all its models have', () => {
  const { obligations, replacements } = linkWith(
    [
      [
        'RaftJoint.tla',
        /^JointNext ==.*?\n\n/ms,
        'JointNext == \\E i \\in Server : Restart(i)\n\n',
      ],
      [
        'RaftJoint.tla',
        /^(?=JointSpec)/m,
        'Forgets(i) == [currentTerm |-> currentTerm[i], votedFor |-> Nil, log |-> log[i], snapshot |-> snapshot[i]]\n',
      ],
      ...inModels('Disk <- Forgets'),
    ],
    JOINT,
  );
  expect(replacements).toMatchObject({ Belongs: 'JointBelongs', Disk: 'Forgets' });
  const votes = obligations.filter(
    ({ topic, clause }) => topic.name === 'Restart' && clause === 'VotesAreRemembered',
  );
  expect(votes.some(({ smt }) => solver.proveLink(smt) !== 'proved')).toBe(true);
});

it('gives the action of Spec its arguments', () => {
  const usurps = R`\E i \in Server : ~Careful /\ Step(i, [State(i) EXCEPT !.role = Leader], {})`;
  const edits: ModuleEdit[] = [
    ['Raft.tla', /^Next ==.*?\n\n/ms, `Next(Careful) == ${usurps}\n\n`],
    ['Raft.tla', '[Next]_', '[Next(FALSE)]_'],
    ...inLink('Careful == TRUE'),
  ];
  expect(() => linkWith(edits)).toThrow('Step has no steps in Core');
});

it('refuses a property that uses a definition which the link replaces', () => {
  const edits: ModuleEdit[] = [
    ['RaftProperties.tla', /^StateMachineSafety ==.*/m, ''],
    ['RaftProperties.tla', /^(?=TypeOK)/m, 'Some == Snapshot\nStateMachineSafety == Some = {}\n'],
  ];
  expect(() => linkWith(edits, JOINT)).toThrow('JointLink.tla replaces Entry');
});

it.each([
  ['between strings with the signs of a comment', 'A = "(*" IsQuorum <- Always B = "*)"', true],
  ['in a nested comment', R`(* (* *) IsQuorum <- Always \* *) A = 1`, false],
])('reads a replacement %s as TLC does', (_, text, isRead) => {
  const { constants } = parseConfig(`CONSTANTS ${text}`, 'M.cfg');
  expect(constants.some(({ name }) => name === 'IsQuorum')).toBe(isRead);
});

it.each([R`A = "\" (*" IsQuorum <- Always B = "*)"`, R`A = "\\*" IsQuorum <- Always`])(
  'lets no backslash in a string hide the replacement in %s',
  (text) => {
    expect(() => parseConfig(`CONSTANTS ${text}`, 'M.cfg')).toThrow('a string cannot contain');
  },
);

const jar = process.env['TLA2TOOLS_JAR'] ?? '';
if (jar !== '' && !(await execa('java', ['-version'], { reject: false })).failed) {
  it('SANY reads the links without a warning', async () => {
    const roots = [RAFT_LINK, ...EXTENSION_LINKS].map(({ root }) => root);
    const temporary = `-Djava.io.tmpdir=${mkdtempSync(join(tmpdir(), 'raft-sany-'))}`;
    const sany = [temporary, '-cp', jar, 'tla2sany.SANY', ...roots.map((root) => `${root}.tla`)];
    const { all } = await execa('java', sany, { cwd: SPEC, all: true });
    for (const root of roots) expect(all).toContain(`Semantic processing of module ${root}`);
    expect(all).not.toMatch(/warning|error|abort/i);
  });
} else {
  console.log('NOT CHECKED: that SANY reads the links (no Java, or no TLA2TOOLS_JAR).');
}
