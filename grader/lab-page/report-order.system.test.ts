import { expect, it } from 'vitest';
import { writeRaft } from '../bench/watch.ts';
import { habits } from '../mutants/habits.ts';
import { mutantWith } from '../mutants/rafts.test-helper.ts';
import { withBrowser } from '../testing/browser.test-helper.ts';
import { loadRaft, pointsOn } from './lab-page.test-helper.ts';
import { filesIn } from './site.test-helper.ts';
import { useBrowser, visit } from './whole-lab-setup.test-helper.ts';

withBrowser('the reports of the lab page', () => {
  useBrowser();

  it('begin with a habit, and say why an unsafe step replaces it', async () => {
    const habit = habits.find(({ id }) => id === 'old-term-in-reply') ?? expect.fail('no habit');
    const edits = [...habit.edits, ...mutantWith('three-of-six-elect').edits];
    const files = Object.entries(await filesIn(writeRaft({ edits })))
      .filter(([path]) => path.endsWith('.ts'))
      .map(([path, text]) => [path, text.replaceAll('../skeleton/contract', './contract')]);
    const { page } = await visit();
    await pointsOn(page);
    await page.getByRole('tab', { name: 'Scenarios' }).click();
    const watched = await page.evaluateHandle(() => {
      const states: { text: string; hasFailed: boolean }[] = [];
      new MutationObserver(() =>
        states.push({
          text: document.querySelector('.result')?.textContent ?? '',
          hasFailed: document.querySelector('[data-verdict="wrong"]') !== null,
        }),
      ).observe(document.body, { subtree: true, childList: true, characterData: true });
      return states;
    });
    await loadRaft(page, Object.fromEntries(files));
    const why =
      /^Fix (\S+) first: it breaks a safety rule, while (\S+) breaks a rule, but goes on and passes/;
    const [, worse, first] = why.exec((await page.getByText(why).textContent()) ?? '') ?? [];
    await pointsOn(page);
    const texts = (await watched.jsonValue()).flatMap(({ text, hasFailed }) =>
      hasFailed ? text : [],
    );
    const pictured = texts.filter((text) => text.includes('See the run'));
    expect(pictured[0]).toContain(first);
    expect(pictured[0]).not.toContain(worse);
    expect(pictured.at(-1)).toContain(worse);
    expect(texts.join()).not.toContain('No failure so far');
  });
});
