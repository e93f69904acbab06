/** The files of the lab page that only the labs with a TLA+ module need, see `lab-page/tla/`. */

import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { allLabs } from '../../../labs/optional.ts';
import { findParser, PARSER_FILES } from '../../formal/tla/parser-files.ts';
import { readableJudgeSource } from '../../grade/judge-source.ts';
import { isTla } from '../../lab-page/files/file-names.ts';
import { LAB_FILES, type SourceFiles } from '../../lab-page/lab-site.ts';
import type { FileMap } from '../../output/folder.ts';
import { modulesOf } from '../../run/lab.ts';
import { listFolder } from '../../sandbox/files/list-folder.ts';
import { ROOT } from '../../sandbox/root.ts';
import { kitText } from '../handout/kit-files.ts';

/** The files of packages that are copied, and not bundled. The page's licenses must have them too. */
export const TLA_PACKAGES = Object.values(PARSER_FILES).map((file) => `node_modules/${file}`);

/** The specification and the parser, by their paths in the site. */
export async function judgeFiles(): Promise<FileMap> {
  const { grammar, runtime } = findParser();
  // Not every server compresses WebAssembly, and the grammar is 5 MB of it.
  return new Map<string, string | Uint8Array>([
    [LAB_FILES.judgeSource, JSON.stringify(await readableJudgeSource())],
    [LAB_FILES.grammar, gzipSync(await readFile(grammar))],
    [LAB_FILES.parserRuntime, gzipSync(await readFile(runtime))],
  ]);
}

/** The module of a lab, and then the examples beside its handout, each module before its configuration. */
export async function tlaFilesOf(lab: string): Promise<SourceFiles> {
  const [module] = modulesOf(allLabs.filter(({ id }) => id === lab));
  if (module === undefined) return {};
  // In reverse order, `Toy.tla` comes before `Toy.cfg`.
  const examples = (await listFolder(join(ROOT, 'labs', lab))).filter(isTla).sort().reverse();
  const files = { [module]: await kitText(`skeleton/${module}`) };
  for (const name of examples) files[name] = await kitText(`labs/${lab}/${name}`);
  return files;
}
