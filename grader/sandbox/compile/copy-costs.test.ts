import { expect, it } from 'vitest';
import type { CallLimits } from '../../run/subject.ts';
import { withoutGuard } from './insertions.ts';
import { type Guarded, instrument } from './instrument.ts';

function started(body: string, limits?: CallLimits): Guarded & { exports(): unknown } {
  const script = `var handler = () => { ${body} }`;
  const { code, insertions } = instrument(script, 'handler');
  expect(withoutGuard(code, insertions)).toBe(script);
  const guarded = new Function(`return ${code}`)()();
  guarded.beginCall(limits);
  return guarded;
}

it.each([
  '[...log]',
  '({ ...fields })',
  'log.concat(1)',
  'log.slice()',
  'log?.slice()',
  'log.toSpliced(0, 1)',
  'Array.from(log)',
  'Math.max(...log)',
  'Object.assign({}, fields)',
  'Object.entries(fields)',
  'structuredClone({ log })',
  'structuredClone(new Map([[1, log]]))',
  'JSON.stringify({ log })',
  'JSON.parse(text)',
  'new Map(log.entries())',
  'new Set(log)',
  'const [, ...rest] = log',
  'const { a, ...rest } = fields',
  'log.unshift(1)',
])('a loop around %s ends long before its ticks', (copy) => {
  const data = 'const log = [...Array(500).keys()], fields = {...log}, text = JSON.stringify(log)';
  const guarded = started(`${data}; for (;;) { ${copy} }`, 'short');
  expect(guarded.exports).toThrow('copied too much');
  expect(guarded.ticks()).toBeLessThan(500);
  expect(guarded.endCall).toThrow('copied too much');
});

it.each(['list.push(n)', 'set.add(n)'])('a loop around %s cannot fill the memory', (growth) => {
  const guarded = started(`for (let n = 0, list = [], set = new Set(); ; n++) ${growth}`, 'short');
  expect(guarded.exports).toThrow('copied too much');
  expect(guarded.ticks()).toBeLessThan(50_000);
});

const appends = (entries: number): string =>
  `for (let at = 0, s = { log: [] }; at < ${entries}; at++) s = { ...s, log: [...s.log.slice(0, at), at] };`;

it('each call can copy the longest request of the labs entry by entry, ten times', () => {
  const guarded = started(appends(1_100).repeat(10));
  expect(guarded.exports).not.toThrow();
  guarded.beginCall();
  expect(guarded.exports).not.toThrow();
});

it('a real server can copy more', () => {
  expect(started(appends(5_000)).exports).toThrow('copied too much');
  expect(started(appends(5_000), 'only-ticks').exports).not.toThrow();
});

it('copies keep their values', () => {
  const body = `let none, list = [1], ring = {}
    ring.ring = ring
    while (list.length < 20) list = [...list, 2]
    for (const one of list) list.slice().concat(one)
    const twice = (x) => [...x].concat(x), [first, ...rest] = twice([3]).slice()
    return[...rest, none?.slice().length, none?.a.slice(), 'ab'.slice(1), 'ring' in structuredClone(ring)]`;
  expect(started(body).exports()).toEqual([3, undefined, undefined, 'b', true]);
});
