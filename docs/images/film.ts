/** A part of `make.ts` that films the playground: `cluster.gif` for the README, and `preview.png` for links to the site. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { execa } from 'execa';
import { inKit } from '../../grader/cli/places.ts';
import { addressOf } from '../../grader/cli/servers/page-server.ts';
import { startPlayServer } from '../../grader/cli/servers/play-server.ts';
import { openBrowser } from '../../grader/testing/chromium.test-helper.ts';

/** The time between two frames in milliseconds. */
const FRAME = 70;

/** Counts the requests that the playground's worker has not answered. */
const COUNT_REQUESTS = `
  globalThis.unanswered = 0;
  globalThis.Worker = class extends Worker {
    constructor(address) {
      super(address);
      this.addEventListener('message', () => unanswered--);
    }
    postMessage(request) {
      unanswered++;
      super.postMessage(request);
    }
  };`;

/** Moves the CSS animations on by one frame. They do not follow the page's fake clock. */
const ADVANCE_ANIMATIONS = `
  for (const animation of document.getAnimations()) {
    const time = animation.playState === 'paused' ? animation.currentTime + ${FRAME} : 0;
    animation.pause();
    animation.currentTime = time;
    if (time >= animation.effect.getComputedTiming().endTime) animation.finish();
  }`;

const folder = mkdtempSync(join(tmpdir(), 'raft-lab-film-'));
const server = await startPlayServer(inKit('reference'));
const browser = await openBrowser();
const page = await browser.newPage({ viewport: { width: 880, height: 430 }, bypassCSP: true });
let frames = 0;
let isFilming = false;

const here = (name: string): string => fileURLToPath(new URL(name, import.meta.url));

/** Lets the page's time pass frame by frame, so that the film is the same on a slow machine. */
async function pass(ms: number): Promise<void> {
  for (let passed = 0; passed < ms; passed += FRAME) {
    await page.clock.fastForward(FRAME);
    while ((await page.evaluate('unanswered')) !== 0);
    await page.evaluate(ADVANCE_ANIMATIONS);
    if (isFilming) await page.screenshot({ path: join(folder, `${frames++}.png`) });
  }
}

/** Lets time pass until there is a leader, and returns its name. */
async function nextLeader(): Promise<string> {
  const leader = page.locator('[data-server][data-role=leader]');
  while ((await leader.count()) === 0) await pass(FRAME);
  return `${await leader.getAttribute('data-server')}`;
}

async function choose(name: string, action: string): Promise<void> {
  await page.locator(`[data-server=${name}]`).press('Enter');
  await pass(900);
  await page.getByRole('menuitem', { name: action }).press('Enter');
  await page.locator(`[data-server=${name}]`).blur();
}

/** Sends it right behind a heartbeat. Otherwise the next heartbeat repeats the entry, and the ring is crowded. */
async function sendCommand(ms = 2_200): Promise<void> {
  const heartbeats = page.locator('.ring-message:not(.is-lost) circle.ring-request');
  while ((await heartbeats.count()) > 1) await pass(FRAME);
  while ((await heartbeats.count()) <= 1) await pass(FRAME);
  await page.getByText('Send a command', { exact: true }).dispatchEvent('click');
  await pass(ms);
}

await page.addInitScript(COUNT_REQUESTS);
await page.clock.install({ time: 0 });
await page.goto(addressOf(server));
await page.getByRole('button', { name: 'More' }).click();
await page.getByRole('combobox').selectOption('5');
await page.keyboard.press('Escape');
await page.locator('[data-server=s5]').waitFor();
await page.addStyleTag({
  content:
    '.play-buttons, .play-sliders, .play-status b, h1 { display: none } .play-status { text-align: center }',
});
await page.clock.pauseAt(3_600_000);
await page.keyboard.press('p');
const first = await nextLeader();
await sendCommand();
await sendCommand();

isFilming = true;
await sendCommand();
await choose(first, 'Crash');
await pass(FRAME);
await nextLeader();
await sendCommand();
await choose(first, 'Restart');
await pass(3_000);
isFilming = false;

await page.setViewportSize({ width: 1200, height: 630 });
await sendCommand(4 * FRAME);
await page.screenshot({ path: here('preview.png') });
await browser.close();
server.closeAllConnections();
server.close();

const palette = 'split[a][b];[a]palettegen=max_colors=48[p];[b][p]paletteuse=dither=none';
const film = join(folder, '%d.png');
await execa`ffmpeg -y -framerate ${1000 / FRAME} -i ${film} -vf ${palette} ${here('cluster.gif')}`;
rmSync(folder, { recursive: true });
