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

  it('has a safe idea, which breaks only a helper', async () => {
    const { code, text } = await copyWith(SAFE, HELPER).spec('Idea');
    expect(text).toContain('LeaderCommitsItsTerm is a helper');
    expect(text).toContain('no verdict. For that of all searches: npx raft-lab spec --folder ');
    expect(code).toBe(1);
  });

  it('OneLeaderEver is called proved, and not liveness', async () => {
    const copy = copyWith(['MCTour.cfg', /$/, 'PROPERTY OneLeaderEver\n']);
    for (const command of jar === '' ? [[]] : [[], ['tlc']]) {
      const { code, text } = await copy.spec(...command, 'MCTour');
      expect(text).toContain('OneLeaderEver is proved');
      expect(text).not.toContain('liveness');
      expect(code).toBe(0);
    }
  });
});
