/**
 * Chooses the questions of one sheet.
 *
 * A sheet has two questions of each kind if it can. It takes the topics of its own lab first, and then those of the
 * labs before. A topic that a partner was asked comes last. No limit depends on a clock, so a seed gives the same sheet on
 * every machine.
 */
import { counted } from '../../base/text/words.ts';
import { parseMessage } from '../../grade/message-schemas.ts';
import { codeQuestion, fitted } from '../../grade/questions/schema.ts';
import {
  type CodeQuestion,
  QUESTION_LABS,
  type QuestionLab,
  type QuestionSheet,
  SHEET_MAX,
  type SheetLine,
  type SheetOrder,
} from '../../grade/questions/sheet.ts';
import type { Judged } from '../../run/search/player.ts';
import type { RunEnded } from '../../run/verdict.ts';
import { Stream } from '../../sim/random.ts';
import { canonical } from '../../trace/json.ts';
import type { ShownEdit } from './edits/source-edit.ts';
import { ELECTION_SPOTS } from './next/elections.ts';
import { PERSISTENCE_SPOTS } from './next/persistence.ts';
import { nextQuestion, predict } from './next/predict.ts';
import { REPLICATION_SPOTS } from './next/replication.ts';
import { SNAPSHOT_SPOTS } from './next/snapshots.ts';
import type { Spot } from './next/spot.ts';
import { QuestionedRaft } from './questioned-raft.ts';
import { ELECTION_HAZARDS } from './why/elections.ts';
import { harmfulEdits, whyQuestion } from './why/find-harm.ts';
import type { Hazard } from './why/hazard.ts';
import { PERSISTENCE_HAZARDS } from './why/persistence.ts';
import { REPLICATION_HAZARDS } from './why/replication.ts';
import { SNAPSHOT_HAZARDS } from './why/snapshots.ts';

export const SPOTS: readonly Spot[] = [
  ...ELECTION_SPOTS,
  ...REPLICATION_SPOTS,
  ...PERSISTENCE_SPOTS,
  ...SNAPSHOT_SPOTS,
];

export const HAZARDS: readonly Hazard[] = [
  ...ELECTION_HAZARDS,
  ...REPLICATION_HAZARDS,
  ...PERSISTENCE_HAZARDS,
  ...SNAPSHOT_HAZARDS,
];

/** "Why" takes longer to answer, so only two of them fit into five minutes. */
const WHY_MAX = 2;

/** @param judged - The student's Raft, with the rules of the lab. */
export function makeSheet(judged: Judged, order: SheetOrder): QuestionSheet {
  const raft = new QuestionedRaft(judged, order.givenLines);
  const choice = new SheetChoice(raft, order);
  const { lab } = order;
  const earlierLabs = QUESTION_LABS.slice(0, QUESTION_LABS.indexOf(lab)).reverse();
  choice.addFrom(lab, 'new families');
  choice.addFrom(lab, 'new topics');
  // In a large group, the partners can use up the topics of the lab. Each of them still gets one.
  if (choice.questions.length === 0) choice.addFrom(lab, 'asked topics', 1);
  // A failure in the sheet's own lab explains a gap better than one in an earlier lab.
  const { failure } = raft;
  for (const earlier of earlierLabs) choice.addFrom(earlier, 'new families');
  for (const one of [lab, ...earlierLabs]) choice.addFrom(one, 'asked topics');
  const { next = [], why = [] } = Object.groupBy(choice.questions, ({ kind }) => kind);
  const questions = [...next, ...why];
  return { questions, shortfall: describeShortfall(questions, order, failure ?? raft.failure) };
}

/**
 * The topics from which a sheet takes questions, from the best to the worst: those of a family that it lacks, all that
 * no partner was asked, and those that a partner was asked.
 */
type TopicPool = 'new families' | 'new topics' | 'asked topics';

class SheetChoice {
  readonly questions: CodeQuestion[] = [];
  readonly #raft: QuestionedRaft;
  readonly #order: SheetOrder;
  readonly #random: Stream;
  readonly #tried = new Set<Spot | Hazard>();
  /** The families on the sheet, for each kind of question. */
  readonly #families = { next: new Set<string>(), why: new Set<string>() };
  /** The lines that the questions are about, as `file:line`. One question must not point to the answer of another. */
  readonly #usedLines = new Set<string>();

