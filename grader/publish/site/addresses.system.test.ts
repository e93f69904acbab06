import { describe, expect, it } from 'vitest';
import { withBrowser } from '../../testing/browser.test-helper.ts';
import { inFrame, open, PRIMER, page, serveFirstScreens } from './first-screens.test-helper.ts';

const press = (name: string) => inFrame(`button:text-is("${name}")`).click();

/** Reloads the page once its address has a text. */
async function reloadAt(address: RegExp): Promise<void> {
  await expect.poll(() => page.url(), { timeout: 100_000 }).toMatch(address);
  await page.reload();
}

withBrowser('the addresses of the site', () => {
  describe('the address', () => {
    serveFirstScreens(['everybody']);

    it('keeps the scene, the clicks and the answers of the introduction, and the history short', async () => {
      await open(`everybody/${PRIMER}`);
      const entries = await page.evaluate('history.length');
      expect(page.url()).not.toContain('#');
      await inFrame('select').selectOption({ label: 'Copies' });
      for (const name of ['Next', 'Next', 'Send x = 3', 'Next']) await press(name);
      await inFrame('[data-server=s3]').click();
      for (const name of ['Next', 'Next', 'Next', 'Yes']) await press(name);
      await reloadAt(/#chapter=4&scene=4&choices=3-3_4.3-1$/);
      await inFrame('text=Not quite: the answer is no.').waitFor();
      for (let scene = 0; scene < 4; scene++) await press('Back');
      await inFrame('text=s3 is down').first().waitFor();
      expect(await page.evaluate('history.length')).toBe(entries);
    });

    it('takes no answer from a double click on "Next"', async () => {
      await page.goto(new URL('#chapter=4&scene=2', page.url()).href);
      const next = inFrame('button:text-is("Next")');
      await expect.poll(() => page.url(), { timeout: 100_000 }).toMatch(/scene=2$/);
      await next.dblclick({ position: { x: 5, y: 5 } });
      await inFrame('button:text-is("Yes")').waitFor();
      expect(page.url()).not.toContain('choices');
    });

    it('goes to the next scene for the right arrow, also in the menu of chapters', async () => {
      await inFrame('select').selectOption({ label: 'Copies' });
      await inFrame('select').press('ArrowRight');
      await expect.poll(() => page.url(), { timeout: 100_000 }).toMatch(/#chapter=3&scene=2/);
    });

    it('returns to the last scene of a story from the list of stories', async () => {
      await open('everybody/stories/figure-8');
      await page.goto(new URL('#scene=10', page.url()).href);
      await press('End');
      await page.waitForURL(/screen=stories/);
      await page.goBack();
      await inFrame('.story-place >> text=/^10 of/').waitFor();
    });

    it('keeps the scene and the picture of a story, also for Back and after a jump to the text', async () => {
      await open('everybody/stories/figure-8');
      for (const name of ['Next', 'Next', 'More', 'Lanes']) await press(name);
      await page.getByRole('link', { name: 'Skip to the text' }).press('Enter');
      await expect
        .poll(() => page.url(), { timeout: 100_000 })
        .toMatch(/#main&view=lanes&scene=3$/);
      await page.getByRole('link', { name: 'Next story' }).click();
      await page.goBack();
      await inFrame('.story-place >> text=/^3 of/').waitFor();
      await inFrame('.lanes').waitFor();
    });

    it('keeps a story that the reader continues by hand', async () => {
      for (const name of ['More', 'Continue by hand']) await press(name);
      await inFrame('.play-view [data-server=s2]').press('Enter');
      await inFrame('[role=menuitem]:text-is("Crash")').click();
      await inFrame('[data-server=s2]:has-text("down")').waitFor();
      await reloadAt(/screen=cluster/);
      await inFrame('[data-server=s2]:has-text("down")').waitFor();
      expect(await inFrame('.play-notices').textContent()).toBe('');
    });

    it('is ignored where it is invalid', async () => {
      await page.goto(new URL(`../${PRIMER}.html#chapter=99&scene=x&choices=1-9`, page.url()).href);
      await inFrame('text=These five computers').waitFor();
    });

    it('keeps a run that is open above the text', async () => {
      await open('everybody/index');
      await page.getByRole('link', { name: 'See it happen' }).click();
      const run = page.frameLocator('dialog iframe');
      await run.locator('button.main').click();
      await reloadAt(/picture\.scene=2/);
      await run.getByText('The leader crashes').waitFor();
      await page.getByRole('button', { name: 'Back to the text' }).click();
      await expect.poll(() => page.url(), { timeout: 100_000 }).toMatch(/index\.html$/);
    });

    it('closes a run for Back, and stays on its page', async () => {
      await open('everybody/index');
      await page.getByRole('link', { name: 'See it happen' }).click();
      await page.frameLocator('dialog iframe').locator('button.main').waitFor();
      await page.evaluate('history.back()');
      await page.locator('dialog.run').waitFor({ state: 'detached' });
      expect(page.url()).toMatch(/everybody\/index\.html$/);
    });

    it('of the bare playground leads to its page, which the contents and the search have', async () => {
      await open('everybody/play');
      expect(page.url()).toContain('playground.html');
      await page.getByRole('link', { name: 'Raft, rule by rule' }).click();
      await page.waitForURL(/index\.html$/);
      expect(await page.locator('#contents a[href="playground.html"]').count()).toBe(1);
      await page.getByRole('button', { name: /^Search/ }).click();
      await page.keyboard.type('playground');
      await page.getByRole('option', { name: /^The playground/ }).click();
      await press('More');
      await inFrame('button:text-is("Copy link")').waitFor();
      await expect.poll(() => page.url(), { timeout: 100_000 }).toContain('run=');
      await page.route('**/lab.html', (route) => route.fulfill({ contentType: 'text/html' }));
      await page.getByRole('link', { name: 'With your own Raft' }).click();
      await page.waitForURL(/lab\.html#playground=open&run=6\./);
    });
  });
});
