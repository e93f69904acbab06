import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { parseModule } from '../../lab-page/compiler/parse-module.ts';
import { ROOT } from '../../sandbox/root.ts';
import { browserBundle } from '../../viewer/bundles/browser-bundle.ts';
import { filesOf } from '../handout/files.ts';
import { typeScriptOnly } from './lab-plugins.ts';

it('Sucrase with stubs reads code and its mistakes as the whole package does', async () => {
  const { files } = await browserBundle({
    entryPoints: ['grader/lab-page/compiler/parse-module.ts'],
    format: 'iife',
    globalName: 'built',
    plugins: [typeScriptOnly],
  });
  const stubbed: typeof parseModule = new Function(
    `${files.get('parse-module.js')}; return built.parseModule;`,
  )();
  const texts = [
    'const n = 1_000; try { a?.b?.(<number>c ?? n); delete a?.[0]; } catch {}',
    'enum E { A } abstract class C<T> { static #n = 1; constructor(readonly t: T) {} }',
    'import a = require("a"); export = a;',
    'const element = <div>&amp;</div>;',
  ];
  for (const path of await filesOf(join(ROOT, 'reference'))) {
    if (path.endsWith('.ts')) texts.push(readFileSync(join(ROOT, 'reference', path), 'utf8'));
  }
  for (const text of texts.flatMap((whole) => [whole, whole.slice(0, whole.length / 2)])) {
    const [now, expected] = [stubbed, parseModule].map((parse) => {
      const parsed = parse('raft.ts', text);
      return 'code' in parsed ? parsed.code : parsed;
    });
    expect(now).toEqual(expected);
  }
});
