/**
 * "What does your code do next?" Plays a spot on the student's Raft, and finds the lines that decide the answer.
 *
 * A line decides if, with its cut, the script reaches the same situation, and the answer is another one.
 */
import {
  type CodeQuestion,
  SHEET_MAX,
  type SheetOrder,
  type SheetPart,
} from '../../../grade/questions/sheet.ts';
import { runOf, type Schedule } from '../../../run/schedule.ts';
import type { Judged } from '../../../run/search/player.ts';
import { Stream } from '../../../sim/random.ts';
import type { StepEvent } from '../../../trace/event.ts';
import { canonical } from '../../../trace/json.ts';
import { type Cut, changesCondition, isBlunt } from '../edits/cuts.ts';
import { type ShownEdit, unindented } from '../edits/source-edit.ts';
import { type QuestionedRaft, simplestRunOf } from '../questioned-raft.ts';
import { differingSteps, followScript, need, stepsAmong } from '../scripted-run.ts';
import { drawLog } from '../words.ts';
import { conditionsIn, isGo, type RanCondition } from './go-conditions.ts';
import { showSituation } from './situation.ts';
import { Solo } from './solo.ts';
import type { Spot } from './spot.ts';

/** One run of a spot. */
interface PlayedSpot {
  readonly steps: readonly StepEvent[];
  /** The step that the question is about; `null` if its handler has failed. */
  readonly step: StepEvent | null;
  readonly situation: readonly SheetPart[];
  /** A sentence for each part of the spot's answer. */
  readonly answer: readonly string[];
}

/** An edit that changes the answer. */
export interface DecidingEdit {
  readonly edit: ShownEdit;
  /** The sentences of the answer that are different with it. */
  readonly otherAnswer: readonly string[];
}

interface RankedEdit extends DecidingEdit {
  readonly cut: Cut;
  /** See {@link tierOf}. */
  readonly tier: number;
  /** The number of steps that it changes. A helper that all handlers use changes many. */
  readonly spread: number;
}

export interface Prediction extends Pick<PlayedSpot, 'situation' | 'answer'> {
  readonly spot: Spot;
  readonly step: StepEvent;
  readonly schedule: Schedule;
  /** Only for TypeScript. */
  readonly deciding: readonly DecidingEdit[];
  /** Only for Go. */
  readonly conditions: readonly RanCondition[];
}

type SpotOrder = Pick<SheetOrder, 'seed' | 'reader' | 'asked'>;

/** A tutor can follow this many lines of a key while the student talks. */
const DECIDING_MAX = 3;
/** The number of terms from which a sheet chooses. */
const TERM_CHOICES = 3;

/** The answer for changed code whose handler throws an error, or returns an invalid result. */
const FAILS = 'The handler fails.';

/** Returns `null` if the Raft does not reach the spot, fails there, or decides it by none of the student's own lines. */
export function predict(raft: QuestionedRaft, spot: Spot, order: SpotOrder): Prediction | null {
  const { solo, played } = playSpot(spot, order, raft.unchanged(spot.lab));
  const { schedule, player } = solo.run;
  raft.failure ??= player.ended;
  if (!played?.step || player.ended !== null) return null;
  const { step, situation, answer } = played;
  const found = { spot, step, situation, answer, schedule, deciding: [], conditions: [] };
  const { subject } = raft;
  if (isGo(subject)) {
    const recording = { run: runOf(schedule), events: player.events };
    const ran = conditionsIn(step, recording, subject);
    const conditions = ran.filter(({ file, text }) => !raft.isGiven(file, text));
    return conditions.length > 0 ? { ...found, conditions } : null;
  }
  if (raft.code === null) return found;
  const deciding = decidingEdits(raft, { spot, order, played });
  return deciding.length > 0 ? { ...found, deciding } : null;
}

/** Plays the script of a spot. `played` is `null` if it has ended early. */
function playSpot(
  spot: Spot,
  order: SpotOrder,
  judged: Judged,
  beforeInput?: () => void,
): { readonly solo: Solo; readonly played: PlayedSpot | null } {
  const random = new Stream(`${order.seed}`, spot.topic);
  const term = drawTerm(order, random);
  const { servers: clusterSize = 3, shows } = spot;
  const solo = new Solo(judged, clusterSize, random, beforeInput);
  const played = followScript(() => {
    spot.play(solo, { term, random });
    const { events, ended } = solo.run.player;
    const last = events.at(-1);
    need(last?.kind === 'step' || last?.kind === 'fault');
    // A question cannot be about a message of the student's own, such as a pre-vote.
    need(last.input.type !== 'deliver' || last.input.message.type !== 'Custom');
    need(ended === null || ended.verdict === 'crashed');
    const steps = stepsAmong(events);
    const earlier = steps.findLast(({ n }) => n < last.n);
    need(earlier);
    const shown = { server: solo.id, clusterSize, before: earlier.state, input: last.input };
    const answer = last.kind === 'step' ? spot.answer.map((part) => part(last)) : [FAILS];
    const step = last.kind === 'step' ? last : null;
    return { steps, step, situation: showSituation(shown, shows), answer };
  });
  return { solo, played };
}

