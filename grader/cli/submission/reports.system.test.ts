/** The reports in the formats of course platforms. */
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { formatsOfOne } from '../../grade/formats/index.ts';
import { Session } from '../../grade/session.ts';
import { InstallationError } from '../../run/installation-error.ts';
import { ROOT } from '../../sandbox/root.ts';
import { writeSubmission } from '../../sandbox/submissions.test-helper.ts';
import { raftLab } from '../../testing/run.test-helper.ts';

const root = await writeSubmission({
  'course.yaml': '{ version: 1, labs: { 2A: { private: [mine.ts] } } }',
  'mine.ts': `import { aLeader, cluster } from 'raft-lab-kit/scenario';
    export const scenarios = ['2A.P1', '2A.P2'].map((id) => ({
      id, name: 'secret-' + id.at(-1), title: 'A secret', story: 'A secret story.', kind: 'liveness',
      points: 5, seeds: 1, sometimes: [], setup: cluster(3), play(world) { aLeader(world); },
    }));`,
  'code/raft.ts': `import { raft as correct } from './correct.ts';
    export const raft = { ...correct, electionTimeout(state) {
      throw new Error('\\n::warning::' + 'mine'); // quoted
    } };`,
});
const [code, json] = [join(root, 'code'), join(root, 'grade.json')];
cpSync(join(ROOT, 'reference'), code, { recursive: true, force: false });
cpSync(join(ROOT, 'reference/raft.ts'), join(code, 'correct.ts'));

const QUOTE = 'throw new Error';
const HIDDEN = /secret|2A\.P/;
// SARIF has only errors in loading, and Classroom 50 shows the summary of the step.
const formats = [...formatsOfOne.keys()].filter((to) => to !== 'sarif' && to !== 'classroom50');
const written = (): string => readFileSync(json, 'utf8');

function grade(...options: readonly string[]) {
  const runs = ['--scenario', '2A.3', '2A.P1', '2A.P2', '--seeds', '1', '--jobs', '1'];
  return raftLab(
    'grade',
    code,
    '--course',
    join(root, 'course.yaml'),
    ...runs,
    '--json',
    json,
    ...options,
  );
}

async function convert(to: string, audience: string): Promise<string> {
  const ran = await raftLab('convert', json, '--to', to, '--audience', audience);
  expect(ran.code, ran.text).toBe(0);
  return to === 'github-classroom' ? atob(ran.text) : ran.text;
}

afterEach(() => void vi.restoreAllMocks());

describe.each([{ salt: [] }, { salt: ['--salt', 'word'] }])(
  'with the options $salt',
  ({ salt }) => {
    function expectNoHiddenRun(text: string): void {
      expect(text).not.toMatch(HIDDEN);
      expect([text.includes(QUOTE), text.includes('--seed')], text).toEqual(
        Array(2).fill(salt.length === 0),
      );
    }

    it('convert gives each audience its reports', async () => {
      await grade(...salt);
      for (const to of formats) {
        expectNoHiddenRun(await convert(to, 'student'));
        expect(await convert(to, 'after'), to).toMatch(/2A\.P2.*throw new Error/s);
      }
    });

    it('neither the document nor the log for students has a hidden run', async () => {
      expectNoHiddenRun((await grade(...salt, '--to', 'autolab')).text);
      expectNoHiddenRun(written());
    });

    it('Gradescope shows hidden reports only after the due date', async () => {
      await grade(...salt, '--to', 'gradescope', '--audience', 'after');
      const page: { tests: { visibility: string }[] } = JSON.parse(written());
      const tests = page.tests.filter(({ visibility }) => visibility !== 'after_due_date');
      expectNoHiddenRun(JSON.stringify({ ...page, tests }));
      expect(page).toMatchObject({
        stdout_visibility: 'hidden',
        tests: Array(3).fill({ output: expect.stringContaining(QUOTE) }),
      });
    });
  },
);

it("convert prints no command for GitHub's runner, and ignores the reports of other results", async () => {
  await grade();
  const { tests } = JSON.parse(await convert('github-classroom', 'student'));
  expect(tests[0].test_code).toMatch(/^(?!.*::).*warning.*--open/s);
  writeFileSync(json, JSON.stringify({ ...JSON.parse(written()), submission: 'other' }));
  expect(await convert('tap', 'staff')).not.toContain(QUOTE);
  writeFileSync(`${json}.reports`, '{');
  expect(await convert('tap', 'staff')).not.toContain(QUOTE);
});

it('the points are written before the first report, and stay if it throws', async () => {
  let before = '';
  vi.spyOn(Session.prototype, 'describe').mockImplementation(() => {
    before = written();
    throw new InstallationError('no worker');
  });
  expect(await grade('--to', 'gradescope')).toMatchObject({
    code: 1,
    text: expect.stringContaining('no worker'),
  });
  expect(written()).toBe(before);
  expect(before).not.toContain('interrupted');
});

it('a report that throws does not stop the later ones', async () => {
  vi.spyOn(Session.prototype, 'describe').mockRejectedValueOnce(new Error('no worker'));
  expect((await grade('--to', 'gradescope', '--audience', 'after')).text).toContain('no worker');
  const page: { tests: { output: string }[] } = JSON.parse(written());
  expect(page.tests.map(({ output }) => output.includes(QUOTE))).toEqual([false, true, true]);
});
