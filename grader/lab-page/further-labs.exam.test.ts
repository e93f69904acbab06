import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { strFromU8, unzipSync } from 'fflate';
import { expect, it } from 'vitest';
import { labs } from '../../labs/index.ts';
import { handlerOn, runnerOn } from '../cli/lab/runner.test-helper.ts';
import { describeJob } from '../grade/scenario-jobs.ts';
import { MISTAKES, studentRaft } from '../mutants/student.test-helper.ts';
import { labGradeOf } from '../practice/round/results.ts';
import { LabRound } from '../practice/round/round.ts';
import { kitText } from '../publish/handout/kit-files.ts';
import { plainText } from '../run/report/plain-text.ts';
import { temporaryFolder } from '../sandbox/process/cleanup.ts';
import { ROOT } from '../sandbox/root.ts';
import { brokenRules, withBrowser } from '../testing/browser.test-helper.ts';
import { describeSlow } from '../testing/exam.test-helper.ts';
import { PICTURED_EVENTS } from '../viewer/recorder/flight.ts';
import { doQuietly } from '../worker/local/do-quietly.ts';
import { loadSubmission } from '../worker/local/load-submission.ts';
import { filesWhere, isOfService } from './files/file-names.ts';
import { downloadWork, loadRaft, pointsOn, typeFile } from './lab-page.test-helper.ts';
import { filesIn, SITE } from './site.test-helper.ts';
import { hashJob, outputsOfWorker } from './whole-lab.test-helper.ts';
import { useBrowser, visit } from './whole-lab-setup.test-helper.ts';