/**
 * Chooses the term around which a spot is built. It is even for a tutor, and odd for a student's practice. Each partner
 * has a range of their own. So none of them ever sees the numbers of another.
 */
function drawTerm({ reader, asked = [] }: SpotOrder, random: Stream): number {
  const earlierPartners = Math.ceil(asked.length / SHEET_MAX.questions);
  const evenTerm = 2 * (2 + TERM_CHOICES * earlierPartners + random.int(0, TERM_CHOICES - 1));
  return reader === 'tutor' ? evenTerm : evenTerm + 1;
}

function decidingEdits(
  raft: QuestionedRaft,
  { spot, order, played }: { spot: Spot; order: SpotOrder; played: PlayedSpot },
): readonly DecidingEdit[] {
  const { code } = raft;
  if (code === null) return [];
  const judged = raft.withCuts([]);
  // Each input clears the record, so it ends with the cuts of the last step.
  playSpot(spot, order, judged, () => code.takeReached());
  const situation = canonical(played.situation);
  const found = code.tryEach(code.takeReached(), (cut): RankedEdit | null => {
    const other = playSpot(spot, order, judged).played;
    if (other === null || canonical(other.situation) !== situation) return null;
    const otherAnswer = other.answer.filter((sentence, at) => sentence !== played.answer[at]);
    const edit = otherAnswer.length > 0 ? raft.ownEditOf(cut) : null;
    const tier = edit && tierOf(raft, cut, { spot, played, other });
    if (edit === null || tier === null) return null;
    const spread = differingSteps(other.steps, played.steps).length;
    return { cut, edit, otherAnswer, tier, spread };
  });
  const bestTier = Math.min(...found.map(({ tier }) => tier));
  const ranked = found
    .filter(({ tier }) => tier === bestTier)
    .sort((a, b) => a.spread - b.spread || rankOf(a.cut) - rankOf(b.cut));
  const byLine = Map.groupBy(ranked, ({ cut }) => `${cut.place.file}:${cut.place.line}`);
  return [...byLine.values()].flatMap((edits) => edits.slice(0, 1)).slice(0, DECIDING_MAX);
}

/**
 * Grades a cut that changes the answer, from 0 for the best. A key has only the cuts of the best tier that it finds.
 * Returns `null` if the cut has nothing to do with the point of the question.
 */
function tierOf(
  raft: QuestionedRaft,
  cut: Cut,
  { spot, played, other }: { spot: Spot; played: PlayedSpot; other: PlayedSpot },
): number | null {
  const isEveryday = !raft.survives(cut, spot.lab === '2D' ? 'snapshots' : simplestRunOf(spot.lab));
  const doubts = [isEveryday, isBlunt(cut), raft.runsInEveryStep(cut)].filter(Boolean).length;
  if (doubts > 1) return null;
  if (other.step !== null && played.step !== null)
    return spot.isMistake(other.step, played.step) ? doubts : null;
  // A guard without which the handler fails says less than a wrong answer does.
  return changesCondition(cut) && doubts === 0 ? 0.5 : null;
}

/** A part of a condition says most about a line, and a dropped action least. */
function rankOf(cut: Cut): number {
  if (cut.kind === 'operand' || cut.kind === 'bound') return 0;
  return changesCondition(cut) ? 1 : 2;
}

export function nextQuestion(prediction: Prediction): CodeQuestion {
  const { spot, step, situation, answer, deciding, conditions } = prediction;
  const log = drawLog(`${step.server} afterwards`, step.state);
  return {
    kind: 'next',
    lab: spot.lab,
    topic: spot.topic,
    ask: [...situation, { kind: 'point', text: `${spot.ask} Show the lines that decide this.` }],
    key: [
      { kind: 'point', text: answer.join(' ') },
      ...(spot.drawsLog ? [{ kind: 'logs', logs: [log] } as const] : []),
      { kind: 'text', text: `The idea: ${spot.idea}` },
      ...deciding.flatMap(showDeciding),
      ...showConditions(conditions),
    ],
  };
}

function showDeciding({ edit, otherAnswer }: DecidingEdit): readonly SheetPart[] {
  const removed = edit.diff.filter(({ change }) => change === 'removed');
  const lines = unindented(removed).map((line) => ({ ...line, change: 'kept' as const }));
  return [
    { kind: 'code', place: edit.place, lines },
    { kind: 'text', text: `${edit.words}, the answer would be: ${otherAnswer.join(' ')}` },
  ];
}

function showConditions(conditions: readonly RanCondition[]): readonly SheetPart[] {
  if (conditions.length === 0) return [];
  const parts: SheetPart[] = [{ kind: 'text', text: 'These conditions ran in this step:' }];
  for (const [place, ofFile] of Map.groupBy(conditions, ({ file }) => file)) {
    const lines = ofFile
      .map(({ number, text, change }) => ({ number, text, change }))
      .sort((a, b) => a.number - b.number);
    for (let at = 0; at < lines.length; at += SHEET_MAX.rows)
      parts.push({ kind: 'code', place, lines: lines.slice(at, at + SHEET_MAX.rows) });
  }
  return parts;
}
