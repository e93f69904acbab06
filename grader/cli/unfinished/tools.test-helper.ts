/** Tries the students' tools with a plain Raft that has no code for later labs. */
import { Readable } from 'node:stream';
import { execa } from 'execa';
import { beforeAll, expect, it, onTestFinished } from 'vitest';
import type { FrameLocator, Page } from '../../../.ci/tools/playwright.ts';
import { labs } from '../../../labs/index.ts';
import { withScenarios } from '../../run/lab.ts';
import { openPage, withBrowser } from '../../testing/browser.test-helper.ts';
import { openBrowser } from '../../testing/chromium.test-helper.ts';
import { printed, raftLab } from '../../testing/run.test-helper.ts';
import { runCluster } from '../cluster/cluster-session.ts';
import { addressOf } from '../servers/page-server.ts';
import { startPlayServer } from '../servers/play-server.ts';
import { explainFolder } from '../submission/explain-runs.ts';

export const EARLY_LABS = ['2A', '2B', '2C', '2D'];

/** Opens `play` until the test ends. */
export async function openPlay(folder: string): Promise<Page> {
  const server = await startPlayServer(folder);
  const browser = await openBrowser();
  onTestFinished(async () => {
    await browser.close();
    server.close().closeAllConnections();
  });
  const page = await openPage(browser, { reducedMotion: 'reduce' });
  await page.goto(addressOf(server));
  await page.getByRole('button', { name: 's1: follower, term 0' }).waitFor();
  return page;
}

/** Chooses from the menu of a server or a message. */
export async function choose(page: Page, owner: string, name: string): Promise<void> {
  await page.getByRole('button', { name: new RegExp(`^${owner}`) }).press('Enter');
  await page.getByRole('menuitem', { name, exact: true }).click();
}

async function more(page: Page | FrameLocator, item: string): Promise<void> {
  for (const name of ['More', item]) await page.getByRole('button', { name, exact: true }).click();
}

/** Clicks "Find a way to break it", and returns the failure, or the sentence that there is none. */
export async function breakIt(page: Page | FrameLocator): Promise<string | null> {
  await more(page, 'Find a way to break it');
  const text = await page.getByText(/^(This breaks a rule|No rule was broken)/).textContent();
  return text?.startsWith('No') ? text : page.getByRole('heading', { name: /^✗/ }).textContent();
}

/** @param solve - Writes a correct solution of the lab, and returns its folder. */
export function testTools(lab: string, solve: () => Promise<string>): void {
  const hasDisk = lab >= '2C';
  let folder: string;
  beforeAll(async () => {
    folder = await solve();
  });

  withBrowser('the playground', () => {
    it('`play` breaks no rule, and suggests only what the Raft can do', async () => {
      const page = await openPlay(folder);
      expect(await breakIt(page)).toMatch(/^No rule was broken/);
      await choose(page, 's1:', 'Time out');
      await choose(page, 's1 → s2 vote', 'Deliver');
      await choose(page, 's2 → s1 vote', 'Deliver');
      await page.getByText(hasDisk ? 'Click s1 and crash it.' : 'Now partition s1.').waitFor();
      await more(page, 'New server');
      await page.getByText('A new server needs lab 2E.').waitFor();
    });
  });

  it('`explain` plays no later lab', async () => {
    const from = labs.map((one) => withScenarios(one, one.scenarios.slice(0, 1)));
    const { code, text } = await printed(() =>
      explainFolder(folder, { from, seed: 1, seeds: 1, jobs: 1 }),
    );
    expect(text).toContain(`Running the labs up to ${lab}.`);
    expect(text.match(/^2\w(?=\.)/gm), text).toEqual(EARLY_LABS.filter((one) => one <= lab));
    expect(code).toBe(0);
  });

  it('`search` uses the rules of this lab', async () => {
    const { code, text } = await raftLab('search', folder, '--seconds', '1', '--jobs', '1');
    expect(text).toContain(`lab ${lab}`);
    expect(code).toBe(0);
  });

  it('`debug` finds no failing step', async () => {
    const args = ['grader/cli/raft-lab.mjs', 'debug', `${lab}.1`, '--folder', folder];
    const { all } = await execa(process.execPath, args, { all: true, reject: false });
    expect(all).toContain('the run passes');
  });

  it('`cluster` and `torture` work, or name lab 2C', async () => {
    const cluster = await printed(() => runCluster(folder, {}, Readable.from(['stop\n'])));
    const torture = await raftLab('torture', folder, '--seconds', '1');
    for (const { code, text } of [cluster, torture]) {
      expect(text).toContain(hasDisk ? 'rule in' : 'First do labs 2A, 2B and 2C.');
      expect(code, text).toBe(hasDisk ? 0 : 1);
    }
  });
}
