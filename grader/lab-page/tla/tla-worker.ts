/** The program of a worker that parses and judges the student's TLA+. */

import { type Answers, readAnswers } from '../../formal/exercises/answers.ts';
import { type JudgeSource, judgeExercise } from '../../formal/exercises/judge.ts';
import { openParser, type Parse } from '../../formal/tla/syntax/parse.ts';
import { describeExercise } from '../../worker/describe-exercise.ts';
import type { WebAnswer } from '../engine/protocol.ts';
import { checkExample } from './check-example.ts';
import type { TlaJobs, TlaRequest } from './protocol.ts';

/** The request `start` sets these two: the specification for the judge, and the parser. */
let source: JudgeSource;
let parse: Parse;
/** The module that was parsed last. All exercises of a round judge the same text, so it is parsed only once. */
let last: { readonly text: string; readonly answers: Answers } | null = null;

const HANDLERS: {
  [Kind in keyof TlaJobs]: (
    input: TlaJobs[Kind][0],
  ) => TlaJobs[Kind][1] | Promise<TlaJobs[Kind][1]>;
} = {
  async start(input) {
    source = input.source;
    parse = await openParser(input.grammar, input.runtime);
    return null;
  },
  judge: ({ text, ...exercise }) =>
    describeExercise(judgeExercise(exercise, answersIn(text), source)),
  // `readAnswers` parses each definition alone. So it finds an error in each, and can name common mistakes.
  lint: (text) => answersIn(text).unreadable,
  check: (example) => checkExample(example, parse),
};

/** Parses the student's module into its answers: the definitions that the exercises ask for. */
function answersIn(text: string): Answers {
  if (last?.text !== text) last = { text, answers: readAnswers(text, parse) };
  return last.answers;
}

async function answerTo<Kind extends keyof TlaJobs>(request: TlaRequest<Kind>): Promise<WebAnswer> {
  try {
    return { kind: 'done', output: await HANDLERS[request.kind](request.input) };
  } catch (error) {
    return { kind: 'fault', text: `${error}` };
  }
}

addEventListener('message', async ({ data }: MessageEvent<TlaRequest>) => {
  postMessage(await answerTo(data));
});
