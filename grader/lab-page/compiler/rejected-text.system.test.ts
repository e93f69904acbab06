/** The texts that Hardened JavaScript rejects keep their meaning with each compiler. */
import { join } from 'node:path';
import { runInNewContext, Script } from 'node:vm';
import { execa } from 'execa';
import { afterAll, expect, it } from 'vitest';
import { compilePrivate } from '../../grade/private/compile.ts';
import { bundle } from '../../sandbox/compile/bundle.ts';
import { withoutGuard } from '../../sandbox/compile/insertions.ts';
import { instrument } from '../../sandbox/compile/instrument.ts';
import { ROOT } from '../../sandbox/root.ts';
import { writeSubmission } from '../../sandbox/submissions.test-helper.ts';
import { compile } from './compile.ts';

const TEXTS = [
  ...['-->', '<!--', '<!--->', '\\-->', 'import(x)', '...import (x)', 'import // x', 'import /* x'],
  ...['eval(x)', 'eval\t(x)', 'import'],
];
const placesOf = (text: string): string => `return [
  { a: 1, // ${text}
    /* ${text} */ b: 2 },
  '${text}', \`${text}\${n}${text}\`, String.raw\`${text}\`, /[${text}]/g.source,
  { n, tag(s, v) { return [this.n, s, s.raw, v]; } }.tag\`\\n${text}\${String.raw\`${text}\`}
  \`];`;
const CODE = [
  'return `\nnamespace a {}`;',
  'let sum = 0; while (n-->0) sum += n; return [sum, n-->>1, n-->=0, 0 < !--n];',
  'const a = { import(x) { return x; }, eval(x) { return x; } }; return a. import(1) + a.\neval(2);',
  'class A { #import() { return 1; } get eval() { return this.#import(); } } return new A().eval;',
  'const $import = (x) => x, $eval = $import; return [$import(1), $eval(2), $import`-->`];',
  'return { import /* a */ : 1, // import\n// b\nc: `import\n(` };',
  "return [/(?<!--)a/u, /[+-->]/, /-->/u, /import(s)/].map((one) => '--a-->imports'.search(one));",
  "const arrow = () => /-->/g; for (const one of [1]) return/-->/.test('-->') && arrow().flags",
];

/** Answers a bundle with its results, without and with probes. Test files share a process, so `lockDown` needs another. */
const CONFINED = `
import { probedCodeOf } from './grader/diagnosis/probed-code.ts';
import { lockDown } from './grader/sandbox/load/compartment.ts';
import { loadWith } from './grader/sandbox/load/load.ts';
await lockDown();
process.on('message', (code) => {
  const loaded = loadWith(code, { confined: true }, ({ exports }) => exports);
  process.send([loaded, probedCodeOf(loaded)].map((one) => one.boot().handle(3)));
});`;
const confined = execa(process.execPath, ['--import=tsx', '--input-type=module', '-e', CONFINED], {
  cwd: ROOT,
  ipc: true,
  stderr: 'inherit',
  reject: false,
});
afterAll(() => void confined.kill());

it.each([...TEXTS.map((text) => [text, placesOf(text)]), ...CODE.map((code) => [code, code])])(
  '%j keeps its meaning',
  async (_, body) => {
    const script = `function handle(n) {${body}\n}`;
    const files = { 'raft.ts': `export ${script}` };
    const folder = await writeSubmission(files);
    const path = join(folder, 'raft.ts');
    const scenarios = await compilePrivate({ lab: '2A', path }, {} as never);
    const results: unknown[] = [runInNewContext(scenarios.code)().exports.handle(3)];
    for (const code of [await bundle(folder, { isQuoted: true }), compile(files)]) {
      const [answer] = await Promise.all([confined.getOneMessage(), confined.sendMessage(code)]);
      results.push(...(answer as unknown[]));
    }
    const expected: unknown = runInNewContext(`${script} handle(3)`);
    for (const result of results) expect(JSON.stringify(result)).toBe(JSON.stringify(expected));
    const { code, insertions } = instrument(script, 'handle');
    expect(withoutGuard(code, insertions)).toBe(script);
  },
);

it.each(['import("a")', '1 <!-- a', '1\n--> a'])('%j does not become valid code', (text) => {
  const { code } = instrument(`var a = ${text}`, 'a');
  expect(() => new Script(code)).toThrow(SyntaxError);
});
