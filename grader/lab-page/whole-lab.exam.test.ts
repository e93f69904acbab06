import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { labs } from '../../labs/index.ts';
import { handlerOn } from '../cli/lab/runner.test-helper.ts';
import type { JobReport } from '../grade/jobs.ts';
import { ROOT } from '../sandbox/root.ts';
import { withBrowser } from '../testing/browser.test-helper.ts';
import { openBrowser } from '../testing/chromium.test-helper.ts';
import { LONG_MS, shard } from '../testing/exam.test-helper.ts';
import { doQuietly } from '../worker/local/do-quietly.ts';
import { loadSubmission } from '../worker/local/load-submission.ts';
import { loadRaft, pointsOn, visitLab } from './lab-page.test-helper.ts';
import { filesIn } from './site.test-helper.ts';
import { gradeOfDownload, hashJob, outputsOfWorker } from './whole-lab.test-helper.ts';

function hashIn(report: JobReport): string {
  return report.kind === 'described' ? report.hash : expect.fail();
}

withBrowser('the labs in a browser', () => {
  it.each(shard(labs))(
    'the page gives the reference the points of class grade in lab $id, and the run hashes of Node.js',
    { timeout: LONG_MS },
    async ({ id, scenarios }) => {
      const browser = await openBrowser();
      onTestFinished(() => browser.close());
      const { page, close, errors } = await visitLab(browser);
      onTestFinished(close);
      const folder = join(ROOT, 'reference');
      const files = await filesIn(folder);
      await loadRaft(page, files);
      await page.getByRole('combobox', { name: 'Lab' }).selectOption(id);
      await page.waitForFunction((start) => document.title.startsWith(start), `Lab ${id}`);
      await page.getByRole('heading', { name: `Lab ${id} is done` }).waitFor();
      expect(await pointsOn(page)).toBe(100);
      const graded = await gradeOfDownload(page, ['--lab', id, '--seeds', '1']);
      expect(graded.labs.map(({ earned }) => earned)).toEqual([100]);

      // A search that finds nothing has no run to hash. `further-labs.exam.test.ts` compares one that finds a failure.
      const jobs = scenarios
        .filter(({ search }) => search === undefined)
        .map((one) => hashJob(one.id));
      const inBrowser = outputsOfWorker(page, files, jobs);
      const doJob = handlerOn(await loadSubmission(folder));
      const inNode = jobs.map((job) => doQuietly(doJob, job));
      expect(await inBrowser).toEqual(inNode);
      expect(new Set(inNode.map(hashIn)).size).toBe(jobs.length);
      expect(errors).toEqual([]);
    },
  );
});
