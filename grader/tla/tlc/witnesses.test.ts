import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { sample } from '../../all-cases.test-helper.ts';
import { search } from '../check/search.ts';
import { loadJob } from './embedded.ts';
import { witnessJob } from './models.ts';

/** Witnesses that must be violated in each model. Otherwise the model never reaches an interesting state. */
const reached: Readonly<Record<string, readonly string[]>> = {
  MCElection: ['NobodyLeads', 'NoSecondLeader', 'NoTwoLeadersAtATime'],
  MCFourServers: ['NoCandidateHasTwoVotes'],
  MCReplication: ['NothingIsCommitted', 'NoConflict', 'NoEntryIsReplaced'],
  MCPipelining: ['NoRequestStopsBeforeTheCommit', 'NoRequestsOvertake'],
  MCNoop: ['NoSecondLeader', 'NoConflict', 'NoEntryIsReplaced', 'NoOldEntryIsCommittedLater'],
  MCFigure8: ['NoConflict', 'NoEntryIsReplaced'],
  MCSnapshot: ['NoSnapshotIsInstalled'],
  MCMembership: ['NoChangeIsCommitted'],
  MCTwoChanges: ['NoTwoConfigurations'],
  MCEverything: ['NothingIsCommitted', 'NobodyLeads'],
};

const ofSteps = ['NoEntryIsReplaced'];

/** Witnesses whose violations are too deep for a test: a snapshot over a longer log, a leader that removes itself. */
const deep = ['NoSuffixIsKept', 'NobodyLeavesTheLead'];

describe('each model is large enough to reach its witnesses', () => {
  const rows = Object.entries(reached).flatMap(([model, names]) =>
    names.map((name) => ({ model, name })),
  );
  it.each(sample(rows, 3))('$model violates $name', async ({ model, name }) => {
    const kind = ofSteps.includes(name) ? 'PROPERTY' : 'INVARIANT';
    const { outcome } = search(
      await loadJob('spec', await witnessJob('spec', model, { kind, name })),
    );
    expect(outcome).toMatchObject({ property: name });
  });

  it('and this test has all witnesses', () => {
    const text = readFileSync('spec/MCRaft.tla', 'utf8');
    const witnesses = [...text.slice(text.indexOf('(* WITNESSES')).matchAll(/^(\w+) ==/gm)];
    const asked = new Set([...Object.values(reached).flat(), ...deep]);
    expect([...asked].sort()).toEqual(witnesses.map(([, name]) => name).sort());
  });
});
