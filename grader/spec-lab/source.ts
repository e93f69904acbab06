/** Reads the modules that the judge needs from a clone of the kit. */
import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { tlaParser } from '../tla/load.ts';
import type { JudgeSource } from './judge.ts';

const FILES = ['../../spec/Raft.tla'];

/** Parses the modules. The result is plain JSON, without their text. */
export async function judgeSource(): Promise<JudgeSource> {
  const parse = await tlaParser();
  return FILES.map((file) => {
    const text = readFileSync(new URL(file, import.meta.url), 'utf8');
    return { ...parse(text, basename(file)), text: '' };
  });
}
