import { execFileSync } from 'node:child_process';
import { describe, expect, it } from 'vitest';
import { bundle } from '../compile/bundle.ts';
import { raftText, writeSubmission } from '../submissions.test-helper.ts';
import { NEWER_USES } from './built-ins.test-helper.ts';
import { explainError } from './explain.ts';
import { load } from './load.ts';

/** The value of an expression in a submission, or the explanation of its error. */
async function evaluated(expression: string): Promise<unknown> {
  const text = raftText({ restart: `return ${expression};` });
  const subject = load(await bundle(await writeSubmission({ 'raft.ts': text })));
  try {
    return Reflect.apply(subject.boot().raft.restart, null, []);
  } catch (error) {
    return subject.explain(error);
  }
}

describe('the built-ins of a submission', () => {
  it('include the newer ones', async () => {
    const values = await evaluated(`[${NEWER_USES.map(([use]) => `JSON.stringify(${use})`)}]`);
    expect(values).toEqual(NEWER_USES.map(([, value]) => value));
  });

  it('exclude the globals of Node.js', async () => {
    expect(await evaluated('[typeof TextEncoder, typeof URL, typeof console]')).toEqual([
      'undefined',
      'undefined',
      'object',
    ]);
  });

  it('keep the fast functions native', async () => {
    const fast = '[JSON.stringify, [].push, Map, Set, new Set().has, [].values().next]';
    expect(await evaluated(`${fast}.filter((one) => !/native code/.test(one))`)).toEqual([]);
    expect(String(JSON.parse)).toContain('native code');
    expect(String(Function.prototype.toString)).toContain('native code');
  });

  it('do not get around the loop guard', async () => {
    const endless = 'Iterator.from({ next: () => ({ done: false }) }).drop(Infinity).next()';
    expect(await evaluated(endless)).toMatchObject({ kind: 'endless-loop', where: 'raft.ts:4' });
  });

  it('exclude what a future version of Node.js adds', () => {
    const program = `
      Array.prototype.future = Object.future = Object.getPrototypeOf(Object.getPrototypeOf([].keys())).zip = () => {};
      const { fixBuiltIns } = await import('./grader/sandbox/load/built-ins.ts');
      fixBuiltIns();
      console.log(typeof [].future, typeof Object.future, typeof [].keys().zip, typeof [].keys().map);`;
    const args = ['--import', 'tsx', '--input-type=module', '--eval', program];
    expect(execFileSync(process.execPath, args, { encoding: 'utf8' })).toBe(
      'undefined undefined undefined function\n',
    );
  });
});

describe('messages that differ between versions of V8', () => {
  const NO_CODE = { name: '', code: '', sourceMap: '', insertions: [] };
  const COMPARISON = 'The comparison function must be either a function or undefined';
  const POSITION = 'Unexpected non-whitespace character after JSON at position 7';

  it.each([
    ['3 is not a function', 'number 3 is not a function'],
    ['null is not a function', 'object null is not a function'],
    ['a b is not a function', 'string "a b" is not a function'],
    ['object is not a function', '#<Object> is not a function'],
    ['object is not a function', '[object Array] is not a function'],
    [COMPARISON, `${COMPARISON}: 3`],
    [POSITION, `${POSITION} (line 1 column 8)`],
  ])('become "%s"', (common, other) => {
    const texts = [common, other].map((text) => explainError(new TypeError(text), NO_CODE).message);
    expect(texts).toEqual([common, common]);
  });
});
