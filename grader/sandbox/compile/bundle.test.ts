import { mkdir, writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { SubmissionError } from '../../run/submission-error.ts';
import { load } from '../load/load.ts';
import { raftText, writeSubmission } from '../submissions.test-helper.ts';
import { bundle } from './bundle.ts';

/** The error of a submission that cannot be bundled. */
async function refusal(files: Readonly<Record<string, string>>): Promise<SubmissionError> {
  const folder = await writeSubmission(files);
  const error: unknown = await bundle(folder).then(
    () => null,
    (reason: unknown) => reason,
  );
  if (error instanceof SubmissionError) return error;
  throw new Error(`expected a SubmissionError, got ${String(error)}`);
}

describe('a submission', () => {
  it('becomes plain data with the name of its folder', async () => {
    const folder = await writeSubmission({ 'raft.ts': raftText() });
    const bundled = await bundle(folder);

    expect(folder.endsWith(bundled.name)).toBe(true);
    expect(structuredClone(bundled)).toEqual(bundled);
    expect(JSON.parse(JSON.stringify(bundled))).toEqual(bundled);
  });

  it('may have more files, in folders too, with or without the extension', async () => {
    const folder = await writeSubmission({
      'raft.ts': raftText({
        top: `import { a } from './a.ts'; import { b } from './rules/b'; import { c } from './c.js';`,
        restart: 'return a + b + c;',
      }),
      'a.ts': 'export const a = 1;',
      'rules/b.ts': `import { a } from '../a.ts'; export const b = a + 10;`,
      'c.ts': 'export const c = 100;',
    });
    const { raft } = load(await bundle(folder)).boot();
    expect(Reflect.apply(raft.restart, raft, [])).toBe(112);
  });

  it.each([
    './contract/index.ts',
    './contract/raft.ts',
    '../skeleton/contract/index.ts',
    '../../contract/index.js',
    './contract',
  ])('gets the contract of the kit for "%s"', async (specifier) => {
    const folder = await writeSubmission({
      'raft.ts': raftText({
        top: `import type { Raft } from '${specifier}'; import { notWrittenYet } from '${specifier}';`,
        restart: `return notWrittenYet('restart', '2A');`,
      }),
    });
    const { raft } = load(await bundle(folder)).boot();
    expect(() => Reflect.apply(raft.restart, raft, [])).toThrow(
      'not written yet: `restart` (lab 2A)',
    );
  });

  it("gets the kit's contract even if it has its own", async () => {
    const folder = await writeSubmission({
      'raft.ts': raftText({
        top: `import { notWrittenYet } from './contract/index.ts';`,
        restart: `return notWrittenYet('restart', '2A');`,
      }),
      'contract/index.ts': 'export const notWrittenYet = () => 7;',
    });
    const { raft } = load(await bundle(folder)).boot();
    expect(() => Reflect.apply(raft.restart, raft, [])).toThrow(
      'not written yet: `restart` (lab 2A)',
    );
  });

  it('may have other files in a folder named contract', async () => {
    const folder = await writeSubmission({
      'raft.ts': raftText({
        top: `import { own } from './contract/own.ts'; import { data } from './parts/contract/data.ts';`,
        restart: 'return own + data;',
      }),
      'contract/own.ts': 'export const own = 7;',
      'parts/contract/data.ts': 'export const data = 10;',
    });
    const { raft } = load(await bundle(folder)).boot();
    expect(Reflect.apply(raft.restart, raft, [])).toBe(17);
  });

  it('may import types from anywhere, because they do not exist at run time', async () => {
    const folder = await writeSubmission({
      'raft.ts': raftText({ top: `import type { Stats } from 'node:fs';` }),
    });
    await expect(bundle(folder)).resolves.toBeDefined();
  });

  it.each([
    '//# sourceMappingURL=',
    '//@ sourceMappingURL=',
    '/*# sourceMappingURL=',
    '/*@ sourceMappingURL=',
    '  export const last = 1; //# sourceMappingURL=',
  ])('cannot include the text of another file with the comment %s', async (comment) => {
    const secret = await writeSubmission({ 'secret.txt': 'https://user:password@host' });
    const raft = `${raftText()}\n${comment}${join(secret, 'secret.txt')}${comment.startsWith('/*') ? ' */' : ''}`;
    const folder = await writeSubmission({ 'raft.ts': raft });
    const bundled = await bundle(folder);
    expect(JSON.stringify(bundled)).not.toContain('password');
  });

  it('keeps its line numbers if it has a variable called module', async () => {
    const folder = await writeSubmission({
      'raft.ts': "export { raft } from './rules/a.ts';",
      'rules/a.ts': 'const module = 1;\n\n\nexport const raft = Date.now();',
    });
    await expect(bundle(folder)).rejects.toMatchObject({ where: 'rules/a.ts:4' });
  });

  it('may use import() as a type, and re-export types', async () => {
    const top = "export { T, v } from './t.ts'; type U = import('./t.ts').T;";
    const files = {
      'raft.ts': raftText({ top }),
      't.ts': 'export interface T {} export const v = 1;',
    };
    await expect(bundle(await writeSubmission(files))).resolves.toBeDefined();
  });

  it('may have its own function require, and the word in texts', async () => {
    const top = "function require(ok, why) { if (!ok) throw new Error('import(' + why); }";
    const raft = raftText({
      top,
      restart: "require(env.id + 1 > 0, 'a' + env.id); require('in ' + env.id + '.');",
    });
    await expect(bundle(await writeSubmission({ 'raft.ts': raft }))).resolves.toBeDefined();
  });

  it('is not changed by its own tsconfig.json', async () => {
    const folder = await writeSubmission({
      'raft.ts': raftText({ top: `import { Raft } from './types.ts';` }),
      'types.ts': 'export interface Raft {}',
      'tsconfig.json': '{ "compilerOptions": { "verbatimModuleSyntax": true } }',
    });
    await expect(bundle(folder)).resolves.toBeDefined();
  });
});

describe('a submission cannot import', () => {
  it.each(['./node_modules/x.ts', './lib/.hidden/x.ts', './node_modules/lib/index.js'])(
    '%s, because it is not handed in',
    async (specifier) => {
      const error = await refusal({
        'raft.ts': `export { raft } from '${specifier}';`,
        [specifier.slice(2)]: raftText(),
      });
      expect(error.message).toContain(`"${specifier}" is in a folder that is not part of a`);
    },
  );
});

describe('a submission that cannot be bundled', () => {
  it('has no folder', async () => {
    await expect(bundle('/nowhere/at-all')).rejects.toThrow('there is no folder /nowhere/at-all.');
  });

  it('has no raft.ts', async () => {
    const error = await refusal({ 'Raft.txt': '' });
    expect(error.message).toMatch(/^there is no raft\.ts in .*\. A submission is a folder with/);
    expect(error.where).toBeNull();
  });

  it('has a syntax error, and the message names the place', async () => {
    const { message, where } = await refusal({
      'raft.ts': `import './election.ts';\n${raftText()}`,
      'election.ts': 'export const a = 1;\n\nexport const b = = 2;\n',
    });
    expect(where).toBe('election.ts:3');
    expect(message).toBe('election.ts:3: Unexpected "="\n    export const b = = 2;');
  });

  it('imports a part of Node.js', { tags: 'renew' }, async () => {
    const { message, where } = await refusal({
      'raft.ts': `import { a } from './a.ts';\nimport { readFileSync } from 'node:fs';\n${raftText({ restart: 'return [a, readFileSync];' })}`,
      'a.ts': 'export const a = 1;',
    });
    expect(where).toBe('raft.ts:2');
    expect(message).toMatchInlineSnapshot(`
      "raft.ts:2: "node:fs" is a Node.js module, which a server must not use. Remove the import. A handler gets data only from its arguments, and acts only through effects.
          import { readFileSync } from 'node:fs';"
    `);
  });

  it('imports a package', { tags: 'renew' }, async () => {
    const { message } = await refusal({
      'raft.ts': raftText({ top: `import _ from 'lodash';`, restart: 'return _;' }),
    });
    expect(message).toMatchInlineSnapshot(`
      "raft.ts:1: "lodash" is a package. A submission may import only its own files and the contract. Remove the import, or put the code into a file beside raft.ts and import it as "./file.ts".
          import _ from 'lodash';"
    `);
  });

  it.each([
    ['../other/raft.ts', 'is outside'],
    ['/etc/passwd', 'is outside'],
    ['file:///etc/passwd', 'is outside'],
    ['./gone.ts', 'there is no file "./gone.ts"'],
    ['./notes.txt', 'is not a TypeScript, JavaScript or JSON file'],
  ])('imports %s', async (specifier, text) => {
    const { message, where } = await refusal({
      'raft.ts': `import '${specifier}';\n${raftText()}`,
      'notes.txt': '',
    });
    expect(message).toContain(text);
    expect(where).toBe('raft.ts:1');
  });

  it('uses require or import at run time', async () => {
    const required = await refusal({ 'raft.ts': raftText({ restart: `return require('fs');` }) });
    expect(required.message).toContain('"fs" is a Node.js module');
    const imported = await refusal({
      'raft.ts': raftText({ restart: `return import('./a.ts');` }),
    });
    expect(imported.message).toContain('a handler cannot wait');
  });

  it.each([
    'import(`FOLDER/$NAME.ts`)',
    "import /* */ ('FOLDER/' + name + '.ts')",
    'require(`FOLDER/$NAME.ts`)',
    '(requir\\u0065 as any)(name ? `FOLDER/$NAME.ts` : "./a.ts")',
    'module.require(`FOLDER/$NAME.ts`)',
    'module["requ" + "ire"](`FOLDER/$NAME.ts`)',
    'module["\\x72equire"](`FOLDER/$NAME.ts`)',
    'module[`require`](`FOLDER/$NAME.ts`)',
    'module /* @module */["requ" + "ire"](`FOLDER/$NAME.ts`)',
    '0 && import(`FOLDER/$NAME.ts`)',
    '0 && require(`FOLDER/$NAME.ts`)',
    'null?.[import(`FOLDER/$NAME.ts`)]',
    'import\n// a comment\n(`FOLDER/$NAME.ts`)',
    '[/(/, import(`FOLDER/$NAME.ts`)]',
    '{ let a; let a; import(`FOLDER/$NAME.ts`); }',
  ])('learns nothing about other folders from %s', async (code) => {
    const secret = await writeSubmission({ 'package.json': 'password', 'a.ts': '' });
    const messages: string[] = [];
    for (const folder of [secret, `${secret}-missing`]) {
      const path = `../${basename(folder)}`;
      const body = code.replace('FOLDER', path).replace('NAME', '{name}');
      // A file without exports counts as CommonJS.
      const own = await writeSubmission({
        'raft.ts': "import './own.ts'; export const raft = 1;",
        'own.ts': `use((name) => ${body});`,
      });
      const { message } = await bundle(own).then(
        () => ({ message: 'bundled' }),
        (error: Error) => error,
      );
      messages.push(
        message
          .split('\n')
          .filter((line) => !line.includes('use((name)'))
          .join(),
      );
    }
    expect(messages[0]).toBe(messages[1]);
    expect(messages[0]).not.toContain('password');
  });

  it('has a folder where raft.ts should be', async () => {
    const folder = await writeSubmission({});
    await mkdir(join(folder, 'raft.ts'));
    await writeFile(join(folder, 'raft.ts', 'index.ts'), raftText());
    await expect(bundle(folder)).rejects.toThrow(SubmissionError);
  });
});

describe('an edit', () => {
  const files = {
    'raft.ts': raftText({
      top: `import { quorum } from './quorum.ts';`,
      restart: 'return quorum(5);',
    }),
    'quorum.ts': 'export const quorum = (n: number) => Math.floor(n / 2) + 1;',
    'unused.ts': 'export const x = 1;',
  };

  it('changes the code but not the folder', async () => {
    const folder = await writeSubmission(files);
    const edits = [
      { file: 'quorum.ts', find: ' + 1', replace: ' + $& - 0' },
      { file: 'quorum.ts', find: '$& - 0', replace: '0' },
    ];
    const mutant = load(await bundle(folder, { edits })).boot().raft;
    expect(Reflect.apply(mutant.restart, mutant, [])).toBe(2);

    const unchanged = load(await bundle(folder)).boot().raft;
    expect(Reflect.apply(unchanged.restart, unchanged, [])).toBe(3);
  });

  it.each([
    [{ file: 'quorum.ts', find: 'ceil', replace: '' }, 'finds it 0 times: "ceil"'],
    [{ file: 'quorum.ts', find: 'n', replace: '' }, /quorum\.ts must find .* exactly once/],
    [{ file: 'quorum.ts', find: '', replace: 'x' }, 'finds it 0 times: ""'],
    [{ file: 'gone.ts', find: 'x', replace: '' }, 'an edit names gone.ts, which cannot be read'],
    [{ file: 'unused.ts', find: '1', replace: '2' }, 'an edit names unused.ts, but raft.ts never'],
  ])('%o is an error in the kit, not in the submission', async (edit, text) => {
    const folder = await writeSubmission(files);
    await expect(bundle(folder, { edits: [edit] })).rejects.toThrow(text);
    await expect(bundle(folder, { edits: [edit] })).rejects.not.toBeInstanceOf(SubmissionError);
  });
});

it('an edit finds its text in a file with the line ends of Windows', async () => {
  const folder = await writeSubmission({ 'raft.ts': raftText().replaceAll('\n', '\r\n') });
  const edits = [
    { file: 'raft.ts', find: 'env) {\nreturn', replace: 'env) {\nthrow "edited"; return' },
  ];
  expect((await bundle(folder, { edits })).code).toContain('edited');
});
