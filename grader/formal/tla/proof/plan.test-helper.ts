/** The kit's proof, with edits. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { SPEC } from '../../spec-folder.ts';
import { tlaParser } from '../load.ts';
import type { Module } from '../syntax/ast.ts';
import { readModules } from './modules.ts';
import { type ProofPlan, planProof } from './obligations.ts';

const parse = await tlaParser();
const parsed = new Map<string, Module>();

function parseOnce(text: string, file: string): Module {
  const module = parsed.get(text) ?? parse(text, file);
  parsed.set(text, module);
  return module;
}

/** Replaces the first `right` in each module. */
export function planWith(right: string | RegExp = '', wrong = ''): ProofPlan {
  const readModuleText = (file: string): string =>
    readFileSync(join(SPEC, file), 'utf8').replace(right, wrong);
  return planProof(readModules(parseOnce, readModuleText));
}
