import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { newFolder } from '../class/samples.test-helper.ts';
import { describeSlow } from '../testing/exam.test-helper.ts';
import { raftLab } from '../testing/run.test-helper.ts';
import { courseWith, text } from './course/course.test-helper.ts';

describeSlow('a course', () => {
  it('resume, merge and regrade never mix two courses', async () => {
    const folder = newFolder();
    const at = (name: string): string => join(folder, name);
    for (const name of ['one', 'two']) {
      mkdirSync(at(`class/${name}`), { recursive: true });
      writeFileSync(at(`class/${name}/raft.ts`), `export const ${name} = 1;`);
    }
    const [first, second] = [courseWith('weight: 2'), courseWith('weight: 3')];
    const grade = ['class', 'grade', at('class'), '--scenario', '2A.1'];
    const different = 'titles, weights or cap of the course file';
    await raftLab(...grade, ...first, '--shard', '1/2', '--out', at('1'));
    const resume = [...grade, ...second, '--resume', '--shard'];
    expect((await raftLab(...resume, '1/2', '--out', at('1'))).text).toContain(different);
    await raftLab(...resume, '2/2', '--out', at('2'));
    const merge = ['class', 'merge', at('1'), at('2'), '--out', at('merged')];
    expect((await raftLab(...merge)).text).toContain(different);

    await raftLab(...grade, ...first, '--out', at('all'));
    writeFileSync(at('class/two/raft.ts'), 'export const changed = 1;');
    const regrade = [
      'class',
      'regrade',
      at('all'),
      at('class'),
      '--only',
      'latest',
      '--out',
      at('new'),
    ];
    // Without --course, a regrade takes the course that the results record.
    await raftLab(...regrade.with(-1, at('same')));
    expect(text(at('same/grades.csv')).match(/^\w+,8,0,/gm)).toHaveLength(2);
    expect((await raftLab(...regrade, ...second)).text).toContain('Graded 1 submission, reused 1.');
    expect(text(at('new/grades.csv')).match(/^\w+,12,0,/gm)).toHaveLength(2);
  });
});
