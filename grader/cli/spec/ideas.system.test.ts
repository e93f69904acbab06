import { describe, expect, it } from 'vitest';
import {
  copyWith,
  HELPER,
  type IdeaEdit,
  idea,
  jar,
  SAFE,
  UNSAFE,
  UNSAFE_RULE,
} from './ideas.test-helper.ts';

describe('the page', () => {
  it('has a safe idea, which breaks only a helper', async () => {
    const { code, text } = await copyWith(SAFE, HELPER).spec('Idea');
    expect(text).toContain('LeaderCommitsItsTerm is a helper');
    expect(text).toContain('no verdict. For that of all searches: npx raft-lab spec --folder ');
    expect(code).toBe(1);
  });

  it('has an unsafe idea, whose parameter needs one line', async () => {
    const { text } = await copyWith(...UNSAFE).spec('Idea');
    expect(text).toContain('LeaderCompleteness is a property of Figure 3');
    expect((await copyWith(...UNSAFE, HELPER).spec('Idea')).text).toMatch(
      /CommittedIsOnQuorum is a helper.*\nFigure 3: this Raft is unsafe.*LeaderCompleteness/s,
    );
    expect((await copyWith(...UNSAFE).spec('MCFigure8')).code).toBe(0);
  });

  it('has a story, which only the edited Raft fails', async () => {
    expect((await copyWith().playStory()).code).toBe(0);
    expect((await copyWith(idea('on-commit')).playStory()).text).toContain(
      'LeaderCompleteness is a property of Figure 3, so this Raft is unsafe',
    );
  });

  it('calls a Raft without the rule of Figure 8 unsafe, but not the safe idea', async () => {
    const anyTerm: IdeaEdit = ['Raft.tla', ' /\\ OfOwnTerm(s, n)}', '}'];
    expect(await copyWith(anyTerm).verdict('MCRules', 'MCFigure8')).toMatch(
      /FAIL {2}MCRules.*Figure 3: this Raft is unsafe\. .* in MCFigure8\.$/s,
    );
    expect(await copyWith(SAFE).verdict('MCRules', 'MCFigure8')).toMatch(
      /Figure 3: no violation found in all states of 1 small model.*spec prove --folder .*undecided, because it breaks 1 helper: \w+\.$/s,
    );
  });
});

