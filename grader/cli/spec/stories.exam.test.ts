/** The stories that the verdict draws. */
import { expect, it } from 'vitest';
import { describeSlow, LONG_MS, shard } from '../../testing/exam.test-helper.ts';
import { ADDITIONS, copyWith, type IdeaEdit, idea } from './ideas.test-helper.ts';

const WALKS = ['--depth', '90', '--behaviours'];

// The one other model passes, so only the edit of Raft.tla makes the check draw stories.
it.for(shard(['half-commits'] as const))('%s is unsafe, in a short run of Raft', async (name) => {
  const text = await copyWith(idea(name)).verdict('MCTour', 'MCStories4');
  expect(text).toMatch(/^pass {2}MCTour.*Figure 3: this Raft is unsafe\. .* in MCStories4\.$/s);
  expect(text.match(/^#\d+ /gm)?.length).toBeLessThan(40);
  expect(text).not.toMatch(/scene|heldBack|themes/);
});

describeSlow('drawn stories', () => {
  it('are no part of the check of the unchanged specification', async () => {
    expect(await copyWith().verdict('MCTour', 'MCStories4')).not.toMatch(/stories/i);
  });

  it.for(['MCStories3', 'MCStories4', 'MCStories5'])('of %s reach their goals', async (model) => {
    const { code, text } = await copyWith().spec(model, ...WALKS, '100');
    expect(code, text).toBe(0);
  });

  it('do not pass for lack of events', async () => {
    const neverCommits: IdeaEdit = ['Raft.tla', 'IF Committable(i, s) = {} THEN', 'IF TRUE THEN'];
    const { code, text } = await copyWith(neverCommits).spec('MCStories3', ...WALKS, '20');
    expect([code, text]).toEqual([1, expect.stringContaining('NoChangeIsCommitted')]);
  });

  it('take a new action', { timeout: LONG_MS }, async () => {
    const { text } = await copyWith(...ADDITIONS).spec('MCStories3', ...WALKS, '2000');
    expect(text).toMatch(/the new action Announce.*this Raft is unsafe/s);
  });

  it('say that a rule has another name', async () => {
    const renamed: IdeaEdit = ['Raft.tla', /\bAdvanceCommitIndex\b/g, 'MoveCommitIndex'];
    expect(await copyWith(renamed).verdict('MCTour', 'MCStories3', 'MCStories4')).toMatch(
      /MCStories3, MCStories4 are not counted\. Stories\.tla.*AdvanceCommitIndex is not defined.*\n.*renamed a rule/,
    );
  });
});
