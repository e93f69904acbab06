import { existsSync } from 'node:fs';
import { readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { studentRaft } from '../../mutants/student.test-helper.ts';
import { describeSlow } from '../../testing/exam.test-helper.ts';
import { writeStudentsFolder } from './students.ts';
import { copyFolder, install, npm, out } from './tools.test-helper.ts';

const OWN_TEST = `import { expect, test } from 'vitest';
import { raft } from './raft';
import { envWith, logOf, stateWith, timersSetBy } from './server.test-helper';

test('mine', () => {
  const state = stateWith({ currentTerm: 2, log: logOf(1, 2) });
  expect(() => state.log.pop()).toThrow();
  expect(timersSetBy(raft.electionTimeout(state, envWith()))).toEqual(['election']);
  expect(new Set([1, 2]).intersection(new Set([2])).size).toBe(1);
});
`;

describeSlow("in the students' folder", () => {
  copyFolder();

  it('npm test runs own tests and scenarios, and shows the report of a failure', async () => {
    await install('vitest');
    await studentRaft('fig8', join(out, 'skeleton'));
    await writeFile(join(out, 'skeleton/mine.test.ts'), OWN_TEST);
    const { code, text } = await npm(
      'test',
      '--',
      '-t',
      '2B.(1|37) |has not voted|mine',
      '2B',
      'skeleton',
    );
    expect(text).toMatch(/2B\.37 figure-8: .*\nError: s\d, leader of term .*\nRule: /s);
    expect(text).toContain('See your code as it ran in your browser: out/2B.37.html');
    expect(text).toMatch(/Tests +1 failed \| 3 passed/);
    expect(code).toBe(1);
  });

  it('an update keeps tests and settings, and adds those that are missing', async () => {
    const own = [
      'skeleton/mine.test.ts',
      'skeleton/election.test.ts',
      'vitest.config.ts',
      '.vscode/launch.json',
    ];
    for (const path of own) await writeFile(join(out, path), '// Mine.');
    await rm(join(out, 'skeleton/server.test-helper.ts'));
    await writeStudentsFolder(out, { lab2T: false, language: 'typescript' });
    for (const path of own) expect(await readFile(join(out, path), 'utf8')).toBe('// Mine.');
    expect(existsSync(join(out, 'skeleton/server.test-helper.ts'))).toBe(true);
  });
});
