import { describe, expect, it } from 'vitest';
import { tlaParser } from '../../formal/tla/load.ts';
import { tlaFilesOf } from '../../publish/site/lab-tla.ts';
import { checkExample } from './check-example.ts';

const [parse, files] = await Promise.all([tlaParser(), tlaFilesOf('2S')]);

function calculated(body: string) {
  const text = `---- MODULE Calculator ----\nEXTENDS TLC, Naturals\n${body}\n====`;
  return checkExample({ name: 'Calculator', files: { 'Calculator.tla': text } }, parse);
}

describe('an example of the handout', () => {
  it('is checked with its configuration as the student has changed it', () => {
    expect(checkExample({ name: 'Toy', files }, parse).headline).toContain('NeverOversold');
    const config = files['Toy.cfg']?.replace('Seats = 1', 'Seats = 2') ?? '';
    expect(
      checkExample({ name: 'Toy', files: { ...files, 'Toy.cfg': config } }, parse),
    ).toMatchObject({
      holds: true,
      headline: 'All properties hold.',
    });
  });

  it('prints a limited number of lines', () => {
    const { holds, lines } = calculated('ASSUME \\A n \\in 1..999 : PrintT(n)');
    expect([holds, lines.length, lines[0]]).toEqual([true, 200, '1']);
  });

  it.each([
    ['ASSUME 1 != 2', /^Calculator\.tla, line 3, column 10: .*#/],
    ['ASSUME 1 = 2 || 2 = 2', /^Calculator\.tla, line 3, column 14: write \\\/ for "or"/],
    ['ASSUME true', /true is not defined here; write TRUE$/],
    ['ASSUME (1', /^Calculator\.tla, line 3, /],
    ['ASSUME <<1>>[2]', /^Calculator\.tla, line 3, .*2 is not in the domain/],
    ['RECURSIVE F(_)\nF(n) == F(n + 1)\nASSUME F(1)', /^Calculator\.tla, line 4, .*F is endless/],
  ])('names the mistake in %j', (body, headline) => {
    expect(calculated(body)).toMatchObject({
      holds: false,
      headline: expect.stringMatching(headline),
    });
  });
});
