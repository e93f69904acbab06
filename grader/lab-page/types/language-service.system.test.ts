import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import type { SourceEdit, SourcePosition, TypeAnswers } from './protocol.ts';

const OTHERS = {
  'quorum.ts':
    '/** True for a majority. */\nexport function isQuorum(votes: number) { return votes > 1; }',
  'contract/index.ts': "export interface State { readonly role: 'follower' | 'leader' }",
};
const STATE = "import type { State } from './contract/index.ts';\ndeclare const state: State;\n";

/** The position of `|` in `raft.ts`. */
function cursorIn(text: string): SourcePosition {
  return {
    files: { ...OTHERS, 'raft.ts': text.replace('|', '') },
    path: 'raft.ts',
    at: text.indexOf('|'),
  };
}

function edited(text: string, edits: readonly SourceEdit[] = []): string {
  return edits.reduceRight(
    (sum, { from, to, insert }) => sum.slice(0, from) + insert + sum.slice(to),
    text,
  );
}

describe('the language service', () => {
  let service: TypeAnswers;
  beforeAll(async () => {
    const { default: ts } = await import('typescript');
    const { RaftLanguageService } = await import('./language-service.ts');
    service = new RaftLanguageService({
      libraries: {
        'lib.es5.d.ts': readFileSync(
          join(dirname(ts.getDefaultLibFilePath({})), 'lib.es5.d.ts'),
          'utf8',
        ),
      },
      compilerOptions: {
        strict: true,
        module: 'nodenext',
        allowImportingTsExtensions: true,
        verbatimModuleSyntax: true,
      },
    });
  });

  it('finds a type error, and forgets it when another file changes', () => {
    const question = cursorIn(`${STATE}export const term = state.term;`);
    expect(service.problems(question)).toMatchObject([
      { message: "Property 'term' does not exist on type 'State'." },
    ]);
    const files = { ...question.files, 'contract/index.ts': 'export interface State { term: 1 }' };
    expect(service.problems({ ...question, files })).toEqual([]);
  });

  it('counts the errors in all files', () => {
    const { files } = cursorIn("import { isQuorum, other } from './quorum.ts';");
    expect(service.counts({ files })).toEqual({ 'raft.ts': 1 });
    expect(service.counts({ files: { ...files, 'quorum.ts': 'export {};' } })).toEqual({
      'raft.ts': 2,
    });
  });

  it('finds the contract in any folder, as the grader does', () => {
    const text = STATE.replace('./', '../skeleton/');
    expect(service.problems(cursorIn(`${text}state.role;`))).toEqual([]);
    expect(service.problems(cursorIn(`${text}state.term;`))).toHaveLength(1);
  });

  it('completes fields and the texts of a union', () => {
    const namesAt = (text: string) =>
      service.suggestions(cursorIn(STATE + text)).names.map(({ name }) => name);
    expect(namesAt('state.|')).toEqual(['role']);
    expect(namesAt("state.role === 'l|'")).toEqual(['follower', 'leader']);
  });

  it('imports a name, from a completion and from an error', () => {
    const text = 'export const won = isQuorum(2);';
    const position = cursorIn('export const won = isQuo|');
    const suggestion = service.suggestions(position).names.find(({ name }) => name === 'isQuorum');
    const details = suggestion && service.details({ ...position, ...suggestion });
    const fix = service.problems(cursorIn(text))[0]?.fixes[0];
    for (const edits of [details?.edits, fix?.edits])
      expect(edited(text, edits)).toBe(`import { isQuorum } from './quorum.ts';\n\n${text}`);
  });

  it('describes a name with its comment', () => {
    const found = service.hover(cursorIn("import { isQuorum } from './quorum.ts';\nisQ|uorum(1);"));
    expect(found?.signature).toContain('isQuorum(votes: number): boolean');
    expect(found?.comment).toBe('True for a majority.');
  });
});
