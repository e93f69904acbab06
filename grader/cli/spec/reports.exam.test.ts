/** Unsafe mistakes in the service and the slow disk: the default check finds each, and its report is short. */
import { cpSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { defaultJobs } from '../../formal/tla/tlc/default-check.ts';
import { shard } from '../../testing/exam.test-helper.ts';
import { raftLab } from '../../testing/run.test-helper.ts';

interface UnsafeEdit {
  readonly name: string;
  readonly edits: readonly (readonly [string, string])[];
  readonly model: string;
  readonly violates: string;
  /** The action of the last step, and its module. */
  readonly last: readonly [string, string];
  readonly stepsMax: number;
}

const WAITS = 'MustWait(m) == m.type \\notin {"AppendEntriesRequest", "InstallSnapshotRequest"}';
const IDS_ARE_ZERO = [
  ['id |-> id,', 'id |-> 0,'],
  ['id |-> index]', 'id |-> 0]'],
] as const;

const CASES: readonly UnsafeEdit[] = [
  {
    name: 'a copied registration opens a session again',
    edits: IDS_ARE_ZERO,
    model: 'MCServiceRegistration',
    violates: 'WritesAreAtomic',
    last: ['Commit', 'IdealLog'],
    stepsMax: 11,
  },
  {
    name: 'a step that changes nothing replies at once',
    edits: [['isWriting /\\ writing[i] = stored[i]', 'Persistent(s) = Persistent(State(i))']],
    model: 'MCDisk',
    violates: 'AnswersAreStored',
    last: ['HandleAppendEntriesRequest', 'Raft'],
    stepsMax: 12,
  },
  {
    name: 'an overwritten entry on the disk counts as stored',
    edits: [
      [
        WAITS,
        `${WAITS} /\\ ~(m.type = "AppendEntriesResponse" /\\ m.term = stored[m.from].currentTerm /\\ m.matchIndex <= LastIndex(stored[m.from]))`,
      ],
    ],
    model: 'MCDiskWide',
    violates: 'AnswersAreStored',
    last: ['HandleAppendEntriesRequest', 'Raft'],
    stepsMax: 35,
  },
  {
    name: 'a finished write releases the reply to a later snapshot',
    edits: [
      [
        '== From(i, covered)',
        '== From(i, covered \\cup {m \\in held : m.type = "InstallSnapshotResponse"})',
      ],
    ],
    model: 'MCDiskSnapshot',
    violates: 'AnswersAreStored',
    last: ['Stored', 'RaftDisk'],
    stepsMax: 23,
  },
  {
    name: 'the vote of an earlier term counts as stored',
    edits: [['stored[i].currentTerm = s.currentTerm', 'stored[i].votedFor = i']],
    model: 'MCDiskAloneWide',
    violates: 'TermsAreStored',
    last: ['ElectionTimeout', 'Raft'],
    stepsMax: 6,
  },
  {
    name: 'two of five servers confirm a read',
    edits: [['IsMajority({i} \\cup', '1 < Cardinality({i} \\cup']],
    model: 'MCServiceWide',
    violates: 'RepliesAreCorrect',
    last: ['AnswerGet', 'Service'],
    stepsMax: 25,
  },
  {
    name: 'a confirmation of an earlier term counts',
    edits: [['p.term = noted.term', 'p.term <= noted.term']],
    model: 'MCServiceWide',
    violates: 'RoundsAreNew',
    last: ['ReceiveGet', 'Service'],
    stepsMax: 15,
  },
];

it.each(shard(CASES))('$name', async ({ edits, model, violates, last, stepsMax }) => {
  const folder = mkdtempSync(join(tmpdir(), 'raft-reports-'));
  cpSync('spec', folder, { recursive: true });
  const file = join(folder, model.startsWith('MCDisk') ? 'RaftDisk.tla' : 'Service.tla');
  const edited = edits.reduce(
    (text, [right, wrong]) => text.replace(right, () => wrong),
    readFileSync(file, 'utf8'),
  );
  writeFileSync(file, edited);
  const { walks } =
    (await defaultJobs(folder)).find(({ job }) => job.name === model) ?? expect.fail();
  const flags = Object.entries(walks ?? {}).flatMap(([name, value]) => [`--${name}`, `${value}`]);

  const { code, text } = await raftLab('spec', model, ...flags, '--folder', folder);
  expect(text).toContain(`${violates} does not hold`);
  const steps = text.match(/^ *#\d+ .*/gm) ?? [];
  expect(steps.length).toBeLessThanOrEqual(stepsMax);
  for (const step of steps) expect(step).toMatch(/#\d+ \w+ \((?!MC)\w+\.tla, line \d+\): \S/);
  const [action, module] = last;
  const lines = readFileSync(join(folder, `${module}.tla`), 'utf8').split('\n');
  const line = lines.findIndex((one) => one.startsWith(`${action}(`)) + 1;
  expect(steps.at(-1)).toContain(`${action} (${module}.tla, line ${line})`);
  expect(code).toBe(1);
});
