import { expect, it } from 'vitest';
import { describeSlow } from '../../testing/exam.test-helper.ts';
import { copyWith, HELPER, type IdeaEdit, jar, SAFE, UNSAFE } from './ideas.test-helper.ts';

describeSlow('the page "Try an idea"', () => {
  it('has the same verdicts with TLC', async () => {
    if (jar === '') return console.log('NOT CHECKED: the page with TLC (no TLA2TOOLS_JAR).');
    const anyTerm: IdeaEdit = ['Raft.tla', ' /\\ OfOwnTerm(s, n)}', '}'];
    expect(await copyWith(anyTerm).tlcLoop()).toMatch(/Invariant \w+ is violated/);
    expect(await copyWith(SAFE).tlc()).toContain('No error has been found');
    expect(await copyWith(...UNSAFE).tlc()).toContain('Invariant LeaderCompleteness is violated');
    expect((await copyWith(...UNSAFE, HELPER).spec('tlc', 'Idea')).text).toMatch(
      /is a helper.*\nTo check Figure 3 alone: npx raft-lab spec Idea --folder /,
    );
  });

  it('a rule of the made-up states is a helper', async () => {
    const { text } = await copyWith(SAFE).spec('MCRules');
    expect(text).toMatch(/is a helper.*\n.*For that of all searches: npx raft-lab spec --folder/);
  });
});
