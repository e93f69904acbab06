/** `service.go` is written by hand. These tests compare its names with those of `service.ts`, without a compiler. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { goName } from '../../run/in-language.ts';
import { ROOT } from '../../sandbox/root.ts';
import { globalsIn } from './tokens.ts';

const read = (file: string): string =>
  readFileSync(join(ROOT, 'skeleton', file), 'utf8').replace(/\/\*.*?\*\/|\/\/[^\n]*/gs, '');
const [go, typescript] = [read('go/contract/service.go'), read('contract/service.ts')];

const all = (pattern: RegExp, text: string): readonly string[] =>
  [...new Set(text.match(pattern))].sort();
const declared = (name: string): string =>
  typescript.split('\nexport ').find((one) => one.split(/\W/)[1] === name) ?? expect.fail(name);

it.each([
  ...['Operation', 'RaftStatus', 'ServiceLimits', 'ServiceEnvironment', 'ProposalResult'],
  ...['ServiceState', 'Service', 'Client'],
])('%s has the same members in Go', (name) => {
  const [, body = ''] = new RegExp(`^type ${name}\\b.*?{(.*?)^}`, 'ms').exec(go) ?? [];
  const members = all(/(?<=readonly )\w+(?=:)|(?<=^ {2})\w+(?=\??\()/gm, declared(name));
  // `ServeService` takes the place of `start`, and a Go interface has no optional method.
  const apart = name === 'Service' ? ['start', 'timeout'] : ['start'];
  expect(all(/(?<=^\t(?:\w+, )*)\w+(?=[ ,(])/gm, body)).toEqual(
    members.filter((one) => !apart.includes(one)).map(goName),
  );
});

it.each([
  ['Operation', /(?<=OperationType = ")\w+/g],
  ['CommonEffect', /(?<=\*Node\).*\s+emit\(")(?!note)\w+/g],
  ['ServiceEffect', /(?<=\*ServiceEnvironment\) .*\s+emit\(")\w+/g],
  ['ClientEffect', /(?<=\*ClientEnvironment\) .*\s+emit\(")\w+/g],
])('%s has the same types in Go', (name, pattern) => {
  expect(all(pattern, go)).toEqual(all(/(?<=type: ')\w+/g, declared(name)));
});

it('finds the global variables of a file, and no other names', () => {
  const source = `package main
    var a, _, b = f(x, y), g, func() { var local int }
    var (
      c = x +
        y // var z
      d struct { x, y int
        z int }; e []func(x, y int)
      f,
      g = x.
        y, \`
        z\`
    )
    const (
      x = 1
    )`;
  expect(globalsIn(source).map(({ text }) => text)).toEqual([...'abcdefg']);
});
