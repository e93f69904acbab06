/** Plugins of esbuild that keep unneeded code out of the lab page's first download. */
import { readFile } from 'node:fs/promises';
import type { Plugin } from 'esbuild';

/** The modules of Sucrase for JSX, Flow, CommonJS, Jest and older engines, and the check of its options. */
const UNUSED_IN_SUCRASE =
  `CJSImportProcessor CJSImportTransformer FlowTransformer JestHoistTransformer JSXTransformer
  NumericSeparatorTransformer OptionalCatchBindingTransformer OptionalChainingNullishTransformer Options
  ReactDisplayNameTransformer ReactHotLoaderTransformer HelperManager flow jsx.index xhtml`.split(
    /\s+/,
  );

/** Replaces these modules with stubs. The page only removes types, but Sucrase imports all its transforms. */
export const typeScriptOnly: Plugin = {
  name: 'typescript-only',
  setup({ onLoad }) {
    const filter = new RegExp(
      `[\\\\/]sucrase[\\\\/].*[\\\\/](${UNUSED_IN_SUCRASE.join('|')})\\.js$`,
    );
    const contents = `module.exports = { validateOptions() {}, HelperManager: class { emitHelpers() { return ''; } } };`;
    onLoad({ filter }, () => ({ contents }));
  },
};

/** Joins the lines of each story, as `labs/scenarios.ts` does when it runs. Prose compresses better without line breaks. */
export const joinedStories: Plugin = {
  name: 'joined-stories',
  setup({ onLoad }) {
    onLoad({ filter: /[\\/]labs[\\/]\d\w[\\/][\w-]+\.ts$/ }, async ({ path }) => ({
      contents: (await readFile(path, 'utf8')).replace(/story: `(?:\\.|[^`\\])*`/g, (story) =>
        story.replace(/\s+/g, ' '),
      ),
      loader: 'ts',
    }));
  },
};

/** The page runs no Go, so its reports need no code that reads it. */
export const withoutGo: Plugin = {
  name: 'without-go',
  setup({ onLoad }) {
    const contents = 'export const isGo = () => false, goFindings = null;';
    onLoad({ filter: /[\\/]go-lines\.ts$/ }, () => ({ contents }));
  },
};

/**
 * Gives the first screen its own copies of two packages, of which only `closeBrackets` and `zipSync` remain. Each package
 * is one file, so a shared copy would bring the completion and the reader of zip files along. The copies share no state.
 */
export const earlyCopies: Plugin = {
  name: 'early-copies',
  setup({ onResolve, resolve }) {
    onResolve(
      { filter: /^(@codemirror\/autocomplete|fflate)$/ },
      async ({ path, importer, kind, resolveDir }) => {
        if (!/(code-editor|download)\.ts$|lang-javascript/.test(importer)) return null;
        return { ...(await resolve(path, { kind, resolveDir })), suffix: '?early' };
      },
    );
  },
};
