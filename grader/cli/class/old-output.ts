/**
 * Removes the earlier output of `class gradebook` after a refusal. It would look like the result of the refused command,
 * and importing it could undo newer entries.
 */
import { existsSync, readFileSync, statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { orNull } from '../../base/or-null.ts';
import { visible } from '../../base/text/visible.ts';
import { shortHash, type TermFacts } from '../../class/term-file/format.ts';
import { OutputFile } from '../../output/file.ts';
import { foldersAround } from '../../output/places.ts';
import { TERM_FILE } from '../../output/term-files.ts';

/** The number of recent outputs that a term recognizes. */
const OUTPUTS_MAX = 100;

export function withOutput({ outputs }: TermFacts, document: string | Uint8Array): string[] {
  const hash = shortHash(document);
  return [...new Set(outputs.filter((one) => one !== hash)), hash].slice(-OUTPUTS_MAX);
}

/** @param words - The command line. It may be the cause of the refusal, so only `--out` must be readable in it. */
export function removeOldOutput(words: readonly string[]): void {
  const options = { out: { type: 'string', multiple: true } } as const;
  const { values, positionals } = parseArgs({ args: [...words], options, strict: false });
  const { out: outs = [], ...others } = values;
  const inputs = [...positionals, ...Object.values(others)].filter(
    (one) => typeof one === 'string',
  );
  for (const out of outs) {
    if (typeof out === 'string' && orNull(() => statSync(out).isFile())) removeIfOwn(out, inputs);
  }
}

function removeIfOwn(out: string, inputs: readonly string[]): void {
  // The course file or `term.json` itself may be damaged. So the text of any term around the command's files counts.
  const places = [out, ...inputs, TERM_FILE].flatMap((path) => foldersAround(resolve(path)));
  const terms = [...new Set(places)].map((one) => join(one, TERM_FILE)).filter(existsSync);
  const isOwn = (content: Buffer): boolean => {
    const hash = `"${shortHash(content)}"`;
    return terms.some((file) => orNull(() => readFileSync(file, 'utf8').includes(hash)));
  };
  const file = orNull(() => new OutputFile(out, { inputs, isOwn }));
  const isRemoved = file?.isReplacing && orNull(() => file.remove()) !== null;
  const note = isRemoved
    ? `Removed ${out}, because it is the output of an earlier command.`
    : `${out} is unchanged, and is not the output of this command.`;
  if (file === null || file.isReplacing) console.error(visible(note));
}
