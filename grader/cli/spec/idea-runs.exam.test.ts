/** The counterexample to an idea is a run of the user's modules, and shows what the user has added. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { beforeEach, expect, it, vi } from 'vitest';
import type { SpecState } from '../../formal/conformance/spec-state.ts';
import { runTlc } from '../../formal/tla/tlc/run.ts';
import { show } from '../../formal/tla/values/print.ts';
import { describeSlow, LONG_MS } from '../../testing/exam.test-helper.ts';
import { describeCounterexample } from './counterexample.ts';
import { ADDITIONS, copyWith, type IdeaEdit, idea, jar, UNSAFE } from './ideas.test-helper.ts';

vi.mock('./counterexample.ts', { spy: true });
const { mock } = vi.mocked(describeCounterexample);
beforeEach(() => void vi.clearAllMocks());

/** The seven steps that `MCWide.tla` adds to `Next`. */
const WIDE_NEXT = String.raw`OneOf(set) == set
${/^InPreVote.*?(?=^----)/ms.exec(readFileSync('spec/MCWide.tla', 'utf8'))?.[0]}
WideNext ==
    \/ Next
    \/ \E i \in Server : PreVote(i) \/ StepDown(i) \/ \E m \in VoteRequests(i, State(i)) : Step(i, State(i), {m})
    \/ \E m \in messages :
        \/ AdoptTerm(m.to, m)
        \/ m.type = "AppendEntriesRequest" /\ (FollowAndRefuse(m.to, m) \/ DropConflict(m.to, m))
        \/ m.type = "InstallSnapshotRequest" /\ KeepLog(m.to, m)`;

/** True if TLC gets through these states with the `Raft.tla` of a folder. */
async function isBehaviour(
  folder: string,
  states: readonly SpecState[],
  next: string,
): Promise<boolean> {
  const names = Object.keys(states[0] ?? {}).filter(
    (name) => !/^(budget|lastStep|connected)$/.test(name),
  );
  const records = states.map(
    (state) => `[${names.map((name) => `${name} |-> ${show(state[name] ?? 0)}`)}]`,
  );
  const equal = (prime: string): string =>
    names.map((name) => `${name}${prime} = Run[place${prime}].${name}`).join(' /\\ ');
  const text = String.raw`---- MODULE Printed ----
EXTENDS Raft, TLC
CONSTANTS s1, s2, s3, s4, s5, v1, v2
VARIABLE place
Run == <<${records.join(',\n')}>>
Plain == INSTANCE Raft
Sent(i, s) == {sent \in SUBSET (Run[place + 1].messages \ messages) : sent \in Plain!Replications(i, s)}
${WIDE_NEXT}
RunInit == place = 1 /\ Init /\ ${equal('')}
RunNext == place' = place + 1 /\ ${equal("'")} /\ ${next}
Unfinished == place < Len(Run)
====`;
  const config = `INIT RunInit NEXT RunNext CHECK_DEADLOCK FALSE INVARIANT Unfinished
CONSTANTS s1 = s1 s2 = s2 s3 = s3 s4 = s4 s5 = s5 v1 = v1 v2 = v2 Nil = Nil Replications <- Sent
Server = {s1, s2, s3, s4, s5} InitialServers = {s1, s2, s3} Value = {v1, v2}`;
  const job = { name: 'Printed', root: 'Printed', config, modules: { 'Printed.tla': text } };
  const { ending } = await runTlc(folder, join(folder, '..'), job, { jar, workers: 1 });
  if (ending.kind === 'failed') expect.fail(ending.text);
  return ending.kind === 'violated';
}

/** The data of the last picture that a report names. */
function pictureIn(text: string): string {
  const page = readFileSync(text.match(/(?<=in your browser: ).*/g)?.at(-1) ?? '', 'utf8');
  return gunzipSync(Buffer.from(/id="flight">([^<]*)/.exec(page)?.[1] ?? '', 'base64')).toString();
}

describeSlow('the run of an idea', () => {
  it.for([
    [
      'heartbeat',
      [idea('heartbeat')],
      /sends Custom .*Heartbeat.*gets Custom.*is unsafe/s,
      'HandleHeartbeat(i, m) ==',
    ],
    [
      'vote-commit-blind',
      [idea('vote-commit-blind')],
      /received with commit = \d+, commitTerm = \d/,
      'CommitTo(t, m.commit)',
    ],
    ['yield', [idea('yield')], /definitions: VoteFree/, '[BecomeFollower(s) EXCEPT !.votedFor'],
    ['vote-hint', [idea('vote-hint')], /sent with hint = [1-9]/, 'm.hint'],
    [
      'the page',
      ADDITIONS,
      /Commit \{"index".*announced\[s\d\]: 0 → \d.*heard = [1-9].*is unsafe/s,
      'Announce(i, j) ==',
    ],
  ] as const)(
    'is a behaviour: %s',
    { timeout: LONG_MS },
    async ([name, edits, words, rule], { skip }) => {
      const { mine, spec } = copyWith(...edits);
      const walks = '--seed 1 --behaviours 60 --depth 200';
      const { text } = await spec('MCWide', ...walks.split(' '));
      expect(text).toMatch(words);
      expect(pictureIn(text)).toContain(rule);
      expect(pictureIn(text)).toContain(`spec MCWide --simulate ${walks} --folder ${mine}`);

      skip(jar === '', 'no TLA2TOOLS_JAR');
      expect(mock.calls).not.toEqual([]);
      for (const [at, [{ states }]] of mock.calls.entries()) {
        // Only the run of a broken helper may take a step of MCWide, and the output then says so.
        const next = at === 0 && text.includes('that Raft.tla lacks') ? 'WideNext' : 'Next';
        expect(await isBehaviour(mine, states, next)).toBe(true);
        if (name === 'the page')
          expect(await isBehaviour(mine, states.toSpliced(1, 1), 'WideNext')).toBe(false);
      }
    },
  );

  const checkers = jar === '' ? [[]] : [[], ['tlc']];

  it.for(checkers)(
    'shows new variables, and new fields of entries: checker %$',
    async (checker) => {
      const stamp: IdeaEdit = ['Raft.tla', 'command |-> v]]', 'command |-> v], stamp |-> 7]'];
      const leads: IdeaEdit = ['Raft.tla', '!.role = Leader,', '!.role = Leader, !.leaderId = i,'];
      const { mine, spec } = copyWith(idea('known-leader'), stamp, leads, ...UNSAFE);
      const { text } = await spec(...checker, 'Idea');
      expect(text).toMatch(/leaderId\[s\d\]: Nil → s\d.*log\[s\d\]\[1\]\.stamp = 7/s);
      expect(text).toMatch(/^New or changed definitions: .*CommandEntry/m);
      expect(text).not.toContain('budget');
      expect(pictureIn(text)).toContain('>= Copies');
      expect(pictureIn(text)).toContain(['spec', ...checker, 'Idea --folder', mine].join(' '));
    },
  );

  it.for([
    ['a variable', [idea('known-leader')]],
    ['a field', [idea('vote-commit')]],
    [
      'another initial value',
      [['Raft.tla', 'currentTerm = [i \\in Server |-> 0]', 'currentTerm = [i \\in Server |-> 1]']],
    ],
  ] as const)('MCRules copes with %s', async ([, edits]) => {
    const { spec } = copyWith(...edits, ['MCRules.cfg', /Cases = \d+/, 'Cases = 44']);
    for (const checker of checkers) {
      const { code, text } = await spec(...checker, 'MCRules');
      expect(code, text).toBe(0);
    }
  });
});
