import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type AnyNode, parse } from 'acorn';
import { full } from 'acorn-walk';
import { expect, it } from 'vitest';
import { ROOT } from '../../../grade/root.ts';
import { minified } from '../../../grade/sandbox/code-fingerprint.ts';
import { syntaxNodes } from './nodes.ts';

/** The operator, field name or string of a node. */
function detailOf(node: AnyNode): string {
  if ('operator' in node) return node.operator;
  if (node.type === 'Literal')
    return typeof node.value === 'string' && node.value ? `${node.raw}` : '';
  if ('computed' in node && node.computed) return '';
  const field = 'property' in node ? node.property : 'key' in node ? node.key : null;
  return field !== null && 'name' in field ? field.name : '';
}

async function expectNodesOfAcorn(text: string): Promise<void> {
  const { code = '' } = (await minified(text, false)) ?? {};
  const labels: string[] = [];
  full(parse(code, { ecmaVersion: 'latest', sourceType: 'module' }), (node) =>
    labels.push(`${node.type} ${detailOf(node)}`.trim()),
  );
  const found = await syntaxNodes(text);
  expect(labels.length).toBeGreaterThan(1);
  const at = Math.max(0, labels.findIndex((label, place) => label !== found[place]) - 5);
  expect(found.slice(at, at + 10)).toEqual(labels.slice(at, at + 10));
  expect(found).toHaveLength(labels.length);
}

it.each([
  'import a, * as b from "x"; import { c as d, as, from } from "y"; import "z"; f(a, b, d, as, from)',
  'import a from "x" with { type: "json" }; import("y").then(a); import.meta.url.at(f)',
  'export * from "x"; export * as y from "y"; export { a as "b c", as } from "z"; export let q = 1',
  'export default async function* () { yield; yield* a; for await ([b, c = 1] of d) await b; }',
  'export class A extends b.c() { static { f() } static #x = 1; static; get; *[a]() { super.b(#x in this) } async get() {} static async *m() {} set v(a) { new.target } }',
  'f(async (a, { b = 1, [c]: [d, , ...e], ...g }, ...h) => a, async a => a, async => async, async(1), () => ({}))',
  '({ a, b: c.d = 1 } = e); [a, b] = [b, a]; [a][0] = 1; ({}).x ??= 2; for ({ a } in b) f(); for (a.b of c);',
  'f(a?.b.c, a?.[0]?.(1), (a?.b).c, a ? 0.5 : 1e-7, 1.5.toFixed(), 1n, 0xfffffffffff, a-- > --b, a + +b, a ** b ** c, (a, g()))',
  'f(a / b / c, /[/"]\\/=/g.test(a), /=/, a++ / 2, new A, new (a())(), new a.b(1).c, "", \'"\', void g(), typeof a)',
  'f(t`a$\x7bb}$\\$\x7bc}$\x7b`$\x7b{ d }}`}/*`, `$\x7ba}"`, `$\x7ba}//`)',
  'x: for (var a = ("b" in c), d; ; a++) { do { if (g()) continue x; if (h()) break x; } while (f()); }',
  'switch (a) { case 1: case b ? 2 : 3: f(); default: debugger } try { f() } catch { g() } finally { h() } try { f() } catch ({ a }) { throw a }',
  '#!/usr/bin/env node\n/*! a */ f(); //! b\ng({ get: 1, get a() {}, async *b() {}, "c d": 1, 2: 3, ...e, function() {}, class: 1 })',
  '{ "a": [1, -2.5, true, null, { "b-c": "d\\n" }] }',
])('lists the nodes of %j as acorn does', expectNodesOfAcorn);

it.each([
  'reference/replication.ts',
  'node_modules/acorn/dist/acorn.mjs',
  'node_modules/esbuild/lib/main.js',
  'node_modules/ses/dist/ses.mjs',
  'node_modules/web-tree-sitter/web-tree-sitter.js',
])('lists the nodes of %s as acorn does', (path) =>
  expectNodesOfAcorn(readFileSync(join(ROOT, path), 'utf8')),
);

it('prose has no nodes', async () => {
  expect(await syntaxNodes('# Lab 2A\n\nElect a leader.')).toEqual([]);
});
