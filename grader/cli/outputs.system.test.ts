import { cpSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { extname } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { temporaryFolder } from '../sandbox/process/cleanup.ts';
import { contentOf, filesOfRelease } from '../testing/releases/releases.test-helper.ts';
import { raftLab } from '../testing/run.test-helper.ts';
import { OUTPUTS } from './outputs.test-helper.ts';
import { inKit } from './places.ts';

const at = filesOfRelease('0.14.0');

beforeAll(() => {
  cpSync(inKit('spec'), at('spec'), { recursive: true });
  for (const name of ['Toy.tla', 'Toy.cfg']) cpSync(inKit(`labs/2S/${name}`), at(`spec/${name}`));
  mkdirSync(at('mine'));
  writeFileSync(at('mine/work.ts'), '// Not read by any command.');
});

/** A link whose name looks like that of an output. */
function linkTo(path: string, ending: string): string {
  const link = `${temporaryFolder()}/output${ending}`;
  symlinkSync(path, link);
  return link;
}

describe.each(Object.entries(OUTPUTS))('%s', (name, { line, inputs }) => {
  it('refuses each input and a source file, also through a link', async () => {
    const before = contentOf(at(''));
    for (const target of [...inputs, 'mine/work.ts'].map(at)) {
      const ending =
        name === 'pack --out' ? '.zip' : name === 'course init file' ? extname(target) : '';
      for (const output of [target, linkTo(target, ending)]) {
        const words = line
          .split(' ')
          .map((word) => (word.startsWith('$') ? at(word.slice(1)) : word));
        const { code, text } = await raftLab(
          ...words.map((word) => (word === '@' ? output : word)),
        );
        // The message must be about the output, and not about another mistake in the command line.
        expect({ code, text }).toEqual({ code: 2, text: expect.stringMatching(/^error: /m) });
        expect(text.slice(text.indexOf('error: '))).toContain(output);
      }
    }
    const after = contentOf(at(''));
    expect([...before.keys()].filter((path) => after.get(path) !== before.get(path))).toEqual([]);
  });
});
