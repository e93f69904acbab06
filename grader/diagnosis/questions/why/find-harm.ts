/**
 * "Why is this line here?" Finds a cut of the student's code with which a hazard comes true.
 *
 * A cut explains a hazard only if all of this holds:
 *
 * 1. With the cut, the whole story happens, and ends in harm.
 * 2. Without the cut, the same schedule breaks no safety rule, and does not stall.
 * 3. Up to the step that goes wrong, the servers get the same inputs in both runs. In that step, the runs differ as
 *    the story says.
 * 4. With the cut, the simplest run still works. Otherwise the answer would be "nothing works".
 */
import type { ServerState } from '../../../../skeleton/contract/index.ts';
import type { CodeQuestion, SheetPart, StoryStep } from '../../../grade/questions/sheet.ts';
import type { Schedule } from '../../../run/schedule.ts';
import { playSchedule } from '../../../run/search/player.ts';
import type { Stream } from '../../../sim/random.ts';
import type { StepEvent } from '../../../trace/event.ts';
import { canonical } from '../../../trace/json.ts';
import { lastIndex } from '../../../trace/log.ts';
import { type Cut, isBlunt } from '../edits/cuts.ts';
import type { ShownEdit } from '../edits/source-edit.ts';
import { type QuestionedRaft, simplestRunOf } from '../questioned-raft.ts';
import {
  differingSteps,
  followScript,
  ScriptedRun,
  serverNames,
  stepsAmong,
} from '../scripted-run.ts';
import { drawLog } from '../words.ts';
import { describeHarm, GUARANTEES } from './harm.ts';
import type { Hazard } from './hazard.ts';
import { type SpoiledStep, Stage } from './stage.ts';

/** A hazard that has come true. */
export interface HarmfulEdit {
  readonly hazard: Hazard;
  readonly edit: ShownEdit;
  readonly schedule: Schedule;
  readonly story: readonly StoryStep[];
  readonly harm: string;
  /** The states at the harm, or at the start of a stall, by their servers. */
  readonly states: ReadonlyMap<string, ServerState>;
  /** 0 if the edit changes one thing that one server does. The more it changes, the less it says about its line. */
  readonly breadth: number;
}

/** Returns the edits of the student's code with which the hazard comes true. The best for a question come first. */
export function harmfulEdits(
  raft: QuestionedRaft,
  hazard: Hazard,
  random: Stream,
): readonly HarmfulEdit[] {
  const { code } = raft;
  if (code === null) return [];
  // Without a cut, the script ends at the step that should go wrong. A cut that it has not reached cannot change that.
  code.takeReached();
  const isHarmedAnyway = playHazard(raft, hazard) !== null;
  const reached = code.takeReached();
  if (isHarmedAnyway) return [];
  const found = code.tryEach(reached, (cut) => tryCut(raft, hazard, cut));
  return random.shuffle(found).sort((a, b) => a.breadth - b.breadth);
}

/** Returns `null` unless the story happens up to its end. */
function playHazard(raft: QuestionedRaft, hazard: Hazard, skipsSnapshots = false): Stage | null {
  const run = new ScriptedRun(raft.withCuts(GUARANTEES), serverNames(hazard.servers ?? 3));
  const stage = new Stage(run, skipsSnapshots);
  return followScript(() => {
    hazard.play(stage);
    return stage;
  });
}

/** Checks the four conditions. The cut must be in force. */
function tryCut(raft: QuestionedRaft, hazard: Hazard, cut: Cut): HarmfulEdit | null {
  const stage = playHazard(raft, hazard);
  if (!stage?.turn) return null;
  const { schedule, player } = stage.run;
  const { events, ended, stall } = player;
  const untimed = stall?.after ?? events.length;
  const harm = describeHarm({ events, ended, untimed }, schedule.healing);
  const edit = raft.ownEditOf(cut);
  if (harm === null || edit === null) return null;
  if (hazard.hasTwinWithoutSnapshots && playHazard(raft, hazard, true) !== null) return null;

  const control = playSchedule(schedule, raft.unchanged(hazard.lab));
  if (control.ended !== null) return null;

  const { turn } = stage;
  const changed = stepsAmong(events.slice(0, turn.step.n));
  const original = stepsAmong(control.events.slice(0, turn.step.n));
  const contrast = contrastAt(turn, changed, original);
  if (contrast === null || !raft.survives(cut, simplestRunOf(hazard.lab))) return null;

  const story = stage.story.map((text, at) =>
    at === turn.sentence ? { text, contrast } : { text },
  );
  const states = new Map(
    stepsAmong(events.slice(0, untimed)).map((one) => [one.server, one.state]),
  );
  const affected = new Set(differingSteps(changed, original).map(({ server }) => server));
  const breadth = (isBlunt(cut) || raft.runsInEveryStep(cut) ? 2 : 0) + (affected.size > 1 ? 1 : 0);
  return { hazard, edit, schedule, story, harm, states, breadth };
}

/** Compares two runs that end with the step that goes wrong. Returns `null` unless they fit condition 3. */
function contrastAt(
  { step, aspect }: SpoiledStep,
  changed: readonly StepEvent[],
  original: readonly StepEvent[],
): NonNullable<StoryStep['contrast']> | null {
  const inputsOf = (steps: readonly StepEvent[]): string =>
    canonical(steps.map(({ server, input }) => [server, input]));
  const originalStep = original.at(-1);
  if (originalStep === undefined || inputsOf(changed) !== inputsOf(original)) return null;
  if (aspect(step) === aspect(originalStep)) return null;
  const { server } = step;
  return { changed: `${server} ${aspect(step)}.`, original: `${server} ${aspect(originalStep)}.` };
}

export function whyQuestion(found: HarmfulEdit): CodeQuestion {
  const { hazard, edit, schedule, story, harm, states } = found;
  const hasPreVotes = schedule.steps.some(
    (step) => step.does === 'deliver' && step.message.type === 'Custom',
  );
  const omission = hasPreVotes ? ' The story leaves out its pre-votes.' : '';
  const hasEntries = [...states.values()].some((state) => lastIndex(state) > 0);
  const logs = [...states].map(([server, state]) =>
    drawLog(`${server}, ${state.role} in term ${state.currentTerm}`, state, true),
  );
  const drawing: readonly SheetPart[] = hasEntries ? [{ kind: 'logs', logs }] : [];
  const commits = hazard.lab === '2A' ? '' : ', and commit a first command';
  return {
    kind: 'why',
    lab: hazard.lab,
    topic: hazard.topic,
    ask: [
      {
        kind: 'text',
        text: `After this change, your servers still elect a first leader${commits}:`,
      },
      { kind: 'code', place: edit.place, lines: edit.diff },
      {
        kind: 'point',
        text: 'What can go wrong? Tell a sequence of events that ends in harm.',
      },
    ],
    key: [
      { kind: 'point', text: hazard.idea },
      {
        kind: 'text',
        text: `One run with ${states.size} servers, which loses every message that it does not need.${omission} Other stories can be right, too.`,
      },
      { kind: 'story', steps: story },
      ...drawing,
      { kind: 'point', text: harm },
    ],
  };
}
