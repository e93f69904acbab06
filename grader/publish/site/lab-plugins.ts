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
    // A path such as `…/sucrase/dist/JSXTransformer.js`, with `/` or `\`.
    const filter = new RegExp(
      `[\\\\/]sucrase[\\\\/].*[\\\\/](${UNUSED_IN_SUCRASE.join('|')})\\.js$`,
    );
    const contents = `module.exports = { validateOptions() {}, HelperManager: class { emitHelpers() { return ''; } } };`;
    onLoad({ filter }, () => ({ contents }));
  },
};

/**
 * Joins the lines of each scenario's `story`, because prose compresses better without line breaks. The text that users
 * see stays the same: `labs/scenarios.ts` joins these lines anyway.
 */
export const joinedStories: Plugin = {
  name: 'joined-stories',
  setup({ onLoad }) {
    // A path such as `…/labs/2A/lab.ts`, with `/` or `\`.
    const fileOfLab = /[\\/]labs[\\/]\d\w[\\/][\w-]+\.ts$/;
    // The field `story` with its template literal, which can contain escaped backticks.
    const storyField = /story: `(?:\\.|[^`\\])*`/g;
    onLoad({ filter: fileOfLab }, async ({ path }) => ({
      contents: (await readFile(path, 'utf8')).replace(storyField, (story) =>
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
 * Makes the first download smaller, by bundling two packages twice.
 *
 * The first screen needs only one function of each: `closeBrackets` and `zipSync`. Code that loads later needs the
 * rest. Each package is one file, which esbuild cannot split between chunks, so a shared copy would load whole at the
 * start. With the suffix, the first screen imports a separate module, whose unused code is dropped. The copies share no
 * state.
 */
export const earlyCopies: Plugin = {
  name: 'early-copies',
  setup({ onResolve, resolve }) {
    onResolve(
      { filter: /^(@codemirror\/autocomplete|fflate)$/ },
      async ({ path, importer, kind, resolveDir }) => {
        const isOfFirstScreen = /(code-editor|download)\.ts$|lang-javascript/.test(importer);
        if (!isOfFirstScreen) return null;
        return { ...(await resolve(path, { kind, resolveDir })), suffix: '?early' };
      },
    );
  },
};
