import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import type { Browser, Page } from '../../../.ci/tools/playwright.ts';
import { inElection } from '../../cli/lab/go.test-helper.ts';
import { addressOf } from '../../cli/servers/page-server.ts';
import { startPlayServer } from '../../cli/servers/play-server.ts';
import { forever, tinyModule } from '../../sandbox/wasm/modules.test-helper.ts';
import { openPage, withBrowser } from '../../testing/browser.test-helper.ts';
import { openBrowser } from '../../testing/chromium.test-helper.ts';
import { describeSlow } from '../../testing/exam.test-helper.ts';
import { goCopy } from '../../testing/go.test-helper.ts';

describeSlow('the playground in Go', () => {
  withBrowser('the playground with a module', () => {
    let browser: Browser;
    let page: Page;
    beforeAll(async () => {
      browser = await openBrowser();
    });
    afterAll(() => browser.close());

    async function open(raft: string): Promise<void> {
      const server = await startPlayServer(raft);
      page = await openPage(browser, { reducedMotion: 'reduce' });
      onTestFinished(async () => {
        await page.close();
        server.close().closeAllConnections();
      });
      await page.goto(addressOf(server));
    }
    const button = (name: string) => page.getByRole('button', { name: new RegExp(`^${name}`) });
    const heading = (name: RegExp) => page.getByRole('heading', { name }).waitFor();
    async function choose(owner: string, name: string): Promise<void> {
      await button(owner).click();
      await page.getByRole('menuitem', { name, exact: true }).click();
    }

    it('elects a leader in Go, undoes a step, and builds again after each save', async () => {
      const folder = goCopy([inElection('s.CurrentTerm++; println("élu?")')]);
      const file = join(folder, 'election.go');
      const code = readFileSync(file, 'utf8');
      const save = (line: string) => writeFileSync(file, code.replace('println("élu?")', line));
      await open(folder);
      const printed = page.waitForEvent('console', (line) => line.text().endsWith('élu?'));
      await choose('s1:', 'Time out');
      await printed;
      await choose('s1 → s2 vote', 'Deliver');
      await choose('s2 → s1 vote', 'Deliver');
      await button('s1: leader, term 1').waitFor();
      await page.keyboard.press('z');
      await button('s1: candidate, term 1').waitFor();
      await page.keyboard.press('y');
      await button('s1: leader, term 1').waitFor();

      save('s.currentTerm++');
      await heading(/^✗ election.go:\d+: s.currentTerm undefined/);
      expect(await page.locator('header pre').textContent()).toContain('s.currentTerm++');
      save('panic("é")');
      await heading(/panics \(election.go:\d+\): é$/);
      await page.locator('.faulty-code pre', { hasText: 'panic("é")' }).waitFor();
      save('for s.CurrentTerm > 0 {}');
      await heading(/never returns \(election.go:\d+/);
      save('');
      await button('s1: leader, term 1').waitFor();
    });

    it('ends the endless loop of a ready module, and loads the next module', async () => {
      const file = join(mkdtempSync(join(tmpdir(), 'play-')), 'mine.wasm');
      writeFileSync(file, tinyModule({ does: forever() }).wasm, 'base64');
      await open(file);
      await heading(/A handler does not return/);
      writeFileSync(file, tinyModule({}).wasm, 'base64');
      await button('s1: follower, term 0').waitFor();
    });
  });
});