  constructor(raft: QuestionedRaft, order: SheetOrder) {
    this.#raft = raft;
    this.#order = order;
    this.#random = new Stream(`${order.seed}`, `questions on ${order.lab}`);
  }

  /** Adds questions on a lab, in random order, until the sheet has `most` questions. */
  addFrom(lab: QuestionLab, pool: TopicPool, most: number = SHEET_MAX.questions): void {
    const fits = (kind: CodeQuestion['kind'], item: Spot | Hazard): boolean =>
      this.questions.length < most && item.lab === lab && this.#isIn(pool, kind, item);
    for (const hazard of this.#random.shuffle(HAZARDS)) {
      const whys = this.questions.filter(({ kind }) => kind === 'why');
      if (whys.length < WHY_MAX && fits('why', hazard)) this.#addWhy(hazard);
    }
    for (const spot of this.#random.shuffle(SPOTS)) if (fits('next', spot)) this.#addNext(spot);
  }

  #isIn(pool: TopicPool, kind: CodeQuestion['kind'], item: Spot | Hazard): boolean {
    const { topic, family = topic } = item;
    if (this.#tried.has(item) || this.questions.some((one) => one.topic === topic)) return false;
    const wasAsked = this.#order.asked?.some((one) => one.topic === topic) === true;
    // A hazard has no numbers that change, so a partner could get the very same question.
    if (pool === 'asked topics') return wasAsked && kind === 'next';
    return !wasAsked && (pool === 'new topics' || !this.#families[kind].has(family));
  }

  #addWhy(hazard: Hazard): void {
    this.#tried.add(hazard);
    const all = harmfulEdits(this.#raft, hazard, this.#random);
    // One edit can bring about several hazards, so a new topic can have a partner's question.
    const partners = new Set(this.#order.asked?.map(({ ask }) => canonical(ask)));
    const found = all.find(
      (one) => !this.#isUsed(one.edit) && !partners.has(canonical(whyQuestion(one).ask)),
    );
    if (found !== undefined) this.#add(hazard, whyQuestion(found), found.edit);
  }

  #addNext(spot: Spot): void {
    this.#tried.add(spot);
    const prediction = predict(this.#raft, spot, this.#order);
    const edit = prediction?.deciding[0]?.edit;
    if (prediction !== null && !this.#isUsed(edit)) this.#add(spot, nextQuestion(prediction), edit);
  }

  #add({ topic, family = topic }: Spot | Hazard, question: CodeQuestion, edit?: ShownEdit): void {
    // An odd Raft can make a text or a list longer than the grader accepts.
    const checked = parseMessage(codeQuestion, question);
    if (checked === null) return;
    this.questions.push(checked);
    this.#families[question.kind].add(family);
    // A diff also shows the lines around its change.
    const lines = question.kind === 'why' ? edit?.diff : removedBy(edit);
    for (const { number } of lines ?? []) this.#usedLines.add(`${edit?.file}:${number}`);
  }

  #isUsed(edit: ShownEdit | undefined): boolean {
    return removedBy(edit).some(({ number }) => this.#usedLines.has(`${edit?.file}:${number}`));
  }
}

function removedBy(edit: ShownEdit | undefined): readonly SheetLine[] {
  return edit?.diff.filter(({ change }) => change === 'removed') ?? [];
}

/** @param failure - The first failure of the Raft in a script. */
function describeShortfall(
  questions: readonly CodeQuestion[],
  { lab, asked = [] }: SheetOrder,
  failure: RunEnded | null,
): string | null {
  const isOnLab = questions.some((question) => question.lab === lab);
  if (isOnLab && questions.length === SHEET_MAX.questions) return null;
  let gap = `This Raft gives only ${counted(questions.length, 'question')}`;
  if (questions.length === 0) gap = 'This Raft gives no questions';
  else if (!isOnLab) gap = `This Raft gives questions only on the labs before ${lab}`;
  if (failure === null && asked.length > 0)
    return `${gap}, because a partner or an earlier attempt has got the others.`;
  return fitted(`${gap}, because ${describeCause(failure)}`);
}

function describeCause(failure: RunEnded | null): string {
  if (failure === null)
    return 'the lines that decide the situations of this lab are missing, or come from the skeleton or a released solution.';
  if (failure.verdict === 'not written yet') return `${failure.message} is not written yet.`;
  return `it fails in the situations that the questions are about: ${failure.message}`;
}
