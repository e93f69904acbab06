import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { labs } from '../../../labs/index.ts';
import { probedCodeOf } from '../../diagnosis/probed-code.ts';
import { compiledOnce } from '../../formal/conformance/spec-query.ts';
import { readableSpec } from '../../formal/conformance/spec-source.ts';
import { MISTAKE_NAMES, MISTAKES, studentRaft } from '../../mutants/student.test-helper.ts';
import { failureText } from '../../run/report/failure-text.ts';
import { failuresOf } from '../../run/report/failures.ts';
import { SubmissionError } from '../../run/submission-error.ts';
import { type Bundle, bundle } from '../../sandbox/compile/bundle.ts';
import { load } from '../../sandbox/load/load.ts';
import { raftText, writeSubmission } from '../../sandbox/submissions.test-helper.ts';
import { shard } from '../../testing/exam.test-helper.ts';
import { describeFailure, playScenario } from '../../worker/local/in-process.ts';
import { loadBundle } from '../../worker/local/load-submission.ts';
import type { SourceFiles } from '../lab-site.ts';
import { filesIn, SITE } from '../site.test-helper.ts';
import { compile } from './compile.ts';

/** Does the same with the bundle of each compiler. Returns the two results, or the errors. */
async function withBoth(folder: string, use: (one: Bundle) => unknown): Promise<unknown[]> {
  const files = { ...(await filesIn(folder)), ...SITE.contract };
  const results = [];
  for (const make of [async () => compile(files), () => bundle(folder, { isQuoted: true })]) {
    const result = make()
      .then(use)
      .catch((error: unknown) => {
        if (!(error instanceof SubmissionError)) throw error;
        return `${error.verdict}: ${error.message}`;
      });
    results.push(await result);
  }
  return results;
}

/** The value of `seen` in `raft.ts`, which `restart` returns. */
async function seenBy(top: string, others: SourceFiles = {}): Promise<unknown[]> {
  const main = `${raftText({ top })}\nraft.restart = () => seen;`;
  return withBoth(await writeSubmission({ 'raft.ts': main, ...others }), (one) =>
    Reflect.apply(load(one).boot().raft.restart, null, []),
  );
}

type CompileCase = readonly [name: string, top: string, others?: SourceFiles];

const B = { 'b.ts': 'export const b = 1;\nexport let count = 0;\nexport interface T { t: 1 }' };

describe('code gives the same values as with esbuild:', () => {
  it.for<CompileCase>([
    ['an alias', "import { b as c } from './b'; const seen = ((b) => ({ b, c }))(2);", B],
    ['one name in two files', "import './b.js'; const { b = 3 } = {}; const seen = { b };", B],
    [
      'a local name like an import',
      "import { b } from './b.ts'; const seen = [b, ((b) => b)(2)];",
      B,
    ],
    ['all exports', "import * as all from './b.ts'; const seen = [all.b, all.x, { ...all }];", B],
    [
      'exports that are passed on',
      "import { b, c, all } from './lib'; const seen = [b, c, all.b];",
      {
        ...B,
        'lib/index.ts':
          "export * from '../b.ts'; export { b as c, T } from '../b.ts'; export * as all from '../b.ts';",
      },
    ],
    [
      'default exports',
      "import a from './a.ts'; import f from './f.ts'; import C from './c.ts'; const seen = [a, f(), new C().c];",
      {
        'a.ts': 'export default (1, 2)',
        'f.ts': 'export default function () { return 3 }\n[4].at(0)',
        'c.ts': 'export default class C { c = typeof C }',
      },
    ],
    [
      'a variable that its module changes',
      "import { n, up } from './n.ts'; up(); const seen = n;",
      { 'n.ts': 'export let n = 0\nexport const up = () => n++ // no line end' },
    ],
    [
      'a cycle of functions',
      "import { f } from './f.ts'; export function g() { return 7 } const seen = f();",
      { 'f.ts': "import { g } from './raft.ts'; export const f = () => g();" },
    ],
    ['JSON', "import all, { a } from './d.json'; const seen = [all, a];", { 'd.json': '{"a":1}' }],
    [
      'types and unused imports',
      "import { T } from './b.ts'; import fs from 'fs'; const seen: T = { t: 1 };",
      B,
    ],
    ['the contract', "import type { Raft } from '../skeleton/contract/index.ts'; const seen = 1;"],
    [
      'an enum',
      'enum E { A, B } class C { constructor(readonly e = E.B) {} } const seen = new C().e;',
    ],
    [
      'a clock in unused code',
      'function f() { return Date.now() } const g = () => f(); const seen = 1;',
    ],
    [
      'BOM and CRLF',
      "import { t } from './t.ts'; const seen = t;",
      { 't.ts': '\uFEFFexport const t = `a\r\nb`;\r\n' },
    ],
  ])('%s', async ([, ...code]) => {
    const [inBrowser, inNode] = await seenBy(...code);
    expect(inBrowser).toEqual(inNode);
    expect(`${JSON.stringify(inNode)}`).not.toMatch(/^undefined|crashed|forbidden/);
  });
});

