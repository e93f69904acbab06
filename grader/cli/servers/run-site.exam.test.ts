import { rmSync } from 'node:fs';
import { execa } from 'execa';
import { expect, it, onTestFinished } from 'vitest';
import { downloadWork, typeFirstStep } from '../../lab-page/lab-page.test-helper.ts';
import { withBrowser } from '../../testing/browser.test-helper.ts';
import { openBrowser } from '../../testing/chromium.test-helper.ts';
import { describeSlow, LONG_MS } from '../../testing/exam.test-helper.ts';
import { copyOfKit } from '../../testing/kit-copy.test-helper.ts';
import { sitePort } from './site-port.ts';

interface ServedSite {
  readonly address: string;
  stop(): Promise<unknown>;
}

async function serve(cwd: string, port: number): Promise<ServedSite> {
  const words = `grader/cli/raft-lab.mjs site --serve --port ${port} --jobs 2`.split(' ');
  const env = { RAFT_LAB_BUILT: undefined };
  const command = execa(process.execPath, words, { cwd, env, reject: false });
  const stop = (): Promise<unknown> => {
    command.kill('SIGINT');
    return command;
  };
  onTestFinished(async () => void (await stop()));
  const address = await new Promise<string>((resolve, reject) => {
    command.stdout.on('data', (text) => {
      const [found] = /http:\S+/.exec(`${text}`) ?? [];
      if (found !== undefined) resolve(found);
    });
    void command.then(({ stderr }) => reject(new Error(stderr)));
  });
  return { address, stop };
}

/** The system gives other tests only ports above this one. */
async function freePort(): Promise<number> {
  return (await sitePort(22_000)).port;
}

describeSlow('the served site', () => {
  withBrowser('site --serve', () => {
    it(
      'shows the first step as a success, and has the work again after a restart',
      async () => {
        // The command keeps a cache in the kit, so it runs in a copy.
        const { kit, raftLab } = copyOfKit();
        onTestFinished(() => rmSync(kit, { recursive: true, maxRetries: 5 }));
        const browser = await openBrowser();
        onTestFinished(() => browser.close());
        // The page must come from the server, and not from the browser's cache.
        const page = await (await browser.newContext({ serviceWorkers: 'block' })).newPage();
        page.setDefaultTimeout(240_000);
        await page.addInitScript(
          'if (self === top) navigator.storage.persist = async () => { self.isKept = true; }',
        );
        const readText = (selector: string) => page.locator(selector).textContent();

        const port = await freePort();
        const first = await serve(kit, port);
        await page.goto(`${first.address}lab.html`);
        expect(await readText('[data-points]')).toBe('0 of 100 points');
        await typeFirstStep(page);
        await page.keyboard.press('Control+Enter');
        await page.locator('[data-points]', { hasText: '2 of 100 points' }).waitFor();
        expect(await readText('[data-scenario="2A.6"]')).toMatch(/^✓.*2\/2$/);
        expect(await readText('.work-status')).toContain('Not downloaded yet. Save a copy');
        expect(await page.evaluate('self.isKept')).toBe(true);
        await downloadWork(page, `${kit}/raft.zip`);
        expect(await raftLab(`site --port ${port}`)).toMatch(/Port \d+ is in use.*\nexit code 2$/s);
        await page.goto('about:blank');
        await first.stop();

        const second = await serve(kit, port);
        expect(second.address).toBe(first.address);
        await page.goto(`${second.address}lab.html`);
        expect(await readText('[data-points]')).toBe('2 of 100 points');
        await page.getByRole('tab', { name: 'restart.ts', exact: true }).click();
        expect(await readText('.cm-content')).toContain('150 + 150 * _env.random()');
        expect(await readText('.work-status')).toContain('Downloaded on');
      },
      LONG_MS,
    );
  });
});
