/** The kit's link, with edits. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { SPEC } from '../../spec-folder.ts';
import { tlaParser } from '../load.ts';
import { readModules } from '../proof/modules.ts';
import { lemmasOf, planProof } from '../proof/obligations.ts';
import { type LinkedModule, RAFT_LINK, readLink } from './modules.ts';
import { type LinkPlan, planLink } from './obligations.ts';

const parse = await tlaParser();

export const specText = (file: string): string => readFileSync(join(SPEC, file), 'utf8');

const MODELS = readdirSync(SPEC).flatMap((file) => file.match(/.*(?=\.cfg$)/) ?? []);

/** A file, a text in it, and what replaces that text. A file that does not exist is empty. */
export type ModuleEdit = readonly [file: string, right: string | RegExp, wrong: string];

export function linkWith(
  edits: readonly ModuleEdit[] = [],
  link: LinkedModule = RAFT_LINK,
  models: readonly string[] = MODELS,
): LinkPlan {
  const readModuleText = (file: string): string =>
    edits
      .filter(([name]) => name === file)
      .reduce(
        (text, [, right, wrong]) => {
          const edited = text.replace(right, wrong);
          if (edited === text) throw new Error(`${file} lacks ${right}`);
          return edited;
        },
        existsSync(join(SPEC, file)) ? specText(file) : '',
      );
  const modules = readModules(parse, readModuleText);
  return planLink(
    readLink(link, modules, parse, readModuleText, models),
    lemmasOf(planProof(modules)),
  );
}
