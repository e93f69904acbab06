/** Reads the modules with which lab 2S is judged. A built kit has them as one parsed and compressed file. */
import { existsSync, readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import type { JudgeSource } from '../formal/exercises/judge.ts';
import { judgeSource } from '../formal/exercises/source.ts';
import { damaged } from '../run/installation-error.ts';

/** The name of the file, beside the built commands. */
export const JUDGE_FILE = 'exercises.json.gz';

let source: Promise<JudgeSource> | null = null;

/** @throws InstallationError if the modules are missing or damaged. */
export function readableJudgeSource(): Promise<JudgeSource> {
  source ??= read().catch(damaged('the specification of lab 2S'));
  return source;
}

async function read(): Promise<JudgeSource> {
  const built = new URL(JUDGE_FILE, import.meta.url);
  return existsSync(built) ? JSON.parse(gunzipSync(readFileSync(built)).toString()) : judgeSource();
}
