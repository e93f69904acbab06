/** `raft-lab lab 2B --questions`: asks a student one question at a time, and then shows its key. */
import { createInterface } from 'node:readline';
import {
  askedAlone,
  type CodeQuestion,
  hasQuestions,
  QUESTION_TITLES,
  type QuestionLab,
  type QuestionSheet,
} from '../../grade/questions/sheet.ts';
import { askForSheet } from '../../practice/questions/ask-for-sheet.ts';
import { checkCompiler } from '../../sandbox/compile/compiler.ts';
import { UsageError } from '../command-line.ts';
import { announced } from '../common/building.ts';
import { ProgressLine } from '../common/progress-line.ts';
import { paint, print } from '../common/terminal.ts';
import { labsToPlay } from '../lab/lab-choice.ts';
import { inWorkers } from '../lab/workers.ts';
import { formatParts, formatSentences } from './sheet-text.ts';

/** Longer lines are hard to read. */
const COLUMNS_MAX = 100;

interface PracticeFlags {
  readonly folder: string;
  readonly course?: string;
}

/** Returns false if the Raft gives no question. */
export async function practise(id: string | undefined, flags: PracticeFlags): Promise<boolean> {
  const lab = id?.toUpperCase() ?? '';
  if (!hasQuestions(lab)) {
    throw new UsageError(
      '--questions needs one of the labs 2A to 2D, such as: npx raft-lab lab 2B --questions',
    );
  }
  // This refuses a lab that the course lacks, and a folder without a Raft.
  await labsToPlay(lab, { ...flags, raft: undefined, coverage: undefined });
  const { questions, shortfall } = await makeSheet(flags.folder, lab);
  const columns = Math.min(process.stdout.columns || COLUMNS_MAX, COLUMNS_MAX);
  print([paint('bold', `Questions on your Raft, lab ${lab}`)]);
  if (shortfall !== null) print(formatSentences(shortfall, columns));
  if (questions.length === 0) return false;
  print(['They give no points. Keep your code open, and answer without running it.']);
  await askInTurn(questions, columns);
  print(['', 'That was the last question. The same command draws four again.']);
  return true;
}

async function makeSheet(folder: string, lab: QuestionLab): Promise<QuestionSheet> {
  await checkCompiler();
  const progress = new ProgressLine();
  const workers = announced(await inWorkers(1), progress);
  const running = new AbortController();
  const open = async () => {
    const runner = await workers.open(folder, running.signal);
    progress.show('Looking for questions in your code…');
    return runner;
  };
  try {
    return await askForSheet(open, lab);
  } finally {
    progress.clear();
    running.abort();
    workers.close();
  }
}

/** Waits for a line of input before each key and each further question. At the end of the input, it waits no more. */
async function askInTurn(questions: readonly CodeQuestion[], columns: number): Promise<void> {
  using input = createInterface({ input: process.stdin, terminal: false });
  const lines = input[Symbol.asyncIterator]();
  const waitFor = async (prompt: string): Promise<void> => {
    print(['', paint('dim', prompt)]);
    await lines.next();
  };
  const layout = { columns, paint };
  for (const [at, question] of questions.entries()) {
    const { kind, topic, key } = question;
    if (at > 0) await waitFor('Press Enter for the next question, or Ctrl+C to stop.');
    const heading = `Question ${at + 1} of ${questions.length}: ${QUESTION_TITLES[kind]}`;
    print([
      '',
      paint(['bold', 'underline'], heading),
      ...formatParts(askedAlone(question), layout),
    ]);
    await waitFor('Say or type your answer. Then press Enter to see the key.');
    print(['', paint(['bold', 'underline'], `Key: ${topic}`), ...formatParts(key, layout)]);
  }
}
