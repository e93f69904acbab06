/** The default check finds mistakes in the steps of the extensions, and passes harmless new steps. */
import { expect, it } from 'vitest';
import { shard } from '../../../testing/exam.test-helper.ts';
import { checkModel } from '../check/check.ts';
import { outcomeLine } from '../report.ts';
import { edited, read } from './default-check.test-helper.ts';
import { defaultJobs } from './default-check.ts';
import { loadJob } from './embedded.ts';
import { familyOf } from './models.ts';

const jobs = await defaultJobs('spec');
const [VIOLATED, UNTAKEN, PASSES] = [/does not hold/, /No walk could take .* line \d+/, /^$/];

type Edit = readonly [family: 'Joint' | 'Steady', right: string, wrong: string];

const added = (family: Edit[0], step: string): Edit => [
  family,
  `${family}Next ==\n`,
  `${family}Next ==\n    \\/ \\E i \\in Server : LET s == State(i) IN ${step}\n`,
];

const stepsDownAs = (state: string): Edit => [
  'Steady',
  'SteppedDown(s) == BecomeFollower(s)',
  `SteppedDown(s) == LET open == {n \\in ConfigIndexes(s) : n > s.commitIndex} IN BecomeFollower(${state})`,
];

const FORCES = String.raw`\E c \in SUBSET Server : Leads(s) /\ i \in c /\ Step(i, Reconfigured(i, s, c, <<c>>), {})`;
const RESIGNS = String.raw`Leads(s) /\ Step(i, BecomeFollower(s), {})`;

const cases: readonly (readonly [string, RegExp, Edit])[] = [
  ['a leader forces any voters', VIOLATED, added('Joint', FORCES)],
  [
    'a leader that steps down drops an uncommitted change',
    VIOLATED,
    stepsDownAs('IF open = {} THEN s ELSE [s EXCEPT !.log = ReplaceAfter(s, Min(open) - 1, <<>>)]'),
  ],
  [
    'a leader that steps down drops the entries behind its snapshot',
    VIOLATED,
    stepsDownAs('IF BaseIndex(s) = 0 THEN s ELSE [s EXCEPT !.log = <<>>]'),
  ],
  [
    'a server with a snapshot drops its log when it learns a term',
    VIOLATED,
    [
      'Steady',
      'Step(i, UpdateTerm(State(i), m), {})',
      'Step(i, [UpdateTerm(State(i), m) EXCEPT !.log = IF BaseIndex(State(i)) > 0 THEN <<>> ELSE @], {})',
    ],
  ],
  [
    'a server forgets its vote after a restart from a joint snapshot',
    VIOLATED,
    added(
      'Joint',
      String.raw`Len(VotersOf(s.snapshot)) = 2 /\ s.role = Follower /\ s.commitIndex = BaseIndex(s) /\ Step(i, [s EXCEPT !.votedFor = Nil], {})`,
    ),
  ],
  [
    'a change has no guard during a transfer',
    VIOLATED,
    ['Steady', 'MayAppend(i) /\\ \\E servers', '\\E servers'],
  ],
  [
    'a handler waits for a signal that nobody sends',
    UNTAKEN,
    [
      'Steady',
      'HandleSignal(m) ==\n',
      'HandleSignal(m) ==\n    \\/ m.type = "Abdicate" /\\ CheckQuorum(m.to)\n',
    ],
  ],
  ['an action is never enabled', UNTAKEN, added('Joint', `s.currentTerm > 999 /\\ ${FORCES}`)],
  ['a leader of RaftJoint.tla resigns', PASSES, added('Joint', RESIGNS)],
  ['a leader of RaftSteady.tla resigns', PASSES, added('Steady', `${RESIGNS} /\\ KeepNotes(i)`)],
];

it.each(shard(cases, []))('%s', async (_, expected, [family, right, wrong]) => {
  const file = `Raft${family}.tla`;
  const modules = { [file]: edited(right, wrong, read(file)) };
  let failure = '';
  for (const { job, walks } of jobs.filter((one) => familyOf(one.job.name) === family)) {
    const { outcome } = checkModel(await loadJob('spec', { ...job, modules }), { walks });
    if (outcome.kind === 'holds') continue;
    failure = outcomeLine(outcome, '');
    break;
  }
  expect(failure).toMatch(expected);
});
