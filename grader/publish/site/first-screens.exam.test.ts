import { expect, it } from 'vitest';
import { withBrowser } from '../../testing/browser.test-helper.ts';
import { describeSlow } from '../../testing/exam.test-helper.ts';
import { stories } from '../../viewer/stories/index.ts';
import {
  AUDIENCES,
  expectAccessible,
  expectOnScreen,
  inFrame,
  open,
  PHONE,
  PRIMER,
  PROJECTOR,
  page,
  present,
  serveFirstScreens,
} from './first-screens.test-helper.ts';

withBrowser('the first screens of the site', () => {
  describeSlow('the home page and the stories', () => {
    serveFirstScreens();

    it.each(AUDIENCES)('show the servers and logs of each story to %s', (to) =>
      expectOnScreen(stories.map(({ id, servers }) => [`${to}/stories/${id}`, servers.length])),
    );

    it('are accessible in each story', () =>
      expectAccessible(stories.map(({ id }) => `everybody/stories/${id}`)));

    it('have large text in the full screen of the story with the most servers', async () => {
      await page.setViewportSize(PROJECTOR);
      await open('students/stories/figure-7');
      await inFrame('[aria-label="Full screen"]').click();
      await inFrame('[aria-label="Exit full screen"]').waitFor();
      expect(await present('End', 20)).toBe(6);
      await page.keyboard.press('f');
      await inFrame('[aria-label="Full screen"]').waitFor();
    });

    it('have no text under 11 px in any scene on a phone', async () => {
      await page.setViewportSize(PHONE);
      for (const { id, scenes } of stories) {
        await open(`students/stories/${id}`);
        expect(await present('End', 11)).toBe(scenes.length);
      }
      await open(`students/${PRIMER}`);
      await present('Build it yourself', 11);
    });
  });
});
