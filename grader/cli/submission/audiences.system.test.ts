/** The texts of a grading, for each audience. */
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { allLabs } from '../../../labs/optional.ts';
import { buildPrograms } from '../../grade/build.ts';
import { applyCourse } from '../../grade/course/apply.ts';
import { parseCourse } from '../../grade/course/read.ts';
import { AUDIENCES } from '../../grade/formats/audience.ts';
import { formatsOfOne } from '../../grade/formats/index.ts';
import { redactFor } from '../../grade/formats/redact.ts';
import { context } from '../../grade/formats/samples.test-helper.ts';
import { Session } from '../../grade/session.ts';
import { fileOf } from '../../run/lab.ts';
import { raftText, writeSubmission } from '../../sandbox/submissions.test-helper.ts';
import { raftLab } from '../../testing/run.test-helper.ts';

// The result of Classroom 50 has no texts. Its students read the summary of the step.
const formats = [...formatsOfOne].filter(([name]) => name !== 'classroom50');

it.each(allLabs)('each format names a syntax error in lab $id, also after a drop', async (lab) => {
  const file = fileOf(lab);
  const folder = await writeSubmission({ [file]: '---- MODULE Specify ---- )\n====' });
  const seedChoice = { firstSeed: 1, salt: 'word' };
  for (const drop of [[], lab.basis.filter((id) => id.startsWith(lab.id))]) {
    const course = JSON.stringify({ version: 1, labs: { [lab.id]: { drop } } });
    const labs = applyCourse(parseCourse(course, 'course.yaml', allLabs), allLabs);
    const session = await Session.open({
      folder,
      labs,
      seedChoice,
      programs: await buildPrograms(),
    });
    const grade = await session.grade().finally(() => session.close());
    for (const audience of AUDIENCES) {
      for (const [name, format] of formats) {
        const text = format(redactFor(audience, grade), { ...context, audience });
        const plain = name === 'github-classroom' ? atob(text) : text;
        expect(plain, `${name} for ${audience}`).toMatch(
          new RegExp(`${file}(:|, line |"[^]*"startLine": )1`),
        );
      }
    }
  }
});

async function printedFor(audience: string, top = ''): Promise<string> {
  const folder = await writeSubmission({ 'raft.ts': raftText({ top }) });
  const format = ['--json', join(folder, 'out.json'), '--to', 'autolab', '--audience', audience];
  return (await raftLab('grade', folder, '--scenario', '2A.1', '--salt', 'word', ...format)).text;
}

it('the output hides the seeds that the document hides, but no error in loading', async () => {
  const seedsFor = async (audience: string) =>
    new Set((await printedFor(audience)).match(/\b\d{7,}\b(?<!kit.*)/g)).size;
  expect([await seedsFor('student'), await seedsFor('after')]).toEqual([0, 1]);
  expect(await printedFor('student', "throw new Error('too early');")).toContain('too early');
});
