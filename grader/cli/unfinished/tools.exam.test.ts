import { describe, expect, it, onTestFinished } from 'vitest';
import { loadRaft, visitLab } from '../../lab-page/lab-page.test-helper.ts';
import { filesIn } from '../../lab-page/site.test-helper.ts';
import { solutionAfter } from '../../mutants/steps.test-helper.ts';
import { reachedFeatures } from '../../run/search/newest-lab.ts';
import { withBrowser } from '../../testing/browser.test-helper.ts';
import { openBrowser } from '../../testing/chromium.test-helper.ts';
import { describeSlow, shard } from '../../testing/exam.test-helper.ts';
import { loadSubmission } from '../../worker/local/load-submission.ts';
import { breakIt, choose, EARLY_LABS, openPlay, testTools } from './tools.test-helper.ts';

/** The bugs that the handouts plant under "Try it in `play`". */
const EXPERIMENTS = [
  {
    step: '2A-8',
    edits: [{ file: 'election.ts', find: 'm.term === s.currentTerm && free', replace: 'true' }],
    shows: /voted for|its vote/,
  },
  {
    step: '2B-10',
    edits: [
      { file: 'log.ts', find: 'if (last.term !==', replace: 'return true; if (last.term !==' },
    ],
    shows: /voted for .* is older/,
  },
  {
    step: '2C-6',
    edits: [
      { file: 'election.ts', find: 'effects.push(persist(s), ', replace: 'effects.push(' },
      { file: 'election.ts', find: 'voteGranted }));', replace: 'voteGranted }), persist(s));' },
    ],
    shows: /vote.* disk/,
  },
];

describe.each(shard(EARLY_LABS))('the tools after lab %s', (lab) => {
  testTools(lab, () => solutionAfter(lab));
});

withBrowser('the experiments of the handouts', () => {
  it.each(shard(EXPERIMENTS))('`play` shows the bug of step $step', async (experiment) => {
    const page = await openPlay(await solutionAfter(experiment.step, experiment.edits));
    expect(await breakIt(page)).toMatch(experiment.shows);
    expect(await page.getByText('needs lab').count()).toBe(0);
  });

  it.each(shard(EARLY_LABS, []))(
    "the lab page's playground breaks no rule after lab %s",
    async (lab) => {
      const browser = await openBrowser();
      onTestFinished(() => browser.close());
      const { page, close } = await visitLab(browser);
      onTestFinished(close);
      await loadRaft(page, await filesIn(await solutionAfter(lab)));
      await page.getByRole('button', { name: 'Playground', exact: true }).click();
      const frame = page.frameLocator('dialog[open] iframe');
      await frame.getByRole('button', { name: 's1: follower, term 0' }).waitFor();
      expect(await breakIt(frame)).toMatch(/^No rule was broken/);
    },
  );

  describeSlow('a Raft without a disk', () => {
    it('is sent to lab 2C if it forgets its vote', async () => {
      const page = await openPlay(await solutionAfter('2B'));
      for (const server of ['s1:', 's3:']) await choose(page, server, 'Time out');
      await choose(page, 's1 → s2 vote', 'Deliver');
      for (const action of ['Crash', 'Restart']) await choose(page, 's2:', action);
      await choose(page, 's3 → s2 vote', 'Deliver');
      await page.getByText('A restart needs lab 2C. Until then').waitFor();
    });
  });
});

it('takes an error in an election for no sign of a later lab', async () => {
  const edit = { file: 'election.ts', find: "role: 'leader'", replace: 'role: null.leader' };
  const { subject } = await loadSubmission(await solutionAfter('2A', [edit]));
  expect(reachedFeatures({ subject })).toEqual([]);
});
