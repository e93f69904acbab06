import { describe, expect, it, vi } from 'vitest';
import { commandsOf } from './command-line.ts';
import { upTo } from './common/options.ts';
import { paint } from './common/terminal.ts';
import { raftLab as program } from './raft-lab.ts';
import { raftLab } from './run.test-helper.ts';

describe('raft-lab', () => {
  it('has the help texts of help.txt, without options at most 26 lines', async () => {
    const texts: string[] = [];
    for (const name of commandsOf(program()).keys()) {
      const { code, text } = await raftLab(...name.split(' ').slice(2), '--help');
      expect(code).toBe(0);
      texts.push(`$ ${name} --help\n${text}`);
    }
    await expect(texts.join('\n')).toMatchFileSnapshot('help.txt');
    const { code, text } = await raftLab();
    expect(texts[0]).toBe(`$ npx raft-lab --help\n${text}`);
    expect(text.split('\n').length).toBeLessThanOrEqual(26);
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
