import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { addressOf } from '../../cli/servers/page-server.ts';
import { openPage, withBrowser } from '../../testing/browser.test-helper.ts';
import { openBrowser } from '../../testing/chromium.test-helper.ts';
import { LONG_MS } from '../../testing/exam.test-helper.ts';
import { filesOf } from '../handout/files.ts';
import { draft, serveDraft, server } from './draft.test-helper.ts';

describe('a served draft of the site', () => {
  serveDraft();
  const get = (path: string) => fetch(`${addressOf(server)}${path}`);

  it('has its pages before any run is recorded', async () => {
    expect((await get('')).status).toBe(200);
    expect(await (await get('reference/election.html')).text()).toContain('Recording the run…');
    const index = await (await get('assets/search.js')).text();
    expect(index.length).toBeGreaterThan(100_000);
    // The stories are parts of the chapters. The runs of mutants and weakenings are the slow ones.
    expect(readdirSync(join(draft, 'runs'))).toEqual(['stories']);
  });

  it('records the runs of only the mutant that is asked for', async () => {
    const page = await get('runs/mutants/append-frees-the-vote.html');
    expect(await page.text()).toContain('<title>append-frees-the-vote</title>');
    expect(await filesOf(join(draft, 'runs/mutants'))).toEqual([
      'append-frees-the-vote-loss.html',
      'append-frees-the-vote.html',
    ]);
  });

  it.each([
    'runs/mutants/nobody.html',
    'findings/mutants/nobody.html',
    'runs/mutants/no-vote-for-oneself-counted-loss.html',
    'specification/playground/nothing.js',
  ])('does not have %s', async (path) => {
    expect((await get(path)).status).toBe(404);
  });

  it('refuses an invalid escape sequence', async () => {
    expect((await get('%zz.html')).status).toBe(400);
  });

  withBrowser('a served draft', () => {
    it(
      'shows that a run is being recorded, and then its link',
      async () => {
        const browser = await openBrowser();
        try {
          const page = await openPage(browser);
          const asked = page.waitForRequest('**/findings/mutants/votes-for-everybody.html');
          let answer = (): void => {};
          const answered = new Promise<void>((resolve) => {
            answer = resolve;
          });
          await page.route('**/findings/**', (route) => answered.then(() => route.continue()));
          await page.goto(`${addressOf(server)}reference/election.html`);
          const note = page.locator('details', { hasText: 'A server grants its vote even if' });
          await note.locator('summary').click();
          await note
            .getByRole('progressbar', { name: 'Recording the run…' })
            .scrollIntoViewIfNeeded();
          await asked;
          answer();
          await note
            .getByRole('link', { name: /^See it happen/ })
            .first()
            .waitFor();
          expect(await note.getByRole('progressbar').count()).toBe(0);
          await note
            .getByRole('link', { name: /^See it happen/ })
            .first()
            .click();
          await page.reload();
          await page.getByRole('button', { name: 'Back to the text' }).click();

          // A link goes to the story that it names, and a reload stays at the reader's place.
          const story = await page
            .locator('.embedded-story iframe')
            .first()
            .getAttribute('data-address');
          const chapter = `${addressOf(server)}reference/election.html#${story}scene=2`;
          await page.goto('about:blank');
          await page.goto(chapter);
          await page.waitForFunction(() => scrollY > 0 && scrollY < 2000);
          await page.evaluate('scrollTo(0, 4000)');
          await page.reload();
          await page.waitForFunction(() => scrollY > 3000);

          // Nothing has made this run yet, so the browser first gets a page that waits for it, also with a fragment.
          const first = await page.goto(`${addressOf(server)}runs/without/ForgetsItsVote.html#top`);
          expect(first?.status()).toBe(202);
          await page
            .getByRole('heading', { name: /forgets its vote/ })
            .waitFor({ timeout: LONG_MS });
        } finally {
          await browser.close();
        }
      },
      LONG_MS,
    );
  });
});
