/** The types of everything that a submission can use without an import, and the options for checking it. */
import { CONSOLE_METHODS } from '../../sandbox/load/console.ts';

/** These options are strict, accept all syntax that the bundler accepts, and have no rules of style. */
export const COMPILER_OPTIONS = {
  noEmit: true,
  target: 'es2023',
  lib: ['es2023'],
  types: [],
  module: 'preserve',
  moduleResolution: 'bundler',
  moduleDetection: 'force',
  allowImportingTsExtensions: true,
  allowJs: true,
  skipLibCheck: true,
  strict: true,
} as const;

/** TypeScript's libraries for the built-ins that a submission has in every Node.js, see `sandbox/load/built-ins.ts`. */
export const BUILT_INS: readonly string[] = [
  'es2023',
  ...['collection', 'object', 'regexp', 'string'].map((part) => `es2024.${part}`),
  ...['collection', 'float16', 'iterator', 'regexp'].map((part) => `es2025.${part}`),
  ...['iterator', 'json', 'math'].map((part) => `es2026.${part}`),
  ...['collection', 'disposable', 'error'].map((part) => `esnext.${part}`),
];

/** The declarations of the globals that are not part of ECMAScript. */
export const GLOBALS = `// The globals that the grader gives to a Raft, besides those of ECMAScript.
interface Console {
${CONSOLE_METHODS.map((method) => `  ${method}(...values: unknown[]): void;`).join('\n')}
}
declare var console: Console;
declare function structuredClone<T>(value: T): T;
`;
