/** The result of a test run, and the lines that report it. The lab is practice, and has no points. */
import type { Painter } from '../../run/report/terminal.ts';
import type { Rejection, TestedSubject, TestRun } from './run-tests.ts';

export interface Score {
  readonly wrong: number;
  readonly exposed: number;
  readonly correct: number;
  readonly rejected: number;
}

/** Counts the wrong Rafts that the scenarios expose, and the correct ones that they reject. */
export function scoreOf({ rafts }: Pick<TestRun, 'rafts'>): Score {
  const wrong = rafts.filter(({ raft }) => raft.kind === 'wrong');
  const correct = rafts.filter(({ raft }) => raft.kind === 'right');
  const exposed = wrong.filter(isRejected).length;
  const rejected = correct.filter(isRejected).length;
  return { wrong: wrong.length, exposed, correct: correct.length, rejected };
}

/** True if every wrong Raft is exposed, no correct one is rejected, and no scenario is set aside. */
export function isComplete(run: TestRun): boolean {
  const { wrong, exposed, rejected } = scoreOf(run);
  return exposed === wrong && rejected === 0 && run.setAside.length === 0;
}

/** The result: a line for each Raft, and a line for each scenario. */
export function testRunLines(run: TestRun, paint: Painter): string[] {
  return [...run.rafts.flatMap((one) => raftLines(one, paint)), '', ...scenarioLines(run, paint)];
}

/** The summary of a run with all scenarios and all Rafts. */
export function scoreLines(run: TestRun, paint: Painter): string[] {
  const { wrong, exposed, correct, rejected } = scoreOf(run);
  const summary = `Lab 2T: ${exposed} of ${wrong} wrong Rafts are exposed, and ${rejected} of ${correct} correct Rafts are rejected.`;
  return ['', paint('bold', summary)];
}

function isRejected({ rejections }: TestedSubject): boolean {
  return rejections.length > 0;
}

const WORDS = {
  wrong: { kind: 'wrong', passed: 'not exposed', failed: 'exposed' },
  right: { kind: 'correct', passed: 'accepted', failed: 'REJECTED' },
} as const;

function raftLines({ raft, rejections }: TestedSubject, paint: Painter): string[] {
  const [first] = rejections;
  const hasFailed = first !== undefined;
  const expected = raft.kind === 'wrong' ? hasFailed : !hasFailed;
  const word = WORDS[raft.kind][hasFailed ? 'failed' : 'passed'];
  const head = `${paint(expected ? 'green' : 'red', word.padEnd(12))} ${WORDS[raft.kind].kind} ${raft.id}`;
  const below = (text: string): string => paint('dim', `             ${text}`);
  if (first === undefined) return expected ? [head] : [head, below(raft.story)];
  const by = rejections.map(({ scenario }) => scenario.id).join(' ');
  return [
    `${head}, by ${by}`,
    below(rejectionText(first)),
    ...first.steps.map((step) => `  ${step}`),
  ];
}

function rejectionText({ scenario, seed, verdict, rule, text }: Rejection): string {
  return `${scenario.id} seed ${seed}: ${verdict}: ${rule === null ? '' : `${rule}: `}${text}`;
}

function scenarioLines({ scenarios, setAside, rafts }: TestRun, paint: Painter): string[] {
  return scenarios.map(({ id, name }) => {
    const head = `${id} ${name}`;
    const fault = setAside.find((other) => other.id === id);
    if (fault !== undefined) {
      const text = `${head} is set aside and counts for nothing: on ${fault.raft} it ${fault.text}`;
      return paint('yellow', text);
    }
    const failed = rafts.filter(({ rejections }) =>
      rejections.some(({ scenario }) => scenario.id === id),
    );
    const exposed = failed.filter(({ raft }) => raft.kind === 'wrong');
    const alone = exposed.filter(({ rejections }) => rejections.length === 1).length;
    const rejected = failed.length - exposed.length;
    const text = `${head} exposes ${exposed.length} of the wrong Rafts (${alone} that no other scenario exposes)`;
    const hasCorrect = rafts.some(({ raft }) => raft.kind !== 'wrong');
    return hasCorrect ? `${text}, and rejects ${rejected} of the correct ones` : text;
  });
}
