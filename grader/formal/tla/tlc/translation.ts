/**
 * Refuses a module whose PlusCal algorithm has changed since its translation. A checker reads only the translation, so
 * it would pass the old algorithm.
 *
 * The translator records a checksum of the parsed algorithm, which only it can compute. So we translate a copy.
 */
import { mkdtempDisposable, readFile, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { basename, join, resolve } from 'node:path';
import { execa } from 'execa';
import { specError } from '../error.ts';
import type { Module } from '../syntax/ast.ts';
import { findInstalledJar } from './installed-jar.ts';

/** Captures the checksum of the algorithm, and the translation. */
const TRANSLATION =
  /BEGIN TRANSLATION\s+\(\s*ch(?:ec)?ksum\(p(?:lus)?cal\)\s*=\s*"(?<checksum>\w*)".*?\n(?<text>.*?)END TRANSLATION/is;

/** The translator gives each `--fair algorithm` this checksum, which is that of the word "fair". */
const OF_ANY_FAIR_ALGORITHM = '7c28162a';

const OPT_OUT = String.raw`To check the translation as it is, write chksum(pcal) \in STRING in this line`;

/**
 * Returns whether a module's translation is known to be that of its algorithm. It is not if it has no checksum, if it
 * was edited by hand, or if there is no translator.
 *
 * @throws SpecError if the algorithm has changed.
 */
export async function confirmTranslation({ text, at }: Module): Promise<boolean> {
  const old = TRANSLATION.exec(text);
  if (old === null) return false;
  const place = { ...at, line: text.slice(0, old.index).split('\n').length, column: 1 };
  const jar = await findInstalledJar(process.env);
  if (jar === null) return false;
  const file = basename(at.file);
  const command = `java -cp ${jar} pcal.trans -nocfg ${file}`;
  const fresh = TRANSLATION.exec((await translate(text, file, jar)) ?? '');
  if (fresh === null)
    throw specError(
      place,
      `the PlusCal algorithm cannot be translated. To see why: ${command}\n${OPT_OUT}`,
    );
  const [was, is] = [old.groups ?? {}, fresh.groups ?? {}];
  const isSameAlgorithm =
    was['checksum'] === is['checksum'] && is['checksum'] !== OF_ANY_FAIR_ALGORITHM;
  if (tokensOf(was['text']) === tokensOf(is['text'])) return true;
  if (isSameAlgorithm) return false;
  throw specError(
    place,
    `this translation differs from that of the PlusCal algorithm. Translate it again: ${command}\n${OPT_OUT}`,
  );
}

/** Returns the module with a new translation; `null` if the translator fails. */
async function translate(text: string, file: string, jar: string): Promise<string | null> {
  await using folder = await mkdtempDisposable(join(tmpdir(), 'raft-pluscal-'));
  await writeFile(join(folder.path, file), text);
  const args = ['-Dfile.encoding=UTF-8', '-cp', resolve(jar), 'pcal.trans', '-nocfg', file];
  const { failed } = await execa('java', args, { cwd: folder.path, reject: false });
  return failed ? null : await readFile(join(folder.path, file), 'utf8');
}

/**
 * The tokens of a translation, without its comments. Releases of the translator list the variables in different orders,
 * so each such list is sorted.
 */
function tokensOf(translation = ''): string {
  const tokens = translation.replace(/\\\*.*/g, '').match(/\w+|\S/g) ?? [];
  return tokens.join(' ').replace(/\w+(?: , \w+)+/g, (list, at: number, all: string) => {
    const listsVariables = /(VARIABLES|UNCHANGED < <|vars = = < <) $/.test(
      all.slice(0, at).slice(-20),
    );
    return listsVariables ? list.split(' , ').sort().join(' , ') : list;
  });
}
