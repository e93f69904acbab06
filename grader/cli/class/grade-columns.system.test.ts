import { writeFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { filesOfRelease } from '../../testing/releases/releases.test-helper.ts';
import { raftLab } from '../../testing/run.test-helper.ts';

const at = filesOfRelease('0.3.2');
const HEADING = 'Project [Total Pts: 20 Score] |7';

function gradebook(...options: readonly string[]) {
  writeFileSync(at('export.csv'), `Jina,${HEADING}\nbob,\nzoe,3\n`);
  return raftLab('class', 'gradebook', at('results'), '--export', at('export.csv'), ...options);
}

it('class gradebook fills the column that the options name', async () => {
  const { code, text } = await gradebook('--into', '2A=Project', '--columns', 'login=Jina');
  expect(text).toContain('Kept in "Project": zoe 3');
  expect(text.match(/.*\r\n/g)).toEqual([`Jina,${HEADING}\r\n`, 'bob,14\r\n']);
  // These results have no ids, so the uploads of ada and cy may be zoe's.
  expect([code, text]).toEqual([3, expect.stringContaining('the upload ada, lab 2A')]);
});

it.each([
  [['--columns', 'user=1'], '--columns cannot use "user=1"'],
  [['--out-of', 'ten'], '--out-of must be a number'],
])('class gradebook refuses %j', async (options, says) => {
  expect(await gradebook(...options)).toEqual({ code: 2, text: expect.stringContaining(says) });
});

it('class gradebook does not overwrite the export', async () => {
  expect((await gradebook('--out', at('export.csv'))).text).toContain(
    'this command uses that file',
  );
});
