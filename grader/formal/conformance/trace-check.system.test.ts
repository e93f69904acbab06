import { describe, expect, it } from 'vitest';
import { labs } from '../../../labs/index.ts';
import { subjectWith } from '../../mutants/rafts.test-helper.ts';
import { describeEvent } from '../../run/report/story.ts';
import { failureExplanation } from './explanation.ts';
import { formatFindings, recorded, spec } from './trace-check.test-helper.ts';
import { checkTrace } from './trace-check.ts';

/** Mutants, a scenario, and a difference from the specification. */
const different: Readonly<Record<string, readonly [string, string]>> = {
  'append-answers-echo-the-term': ['2A.28', 'AppendEntriesResponse to s4, term: expected 4, got 2'],
  'vote-answers-echo-the-term': ['2A.27', 'RequestVoteResponse to s3, term: expected 4, got 1'],
  'installs-and-does-not-restore': [
    '2D.37',
    'lastApplied is 6, but the state machine is at index 0',
  ],
  'installs-for-old-leaders': ['2D.10', 'applied[1]: expected none, got an entry from a snapshot'],
  'term-after-the-cut': ['2D.45', 'snapshot.lastIncludedTerm: expected 2, got 0'],
  'takes-older-snapshots': ['2D.19', ':\n  snapshot.lastIncludedIndex: expected 4, got 3'],
  'counts-a-name-twice': [
    '2E.11',
    'log at index 2: expected [s1, s2] in term 1, got [s1, s2, s2 again 2] in term 1',
  ],
};

describe('the run of a mutant', () => {
  it.each(Object.entries(different))('%s', async (id, [scenario, says]) => {
    expect(
      formatFindings(checkTrace(spec, recorded(scenario, await subjectWith(id)), { labs })),
    ).toContain(says);
  });

  it('has a readable explanation', async () => {
    const run = recorded('2A.12', await subjectWith('votes-for-everybody'));
    expect(`${formatFindings(checkTrace(spec, run, { labs }))}\n`).toBe(`\
The specification does not allow event 6, a step of s3:
  #6 at 210.826 ms: s3 (candidate, term 1) gets RequestVoteRequest from s2 (term 1, last entry 0)
      votedFor: s3 → s2
      persists term 1, vote for s2, log empty; sets the election timer to 252 ms
      sends RequestVoteResponse to s2 (term 1, granted)
Differences from the closest correct result of handleRequestVoteRequest:
  votedFor: expected s3, got s2
  RequestVoteResponse to s2, voteGranted: expected false, got true
Cause: s3 treats this as true, but it is false:
  the server has not voted for another candidate in this term (VoteFree in Raft.tla).
  state.currentTerm = 1, state.votedFor = s3, m.term = 1, m.from = s2
`);
  });

  it('is explained without the syntax of TLA+', async () => {
    const run = recorded('2B.37', await subjectWith('commits-older-terms-by-counting'));
    const other = recorded('2B.33', await subjectWith('match-index-outlives-the-term'));
    const text = [run, other]
      .map((one) => formatFindings(checkTrace(spec, one, { labs })))
      .join('\n');
    expect(text).toMatch(/matchIndex: expected \{ s1: 0, s2: 0/);
    expect(text).not.toMatch(/:>|@@|<<|\|->|TRUE|FALSE|Nil/);
  });

  it('names the last step if it is not in the specification', async () => {
    const run = recorded('2A.23', await subjectWith('deaf-to-a-newer-leader'));
    const text = formatFindings(checkTrace(spec, run, { labs }));
    expect(text).toContain('The specification forbids none of the 7 steps.');
    expect(text).toContain('This includes the last step, event 16: it ignores its input.');
    expect(text).toContain('Cause: s1 breaks this rule:\n  a server adopts a newer term');
  });

  it('calls no step harmless if the run has failed', async () => {
    const run = recorded('2A.23', await subjectWith('deaf-to-a-newer-leader'));
    const findings = checkTrace(spec, run, { labs });
    const told = (isStalled: boolean) =>
      failureExplanation(findings, describeEvent, { broken: null, isStalled }).join('\n');
    expect(told(false)).toMatch(
      /^The run differs from the specification in its last step, event 16: it ignores its input\.\nCause: /,
    );
    expect(told(false)).not.toMatch(/not wrong|forbids none/);
    expect(told(true)).toContain('So it allows a run without progress.');
    expect(told(true)).toContain('differ from the specification:\n  it ignores its input');
    expect(told(true)).not.toContain('not wrong');
  });
});
