import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { ROOT } from '../../sandbox/root.ts';

/**
 * Commands that download a package if it is not installed, and run it. Without a terminal they do not ask, and anybody
 * can publish a package called raft-lab.
 */
const FETCHES = /\b(npx|pnpx|bunx|npm (exec|x)|(pnpm|yarn) dlx)\s/;

function filesIn(folder: string): string[] {
  return readdirSync(join(ROOT, folder), { withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ name }) => `${folder}/${name}`);
}

/** The lines of a script, or the code of a page. Comments, and hints that CI prints for people, do not run. */
function commandsIn(path: string): string[] {
  const text = readFileSync(join(ROOT, path), 'utf8');
  const code = path.endsWith('.md') ? text.match(/^```.*?^```|^ {4}[^\n]*/gms) : [text];
  const lines = (code ?? []).flatMap((block) => block.split('\n'));
  return lines.filter((line) => !/^\s*(#|not_checked\+=)/.test(line));
}

it('no script, workflow or recipe lets npx fetch a package by its name', () => {
  const scripts = [
    '.ci',
    '.github/workflows',
    'grader/publish/handout/action',
    'grader/publish/handout/gradescope',
  ];
  const recipes = [
    'docs/teachers/scaling.md',
    'docs/teachers/autograders.md',
    ...filesIn('docs/examples').filter((path) => path.includes('/grade')),
  ];
  const paths = [...scripts.flatMap(filesIn), 'Dockerfile', 'package.json', ...recipes];
  const found = paths.flatMap((path) => {
    const commands = commandsIn(path);
    expect(commands, path).not.toEqual([]);
    return commands.filter((line) => FETCHES.test(line)).map((line) => `${path}: ${line}`);
  });
  expect(found, 'write node_modules/.bin/raft-lab').toEqual([]);
});
