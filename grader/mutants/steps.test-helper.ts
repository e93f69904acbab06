/**
 * A plain solution that grows with the steps of the handouts. A model wrote it in the manner of a student.
 *
 * `steps/` has a diff for each step that needs code. A diff does only what its step's task asks for, and takes nothing from
 * the reference. It applies to files without their doc comments, so the skeleton's comments are free to change.
 */
import { readdirSync } from 'node:fs';
import { cp, mkdtemp, readdir, readFile, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { applyPatch, parsePatch } from 'diff';
import { applyEdit, type Edit } from '../sandbox/compile/bundle.ts';

const DIFFS = fileURLToPath(new URL('steps', import.meta.url));
const SKELETON = fileURLToPath(new URL('../../skeleton', import.meta.url));
const DOC_COMMENTS = /^\/\*\*.*?\*\/\n/gms;

const { compare } = new Intl.Collator('en', { numeric: true });

/** The steps that need code, such as `2B-5`, in their order. */
export const STEPS_WITH_CODE: readonly string[] = readdirSync(DIFFS)
  .map((name) => basename(name, '.diff'))
  .sort(compare);

/** The change of this step saves messages, but the solution is within the limits without it. */
const OPTIONAL = '2B-9';

/** The number of the first step of the same lab that fails after this one. */
export function nextStepWithWork(step: string): number | undefined {
  const next = STEPS_WITH_CODE.find((one) => one !== OPTIONAL && compare(one, step) > 0);
  const [lab, number] = next?.split('-') ?? [];
  return step.startsWith(`${lab}-`) ? Number(number) : undefined;
}

/**
 * Writes the solution into a temporary folder, and returns that folder. It has a Raft in lab 2, and a service in lab 3.
 *
 * @param step - A step such as `2B-5`, or `2B` for the end of that lab.
 */
export async function solutionAfter(step: string, edits: readonly Edit[] = []): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), 'steps-'));
  const rewrite = async (file: string, change: (text: string) => string): Promise<void> =>
    writeFile(join(folder, file), change(await readFile(join(folder, file), 'utf8')));

  const isService = step.startsWith('3');
  const wanted = isService ? /^(contract|service|kv\.ts)$/ : /^(contract|(?!kv)\w+\.ts)$/;
  const hasLayers = !isService && compare(step, '2F') >= 0;
  for (const name of await readdir(SKELETON))
    if (wanted.test(name) || (hasLayers && name === 'extensions'))
      await cp(join(SKELETON, name), join(folder, name), { recursive: true });
  const done = STEPS_WITH_CODE.filter(
    (one) => one[0] === step[0] && (compare(one, step) <= 0 || one.startsWith(`${step}-`)),
  );
  for (const one of done)
    for (const patch of parsePatch(await readFile(join(DIFFS, `${one}.diff`), 'utf8')))
      await rewrite(patch.newFileName ?? '', (text) => {
        const patched = applyPatch(text.replace(DOC_COMMENTS, ''), patch);
        if (patched === false) throw new Error(`${one}.diff does not fit ${patch.newFileName}`);
        return patched;
      });
  for (const edit of edits) await rewrite(edit.file, (text) => applyEdit(text, edit));
  return folder;
}
