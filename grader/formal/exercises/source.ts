/** Reads the parts of the specification that the judge needs from a clone of the kit. */
import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { SPEC } from '../spec-folder.ts';
import { withParser } from '../tla/load.ts';
import type { Module } from '../tla/syntax/ast.ts';
import type { Parse } from '../tla/syntax/parse.ts';
import type { JudgeSource, WeakeningRow } from './evidence.ts';
import { invariants } from './invariants.ts';

/** The result is plain JSON. It has no comments, and none of the properties that students write. */
export function judgeSource(): Promise<JudgeSource> {
  return withParser(process.env['RAFT_LAB_BUILT'], sourceBy);
}

function sourceBy(parse: Parse): JudgeSource {
  const moduleOf = (file: string): Module => ({
    ...parse(readText(file), basename(file)),
    text: '',
  });
  const used = Object.values(invariants).flatMap(({ stories }) => Object.keys(stories));
  const rows: WeakeningRow[] = JSON.parse(readText(join(SPEC, 'weakenings/weakenings.json')));
  const weakenings = rows
    .filter(({ name }) => used.includes(name))
    .map(({ name, breaks, story }) => ({ name, breaks, story }));
  const wrong = weakenings.flatMap(({ breaks }) => Object.values(breaks));
  return {
    modules: [
      moduleOf(join(SPEC, 'Raft.tla')),
      moduleOf(fileURLToPath(new URL('Scripted.tla', import.meta.url))),
    ],
    weakenings,
    wrongOperators: moduleOf(join(SPEC, 'weakenings/Weakenings.tla'))
      .units.filter((unit) => unit.type === 'definition')
      .filter(({ name }) => wrong.includes(name)),
  };
}

function readText(file: string): string {
  return readFileSync(file, 'utf8');
}
