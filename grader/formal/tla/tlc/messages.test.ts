import { describe, expect, it } from 'vitest';
import { countsOf, messagesOf } from './messages.ts';

import { said } from './output.test-helper.ts';

describe('the output of TLC', () => {
  it('is split into messages, and other text is ignored', () => {
    expect(messagesOf(`java noise\n${said(1, 'one\ntwo')}more${said(2, 'three')}`)).toEqual([
      { code: 1, severity: 'note', text: 'one\ntwo' },
      { code: 2, severity: 'note', text: 'three' },
    ]);
  });

  it.each([
    ['English', '1,212,321'],
    ['German', '1.212.321'],
    ['French', '1\u202f212\u202f321'],
    ['Swedish', '1\u00a0212\u00a0321'],
    ['Swedish, in ASCII', '1?212?321'],
    ['Swiss', '1’212’321'],
    ['Arabic', '١٬٢١٢٬٣٢١'],
    ['Persian', '۱٬۲۱۲٬۳۲۱'],
    ['Marathi', '१,२१२,३२१'],
  ])('has its numbers in the locale of Java: %s', (_, count) => {
    const progress = `Progress(9) at 2026-01-01 12:00:00: ${count} states generated (${count} s/min), ${count} distinct states found (7 ds/min), ${count} states left on queue.`;
    const all = 1_212_321;
    expect(countsOf(said(2200, progress))).toEqual({
      generated: all,
      distinct: all,
      queued: all,
      depth: 9,
    });
  });

  it('has only the generated states of a random simulation', () => {
    const states =
      'Progress(-1) at 12:00: 6059 states generated, -1 distinct states found, -1 states left on queue.';
    expect(countsOf(said(2209, states))).toEqual({
      generated: 6059,
      distinct: 0,
      queued: 0,
      depth: 0,
    });
  });

  it('has the number of states; those at the end replace earlier ones', () => {
    const progress =
      'Progress(16) at 12:00: 1,200 states generated (9 s/min), 30 distinct states found (1 ds/min), 4 states left on queue.';
    const end = '1500 states generated, 40 distinct states found, 0 states left on queue.';
    const depth = 'The depth of the complete state graph search is 17.';
    expect(countsOf(said(2200, progress))).toEqual({
      generated: 1200,
      distinct: 30,
      queued: 4,
      depth: 16,
    });
    expect(countsOf(said(2200, progress) + said(2194, depth) + said(2199, end))).toEqual({
      generated: 1500,
      distinct: 40,
      queued: 0,
      depth: 17,
    });
    expect(countsOf('')).toBeUndefined();
  });
});
