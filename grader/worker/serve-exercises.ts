/**
 * The program of the process that parses and judges a student's TLA+ module in lab 2S. `grade/module-judge.ts` starts
 * it. The first frame on standard input sets it up, and each later one asks about one exercise.
 */

import { type Answers, readAnswers } from '../formal/exercises/answers.ts';
import { judgeExercise } from '../formal/exercises/judge.ts';
import { loadParser } from '../formal/tla/parser-files.ts';
import type { WorkerMessage } from '../grade/jobs.ts';
import type { ExerciseRequest, JudgeStart } from '../grade/module-judge.ts';
import { FrameReader, frameOf, READY, writeFrame } from '../sandbox/process/frames.ts';
import { describeExercise } from './describe-exercise.ts';

/** The file descriptor of the pipe for reports. */
const REPORTS = 3;

/** Serves requests until standard input ends. */
export async function serveExercises(): Promise<void> {
  const reader = new FrameReader(null);
  let answer: ((request: ExerciseRequest) => void) | null = null;
  for await (const piece of process.stdin) {
    for (const frame of reader.read(piece)) {
      if (answer === null) answer = await start(frame as JudgeStart);
      else answer(frame as ExerciseRequest);
    }
  }
}

/** Returns the function that answers a request. */
async function start({
  source,
  parser,
  token,
}: JudgeStart): Promise<(request: ExerciseRequest) => void> {
  const parse = await loadParser(parser);
  const send = (message: WorkerMessage): void => writeFrame(REPORTS, frameOf(token, message));
  // All exercises of a grading have the same text, so it is parsed only once.
  let last: { readonly text: string; readonly answers: Answers } | null = null;
  writeFrame(REPORTS, READY);
  return ({ text, ...exercise }) => {
    try {
      if (last?.text !== text) last = { text, answers: readAnswers(text, parse) };
      send(describeExercise(judgeExercise(exercise, last.answers, source)));
    } catch (error) {
      send({ kind: 'fault', text: (error instanceof Error && error.stack) || `${error}` });
    }
  };
}
