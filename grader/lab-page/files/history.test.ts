import { expect, it } from 'vitest';
import { FakeBrowser, IN_2A } from './storage.test-helper.ts';
import type { Work } from './work.ts';

const MINE = Array.from({ length: 100 }, (_, at) => `my line ${100_000 + at}\n`).join('');
const textsOf = (work: Work) => work.earlier.value.map(({ files }) => files['log.ts']);

function begun(text = MINE) {
  const browser = new FakeBrowser();
  const work = browser.open();
  work.write('log.ts', text);
  return { browser, work };
}

it.each([
  ['one key', MINE, ['s']],
  ['a longer paste', MINE, ['x'.repeat(2_000)]],
  ['one key in a short file', 'const MS = 150;', ['s']],
  ['a key that is held down', MINE, [...MINE].map((_, at) => MINE.slice(0, -at - 1))],
])('the text from before %s outlasts many visits', (_, text, edits) => {
  const { browser, work } = begun(text);
  for (const edit of edits) work.write('log.ts', edit);
  for (let visit = 0; visit < 30; visit++) browser.open().write('term.ts', `${visit}`);
  expect(textsOf(browser.open())).toEqual([...Array(5).fill(edits.at(-1)), text]);
});

it('typing leaves no version, and a visit leaves one', () => {
  const { browser, work } = begun();
  for (const end of ['a', 'ab', 'a', '']) work.write('log.ts', MINE + end);
  expect(textsOf(work)).toEqual([]);
  browser.open();
  expect(textsOf(browser.open())).toEqual([MINE]);
});

it('indenting and commenting out delete nothing', () => {
  const { work } = begun();
  for (const start of ['  ', '// ', '']) work.write('log.ts', MINE.replace(/^/gm, start));
  expect(textsOf(work)).toEqual([]);
});

it('in a full storage, no visit displaces the version from before a slip', () => {
  const { browser, work } = begun();
  browser.quota = 2_000;
  work.write('log.ts', 's');
  for (const text of 'abcde') browser.open().write('term.ts', text);
  expect(textsOf(browser.open())).toContain(MINE);
});

it('the copy of the last download gives way to the present work', () => {
  const { browser, work } = begun();
  work.download();
  browser.quota = 3_600;
  work.write('term.ts', MINE);
  expect(browser.open().files.value['term.ts']).toBe(MINE);
});

it('restoring keeps the present work', () => {
  const { work } = begun();
  work.write('log.ts', 's');
  work.restore(work.earlier.value[0] ?? expect.fail(), IN_2A.lab);
  expect([work.files.value['log.ts'], ...textsOf(work)]).toEqual([MINE, 's', MINE]);
});

it('only the first pass of a step leaves a version, which has the files that were played', () => {
  const { browser, work } = begun();
  work.notePassed({ 'log.ts': 'played' }, { id: '2A' }, 1);
  const later = browser.open();
  later.notePassed({ 'log.ts': 'again' }, { id: '2A' }, 1);
  expect(textsOf(later)).toEqual([MINE, 'played']);
});

it('a visit displaces none of twenty other versions', () => {
  const { browser, work } = begun();
  for (let count = 0; count < 25; count++) {
    work.reset();
    work.write('log.ts', `${count}`);
  }
  expect(textsOf(work)).toHaveLength(20);
  expect(textsOf(browser.open())).toEqual(['24', ...textsOf(work)]);
});

it('a full storage drops the oldest versions, and never the present work', () => {
  const { browser, work } = begun();
  browser.quota = 4_000;
  for (const letter of 'abcd') work.write('log.ts', letter.repeat(1_000));
  expect(textsOf(work).map((text) => text?.[0])).toEqual(['c', 'b']);
  work.write('log.ts', 'd'.repeat(3_500));
  const { files, notice, earlier } = browser.open();
  expect([files.value['log.ts']?.length, earlier.value]).toEqual([3_500, []]);
  expect(notice.value).toContain('no room for earlier versions');
});

it('a paste that can never fit costs no version', () => {
  const { browser, work } = begun();
  browser.quota = 4_000;
  work.write('log.ts', 's');
  work.write('log.ts', 's'.repeat(5_000));
  expect(work.notice.value).toContain('not saved');
  expect(textsOf(browser.open())).toEqual(['s', MINE]);
});
