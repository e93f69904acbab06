/** Names `npm run renew` in each failed comparison of a test with the tag `renew`. */
import { beforeEach } from 'vitest';

beforeEach(({ task, onTestFailed }) => {
  if (!task.tags?.includes('renew') || process.env['MODE'] === 'renew') return;
  onTestFailed(() => {
    for (const error of task.result?.errors ?? []) {
      if (error.diff) error.message += '\nIf the new text is right, run: npm run renew';
    }
  });
});