describe('the verdict', () => {
  it('on a story includes late requests', async () => {
    const copy = copyWith(['Raft.tla', 'IF missing = <<>> THEN s.log ELSE ', '']);
    const { text } = await copy.playStory(
      '<<TimesOut(s1, {s1, s2}), IsAsked(s1, {s1, s2}), IsAsked(s1, {s1, s2}), TimesOut(s2, {s2, s3})>>',
    );
    expect(text).toContain('this Raft is unsafe');
  });

  const WITH_S4_AND_S5 = '<<TimesOut(s1, {s1, s2}), TimesOut(s3, {s3, s4, s5})>>';

  it.for([
    ['connects', WITH_S4_AND_S5, '{s4, s5}'],
    ['restarts', '<<Boots(s4, {s1})>>', '{s4}'],
    ['adds', '<<TimesOut(s1, {s1, s2}), ChangesTo(s1, Server \\cup {s5}, {s1, s2})>>', '{s5}'],
  ])('names the servers that a story %s, if the model lacks them', async ([, order, missing]) => {
    const { code, text } = await copyWith().playStory(order);
    expect(code).toBe(1);
    expect(text).toContain(`The guide names ${missing}, but Server lacks them.`);
  });

  it('names the servers of a story that never join the cluster', async () => {
    const fiveServers = ' Server = {s1, s2, s3, s4, s5}';
    const copy = copyWith(['MCForgottenChanges.cfg', ' Server = {s1, s2, s3}', fiveServers]);
    const { code, text } = await copy.playStory(WITH_S4_AND_S5);
    expect(code).toBe(1);
    expect(text).toContain('The guide names {s4, s5}, but they never join.');
  });

  it('leaves out a discarded run, and finds two leaders of one term with logs', async () => {
    const goesBack = String.raw`IF s.role = Candidate /\ OfThisTerm(s, m) /\ ~m.voteGranted
        THEN Receive(i, BecomeFollower(EnterTerm(s, s.currentTerm - 1)), m, {}) ELSE `;
    const copy = copyWith(['Raft.tla', /(?=IF ~VoteCounts)/, goesBack]);
    expect(await copy.verdict('MCWide', 'MCElected')).toMatch(
      /^FAIL {2}MCWide, seed 1\n\w+ fails\.\nThe run is discarded.*this Raft is unsafe/s,
    );
  });

  it('says once that an edited choice rules out a witness', async () => {
    const text = await copyWith(
      ['Raft.tla', 'last .. Max({last, s.commitIndex})', '{last}'],
      ['MCTour.cfg', /Witnesses = \{/, 'Witnesses = {"NoReplyGoesBeyondItsRequest", '],
    ).verdict('MCTour');
    expect(text).toMatch(/^MCTour is not counted: after your edit of ReplyIndexes/);
    expect(text.match(/FAIL|no state refutes/g)).toHaveLength(1);
  });
});

const WALKS = ['--behaviours', '20', '--depth', '200'];

describe('a check of the models finds', () => {
  it('a replacement that lets a candidate send', async () => {
    const copy = copyWith(
      ['MCRaft.tla', 's.role # Leader \\/ s # State(i)', 's # State(i)'],
      ['MCRaft.tla', 'wantedSend \\in AsWritten!Replications(i, s)', 'TRUE'],
    );
    expect((await copy.spec('MCDiskWide', ...WALKS)).text).toContain(
      'ChoicesOnlyNarrow is a check of the model',
    );
  });

  const guard = 'IN  IF FromOldLeader(s, m)';
  const DEAF: IdeaEdit = ['Raft.tla', guard, guard.replace('IF', 's.commitIndex = 0 /\\ IF')];

  it.each(['MCDuties', 'MCSteadyWide', 'MCJointWide', 'MCDiskWide'])(
    'a guard that keeps a request out, in %s',
    async (model) => {
      expect((await copyWith(DEAF).spec(model, ...WALKS)).text).toContain(
        'RequestsCanBeHandled is a duty',
      );
    },
  );

  it('a guard that keeps a chunk out', async () => {
    const copy = copyWith(['RaftChunks.tla', guard, guard.replace('IF', 'm.offset = 0 /\\ IF')]);
    expect((await copy.spec('MCChunks')).text).toContain('ChunksCanBeHandled is a duty');
  });

  it('a stuck run that fairness excludes', async () => {
    const copy = copyWith(DEAF);
    expect((await copy.spec('MCFollows')).text).toContain('FairnessHidesNothing does not hold');
    if (jar !== '') expect((await copy.spec('tlc', 'MCFollows')).text).toContain('can get stuck');
  });
});

it('a voter that compares with its stored log loses an entry', async () => {
  const rule = 'StoredUpToDate(s, m) == m.lastLogIndex >= LastIndex(stored[m.to])\n====';
  const copy = copyWith(
    ['MCDiskRivals.tla', /^=+$/m, rule],
    ['MCDiskRivals.cfg', /$/, 'CONSTANT LogUpToDate <- StoredUpToDate\n'],
  );
  expect((await copy.spec('MCDiskRivals')).text).toContain('LeaderCompleteness does not hold');
});

it('Figure 3 is checked alone, however the configuration is written', async () => {
  const lists = 'INVARIANT CommittedIsOnQuorum  CONSTANT Copies = 1\n(*\nPROPERTY TypeOK\n*)\n';
  const copy = copyWith(UNSAFE_RULE, ['Idea.cfg', /$/, lists]);
  expect((await copy.spec('Idea')).text).toContain('Figure 3: this Raft is unsafe');
});

it('a new action that breaks a helper gets a verdict on Figure 3', async () => {
  const forgets = '    \\/ \\E i \\in Server : Step(i, [State(i) EXCEPT !.votedFor = Nil], {})\n';
  const copy = copyWith(['Raft.tla', /^Next ==\n/m, `Next ==\n${forgets}`]);
  const { text } = await copy.spec('MCWide', '--behaviours', '2');
  expect(text).toMatch(/is a helper.*\nFigure 3: this (Raft is unsafe|model alone)/s);
});

it('a model that lists OneLeaderEver fails, and is sent to the proof and not to TLC', async () => {
  const copy = copyWith(['MCTour.cfg', /$/, 'PROPERTY OneLeaderEver\n']);
  for (const command of jar === '' ? [[]] : [[], ['tlc']]) {
    const { code, text } = await copy.spec(...command, 'MCTour');
    expect(text).toMatch(/Not checked: OneLeaderEver\. .* spec prove/);
    expect(text).not.toMatch(/liveness|All properties hold/);
    expect(code).toBe(1);
  }
});
