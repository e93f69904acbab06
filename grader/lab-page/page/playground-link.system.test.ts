import { expect, it } from 'vitest';
import { judgedReference } from '../../run/search/schedules.test-helper.ts';
import { withBrowser } from '../../testing/browser.test-helper.ts';
import { openBrowser } from '../../testing/chromium.test-helper.ts';
import { playgroundOn } from '../../viewer/playground/playground.test-helper.ts';
import { RunSharing } from '../../viewer/playground/run-sharing.ts';
import { pointsOn, typeFirstStep, visitLab } from '../lab-page.test-helper.ts';

async function playLink(): Promise<void> {
  const lecture = playgroundOn(await judgedReference());
  lecture.take({ does: 'crash', server: 's2' });
  lecture.take({ does: 'electionTimeout', server: 's1' });
  const run = new RunSharing(lecture).link();
  const browser = await openBrowser();
  const visit = await visitLab(browser);
  const { page } = visit;
  const expectAddress = (pattern: RegExp) =>
    expect.poll(() => page.url(), { timeout: 100_000 }).toMatch(pattern);
  try {
    await pointsOn(page);
    await typeFirstStep(page);
    await page.evaluate(`location.hash = 'run=${run}'`);
    const notice = page
      .frameLocator('dialog[open] iframe')
      .getByText('differently at action 2 of 2, when s1 times out');
    await notice.waitFor();
    await expectAddress(/#2A&.*run=/);
    await page.reload();
    await notice.waitFor();
    await page.getByRole('button', { name: /^Close/ }).click();
    await page.getByRole('combobox', { name: 'Lab' }).selectOption('2B');
    await expectAddress(/#2B(?=.*playground=closed)(?=.*run=)/);
    await page.reload();
    await page.getByRole('button', { name: 'Playground' }).click();
    await notice.waitFor();
    expect(visit.errors).toEqual([]);
  } finally {
    await visit.close();
    await browser.close();
  }
}

withBrowser('links to the playground of the lab page', () => {
  it("plays a lecturer's link on the student's code, and keeps it over a reload", playLink);
});