withBrowser('the labs in a browser', () => {
  describeSlow('the lab page', () => {
    useBrowser();

    it('does lab 2S offline, beside work that an earlier page has stored', async () => {
      const { page, goOffline } = await visit();
      const result = page.getByRole('region', { name: 'Result' });
      const button = (name: string) => page.getByRole('button', { name, exact: true });
      await page.locator('[data-offline="ready"]').waitFor();
      const files = { ...SITE.skeleton, 'log.ts': '// mine' };
      await page.evaluate(
        (work) => localStorage.setItem('raft-lab:/course/raft/:work', work),
        JSON.stringify({ version: 1, files, skeleton: SITE.skeleton }),
      );
      goOffline();
      await page.getByRole('combobox', { name: 'Lab' }).selectOption('2S');
      await page.reload();
      await result.getByRole('heading', { name: 'Next, write IsQuorum' }).waitFor();
      expect(await pointsOn(page)).toBe(0);
      expect(await page.locator('.notices').textContent()).toBe('');

      await page.getByRole('tab', { name: 'Toy.tla' }).click();
      await page.keyboard.press('Control+Enter');
      await result.getByText('sold = <<"ada", "bob">>').waitFor();
      await typeFile(
        page,
        'Calculator.tla',
        '---- MODULE Calculator ----\nEXTENDS TLC\nASSUME PrintT("<b>")\n====',
      );
      await page.keyboard.press('Control+Enter');
      await result.getByText('"<b>"').waitFor();

      const module = (await kitText('skeleton/Specify.tla'))
        .replace(
          /(?<=^IsQuorum.*)NotWrittenYet/m,
          '2 * Cardinality(supporters \\cap servers) > Cardinality(servers)',
        )
        .replace(/(?<=^VoteFree.*)NotWrittenYet/m, 'TRUE')
        .replace(/(?<=^DiffersByOne.*)NotWrittenYet/m, 'old != new');
      await typeFile(page, 'Specify.tla', module);
      await button('1 error').waitFor();
      await page.keyboard.press('Control+Enter');
      await result.getByText(/s\.votedFor += s\d/).waitFor();
      // IsQuorum has passed, but only the invariants have points.
      expect(await pointsOn(page)).toBe(0);
      await button('Hint').click();
      await button('Next hint').click();
      await page.locator('.hint').getByRole('link', { name: 'VoteFree' }).click();
      await page.locator('.cm-activeLine', { hasText: 'VoteFree(s, m) == TRUE' }).waitFor();
      await page.setViewportSize({ width: 390, height: 800 });
      await page.emulateMedia({ colorScheme: 'dark' });
      expect(await brokenRules(page)).toEqual([]);
      await button('Result').click();
      await button('See the run').click();
      await page.frameLocator('dialog iframe').getByText('votes for s2').waitFor();
      await page.keyboard.press('Escape');

      const zip = join(temporaryFolder(), 'raft.zip');
      await downloadWork(page, zip);
      const entries = Object.entries(unzipSync(await readFile(zip)));
      expect(Object.fromEntries(entries.map(([path, bytes]) => [path, strFromU8(bytes)]))).toEqual({
        ...files,
        ...SITE.contract,
        'Specify.tla': module,
        'practice/Calculator.tla': expect.stringContaining('PrintT'),
      });
    });

    it('plays lab 3 offline, draws an impossible reply, and downloads the service', async () => {
      const { page, goOffline } = await visit();
      await page.locator('[data-offline="ready"]').waitFor();
      goOffline();
      await page.getByRole('combobox', { name: 'Lab' }).selectOption('3A');
      await page.getByRole('heading', { name: /^Next, write/ }).waitFor();
      await page.getByRole('tab', { name: 'kv.ts', exact: true }).waitFor();
      expect(await page.getByRole('tab', { name: 'raft.ts', exact: true }).count()).toBe(0);

      const files = filesWhere(await filesIn(join(ROOT, 'reference')), isOfService);
      await loadRaft(page, files);
      expect(await pointsOn(page)).toBe(100);
      const effects = files['service/effects.ts'] ?? '';
      const wrong = effects.replace("type: 'return', output", "type: 'return', output: 7");
      expect(wrong).not.toBe(effects);
      await typeFile(page, 'service/effects.ts', wrong);
      await page.keyboard.press('ControlOrMeta+Enter');
      await page.getByRole('button', { name: 'See the run' }).click();
      const picture = page.frameLocator('dialog[open] iframe');
      await picture.locator('.call.failed', { hasText: '→ 7' }).waitFor();
      await page.keyboard.press('Escape');

      const zip = join(temporaryFolder(), 'raft.zip');
      await downloadWork(page, zip);
      const paths = Object.keys(unzipSync(await readFile(zip)));
      expect(paths).toEqual(expect.arrayContaining(['raft.ts', ...Object.keys(files)]));
    });

    it('gives a wrong Raft the points and the report of lab', async () => {
      const { page } = await visit();
      const { replace } = MISTAKES.global;
      const printing = "console.log('reply', { votes: [...seen], of: new Map([[1, 2]]) });";
      const folder = await studentRaft({ ...MISTAKES.global, replace: `${printing} ${replace}` });
      const [lab = expect.fail(), files] = [labs[0], await filesIn(folder)];
      await loadRaft(page, files);
      const { signal } = new AbortController();
      const submission = { ...(await loadSubmission(folder)), folder: 'skeleton' };
      const workers = { open: async () => runnerOn(submission, signal) };
      const round = new LabRound(
        { labs: [lab], earlier: [], folder, isWhole: true, past: [] },
        { workers, signal },
      );
      await round.play();
      expect(await pointsOn(page)).toBe(labGradeOf(lab, round.results).earned);
      const { scenario, run, code = [] } = round.results.next?.failure ?? expect.fail();
      expect(await page.getByRole('region', { name: 'Result' }).textContent()).toContain(run.text);
      await expect
        .poll(() => page.getByRole('region', { name: 'Result' }).textContent())
        .toContain('of: Map(1) { 1 => 2 }');
      const input = { scenario, result: scenario.failure ?? expect.fail() };
      const job = describeJob(input, PICTURED_EVENTS);
      const inNode = doQuietly(handlerOn(submission), job);
      const search = lab.scenarios.find((one) => one.search !== undefined)?.id ?? expect.fail();
      const finding = hashJob(search);
      expect(round.results.grades.get(search)?.verdict).not.toBe('passed');
      expect(await outputsOfWorker(page, files, [job, finding])).toEqual([
        inNode,
        doQuietly(handlerOn(submission), finding),
      ]);
      expect(code[0]).toContain('State outside the state: `seen` (election.ts:');
      expect(inNode.kind === 'described' && plainText(inNode.steps).join()).toContain(
        'of: Map(1) { 1 => 2 }',
      );
    });
  });
});
