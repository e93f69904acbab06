import { describe, expect, it, vi } from 'vitest';
import { raftLab } from '../testing/run.test-helper.ts';
import { commandsOf } from './command-line.ts';
import { upTo } from './common/options.ts';
import { paint } from './common/terminal.ts';
import { raftLab as program } from './raft-lab.ts';

/** The part of docs/look-up/cli.md above the help texts. */
const INTRODUCTION = `# Commands

This page is for anyone who looks up a command or an option. It has the output of \`--help\` for every command.
[Installation](../install.md#what-works-from-the-package) says which commands need the clone.

<!-- Generated. After a change to a help text, run: npx vitest run --mode system grader/cli/help.system.test.ts -u -->

## Exit codes

| code | meaning                                                                                        |
| ---: | ---------------------------------------------------------------------------------------------- |
|    0 | The command succeeded. If it grades or checks one Raft or model, everything passed.            |
|    1 | Points were lost, a check failed, a comparison found a difference, or the disk is full.        |
|    2 | The command line or an input file is wrong, or the installation or the machine cannot grade.   |
|    3 | Only \`class grade\` and \`class regrade\`: some submissions could not be read, and have 0 points. |

Lost points do not change the exit code of \`class grade\`. There, 1 means that a bug in the kit left somebody without a
grade. The line "NOT GRADED" names them.
`;

describe('raft-lab', () => {
  it('has the help texts of docs/look-up/cli.md', async () => {
    const sections: string[] = [];
    for (const name of commandsOf(program()).keys()) {
      const words = name.split(' ').slice(2);
      const { code, text } = await raftLab(...words, '--help');
      expect(code).toBe(0);
      sections.push(`## ${words.join(' ') || 'Overview'}\n\n\`\`\`\n${text}\`\`\`\n`);
    }
    await expect([INTRODUCTION, ...sections].join('\n')).toMatchFileSnapshot(
      '../../docs/look-up/cli.md',
    );
  });

  it('without arguments prints its help, in at most 26 lines', async () => {
    const { code, text } = await raftLab();
    expect(text).toBe((await raftLab('--help')).text);
    expect(text.trimEnd().split('\n').length).toBeLessThanOrEqual(26);
    expect(code).toBe(0);
  });

  it.each([
    [['grad'], "error: unknown command 'grad'\n(Did you mean grade?)"],
    [['grade'], "error: missing required argument 'folder'\nFor help: npx raft-lab grade --help"],
    [['class', 'merge', 'x'], 'For help: npx raft-lab class merge --help'],
    [['grade', 'x', '--seeds', '0'], 'It must be an integer from 1 to 10000.'],
  ])('ends with exit code 2 after a wrong command line: %s', async (args, message) => {
    const { code, text } = await raftLab(...args);
    expect(text).toContain(message);
    expect(code).toBe(2);
  });
});

it('numbers are integers from 1 to a limit', () => {
  for (const text of ['1', '007', '10000']) expect(upTo(10_000)(text)).toBe(Number(text));
  for (const text of ['0', '-1', '1.5', '1e3', 'abc', '', ' ', '10001', '9'.repeat(20)]) {
    expect(() => upTo(10_000)(text)).toThrow('It must be an integer from 1 to 10000.');
  }
});

it.each([
  ['not in a file', undefined, undefined, false],
  ['if FORCE_COLOR is set', '1', undefined, true],
  ['not if FORCE_COLOR is 0', '0', undefined, false],
  ['not if NO_COLOR is set', '1', '1', false],
  ['if NO_COLOR is empty', '1', '', true],
])('text is coloured: %s', (_, forced, no, coloured) => {
  vi.stubEnv('FORCE_COLOR', forced);
  vi.stubEnv('NO_COLOR', no);
  expect(paint('red', 'text')).toBe(coloured ? '\u001b[31mtext\u001b[39m' : 'text');
  vi.unstubAllEnvs();
});
