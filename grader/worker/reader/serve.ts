/** The main loop of a reader, the process that reads the files of one submission (see `reader-messages.ts`). */

import {
  errorData,
  type ProvidedFile,
  type ReaderMessage,
  type ReaderRequest,
  type Task,
} from '../../grade/reader-messages.ts';
import { SubmissionError } from '../../run/submission-error.ts';
import { checkCompiler } from '../../sandbox/compile/compiler.ts';
import { MachineError } from '../../sandbox/launch/machine-fault.ts';
import { FrameReader, frameOf, READY, writeFrame } from '../../sandbox/process/frames.ts';

/** The file descriptor of the pipe for messages. */
const MESSAGES = 3;

/** Asks the grader for a file. Returns `null` when the file is in place, or the reason why there is none. */
export type RequestFile = (file: number) => Promise<ProvidedFile['problem']>;

/** A task and its implementation. */
export interface TaskHandler {
  readonly name: string;
  do(input: unknown, requestFile: RequestFile): Promise<unknown>;
}

/** Pairs a task with the function that does it. The input comes from the grader, so its type is not checked. */
export function handlerOf<Input, Output>(
  { name }: Task<Input, Output>,
  work: (input: Input, requestFile: RequestFile) => Promise<Output>,
): TaskHandler {
  return { name, do: (input, requestFile) => work(input as Input, requestFile) };
}

/**
 * Checks that the compiler works in this sandbox, and then serves tasks until standard input ends.
 *
 * @param loadOthers - Loads the handlers that most gradings do not need.
 */
export async function serveReader(
  handlers: readonly TaskHandler[],
  loadOthers: () => Promise<readonly TaskHandler[]> = async () => [],
): Promise<void> {
  await checkCompiler();
  writeFrame(MESSAGES, READY);
  const frames = new FrameReader(null);
  let token: string | null = null;
  // Set only while a task waits for a file. It takes the grader's answer, and lets the task go on.
  let provide: ((provided: ProvidedFile) => void) | null = null;
  process.stdin.on('end', () => process.exit());
  process.stdin.on('data', (piece: Buffer) => {
    // The first frame has the token. Each later one is a task, unless the current task waits for a file.
    for (const frame of frames.read(piece)) {
      if (token === null) token = (frame as { readonly token: string }).token;
      else if (provide === null) void answer(frame as ReaderRequest, token);
      else provide(frame as ProvidedFile);
    }
  });

  async function answer({ task, input }: ReaderRequest, frameToken: string): Promise<void> {
    const send = (message: ReaderMessage): void =>
      writeFrame(MESSAGES, frameOf(frameToken, message));
    const requestFile: RequestFile = async (file) => {
      send({ kind: 'wants', file });
      const { problem } = await new Promise<ProvidedFile>((resolve) => {
        provide = resolve;
      });
      provide = null;
      return problem;
    };
    try {
      const isWanted = ({ name }: TaskHandler): boolean => name === task;
      const found = handlers.find(isWanted) ?? (await loadOthers()).find(isWanted);
      if (found === undefined) throw new Error(`no reader can do ${task}`);
      send({ kind: 'done', output: await found.do(input, requestFile) });
    } catch (error) {
      if (error instanceof SubmissionError) send({ kind: 'refused', error: errorData(error) });
      else if (error instanceof MachineError) send({ kind: 'denied', text: error.message });
      else send({ kind: 'fault', text: String(error instanceof Error ? error.stack : error) });
    }
  }
}