describe('a mistake gets the same message as with esbuild:', () => {
  it.for<CompileCase>([
    ['a missing operand', 'const a = 1;\nconst seen = a + ;'],
    ['a missing comma', 'const seen = {\n  a: 1\n  b: 2,\n};'],
    ['a missing bracket', 'const seen = Math.max(1, 2;'],
    ['a missing semicolon', 'const seen = 1 2;'],
    ['an open string', "const seen = 'a;\n"],
    ['an open block', "import './a.ts';", { 'a.ts': 'function f() {\n  return 1;\n' }],
    ['a bracket too many', "import './a.ts';", { 'a.ts': 'function f() {}\n}' }],
    ['a name declared twice', 'const seen = 1;\nconst seen = 2;'],
    ['a changed constant', 'const seen = 1;\nfunction f() { const a = 1; a += 1; }'],
    ['a changed import', "import { count } from './b.ts';\ncount++;", B],
    ['await', 'function f() { await g(); }'],
    ['await at the top', 'const seen = await 1;'],
    ['a missing file', "import { a } from './Missing.ts'; const seen = a;"],
    ['a missing export', "import {\n  b,\n  c,\n} from './b.ts'; const seen = b + c;", B],
    ['a forgotten import', "import './b.ts';\nconst seen = b;", B],
    ['a package', "import _ from 'lodash'; const seen = _;"],
    ['a module of Node.js', "import fs from 'fs'; const seen = fs;\nimport 'node:os';"],
    ['a file outside', "import '../other.ts';"],
    ['import()', "const seen = import('./b.ts');", B],
    ['forbidden names', 'const seen = Date.now();\n\nMath.random(((Date) => Date)(1));'],
    [
      'a cycle that reads a constant too early',
      "import './a.ts'; export const limits = { max: 1 };",
      { 'a.ts': "import { limits } from './raft.ts';\nexport const max = limits.max;" },
    ],
    ['an endless loop at the top', 'const seen = 1;\nwhile (seen) {}'],
    ['a file that is too large', "import './a.ts';", { 'a.ts': '//'.repeat(70_000) }],
  ])('%s', async ([, ...code]) => {
    const [inBrowser, inNode] = await seenBy(...code);
    expect(inBrowser).toEqual(inNode);
    expect(inNode).toMatch(/^(crashed|forbidden): \w+\.ts:\d+/);
  });
});

it('refuses a namespace, whose code Sucrase would drop', () => {
  const files = { 'raft.ts': '/*\nnamespace A {\n*/\nnamespace B { export const b = 1; }' };
  expect(() => compile(files)).toThrow('raft.ts:4: this page cannot compile a namespace.');
});

it('code without semicolons runs with probes', async () => {
  const top = 'const seen = []\nseen.push(1)\nclass A { static { seen.push(2)\nseen.push(3) } }';
  const main = `${raftText({ top })}\nraft.restart = () => seen`;
  const results = await withBoth(await writeSubmission({ 'raft.ts': main }), (one) =>
    Reflect.apply(probedCodeOf(load(one)).boot().raft.restart, null, []),
  );
  expect(results.join(' and ')).toBe('1,2,3 and 1,2,3');
});

describe('the first report is the same as with esbuild, for', () => {
  async function firstReports(folder: string, id: string): Promise<unknown[]> {
    const specification = compiledOnce(await readableSpec());
    const lab = labs.find((one) => one.id === id) ?? expect.fail(id);
    return withBoth(folder, (one) => {
      const submission = loadBundle('skeleton', one, specification);
      for (const scenario of lab.scenarios.filter(({ search }) => search === undefined)) {
        const [failure] = failuresOf([playScenario(lab, scenario, submission, 1)]);
        if (!failure) continue;
        const { details } = describeFailure(failure, lab, submission);
        return [failureText(details), details.listing];
      }
      return null;
    });
  }

  it.each(shard(MISTAKE_NAMES))('the mistake "%s"', async (name) => {
    const [inBrowser, inNode] = await firstReports(await studentRaft(name), MISTAKES[name].lab);
    expect(inBrowser).toEqual(inNode);
    expect(inNode).not.toBeNull();
  });
});

it.each(['reference', 'skeleton'])('the %s compiles', async (name) => {
  const folder = fileURLToPath(new URL(`../../../${name}`, import.meta.url));
  const { raft } = load(compile({ ...(await filesIn(folder)), ...SITE.contract })).boot();
  expect(raft.restart).toBeTypeOf('function');
});
