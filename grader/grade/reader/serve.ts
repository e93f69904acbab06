/** The main loop of a reader, the process that reads the files of one submission (see `reader-messages.ts`). */

import { FrameReader, frameOf, READY, writeFrame } from '../../process/frames.ts';
import { SubmissionError } from '../../run/submission-error.ts';
import { checkCompiler } from '../../sandbox/compiler.ts';
import {
  errorData,
  type ReaderMessage,
  type ReaderRequest,
  type Supplied,
  type Task,
} from '../reader-messages.ts';

/** The file descriptor of the pipe for messages. */
const MESSAGES = 3;

/** Asks the grader for a file. Returns `null` when the file is in place, or the reason why there is none. */
export type Want = (file: number) => Promise<Supplied['problem']>;

/** A task and its implementation. */
export interface Skill {
  readonly name: string;
  do(input: unknown, want: Want): Promise<unknown>;
}

export function skill<Input, Output>(
  { name }: Task<Input, Output>,
  work: (input: Input, want: Want) => Promise<Output>,
): Skill {
  return { name, do: (input, want) => work(input as Input, want) };
}

/** Checks that the compiler works in this sandbox, and then serves tasks until standard input ends. */
export async function serveReader(skills: readonly Skill[]): Promise<void> {
  await checkCompiler();
  writeFrame(MESSAGES, READY);
  const frames = new FrameReader(null);
  let token: string | null = null;
  let supply: ((supplied: Supplied) => void) | null = null;
  process.stdin.on('end', () => process.exit());
  process.stdin.on('data', (piece: Buffer) => {
    for (const frame of frames.read(piece)) {
      if (token === null) token = (frame as { readonly token: string }).token;
      else if (supply === null) void answer(frame as ReaderRequest, token);
      else supply(frame as Supplied);
    }
  });

  async function answer({ task, input }: ReaderRequest, known: string): Promise<void> {
    const send = (message: ReaderMessage): void => writeFrame(MESSAGES, frameOf(known, message));
    const want: Want = async (file) => {
      send({ kind: 'wants', file });
      const { problem } = await new Promise<Supplied>((resolve) => {
        supply = resolve;
      });
      supply = null;
      return problem;
    };
    try {
      const found = skills.find(({ name }) => name === task);
      if (found === undefined) throw new Error(`no reader can do ${task}`);
      send({ kind: 'done', output: await found.do(input, want) });
    } catch (error) {
      if (error instanceof SubmissionError) send({ kind: 'refused', error: errorData(error) });
      else send({ kind: 'fault', text: String(error instanceof Error ? error.stack : error) });
    }
  }
}
