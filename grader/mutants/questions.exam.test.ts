/**
 * Checks the keys of the questions on every style of Raft. It makes each edit in the source text, as the sheet shows it,
 * compiles that normally, and plays the key's run on it.
 */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { labs } from '../../labs/index.ts';
import { safetyRulesOf } from '../checkers/property.ts';
import type { ShownEdit } from '../diagnosis/questions/edits/source-edit.ts';
import { predict } from '../diagnosis/questions/next/predict.ts';
import { QuestionedRaft } from '../diagnosis/questions/questioned-raft.ts';
import { stepsAmong } from '../diagnosis/questions/scripted-run.ts';
import { HAZARDS, makeSheet, SPOTS } from '../diagnosis/questions/sheet.ts';
import { harmfulEdits } from '../diagnosis/questions/why/find-harm.ts';
import { describeHarm, GUARANTEES } from '../diagnosis/questions/why/harm.ts';
import { QUESTION_LABS, type QuestionLab } from '../grade/questions/sheet.ts';
import { playSchedule } from '../run/search/player.ts';
import { bundle } from '../sandbox/compile/bundle.ts';
import { type LoadedRaft, load } from '../sandbox/load/load.ts';
import { ROOT } from '../sandbox/root.ts';
import { Stream } from '../sim/random.ts';
import { shard } from '../testing/exam.test-helper.ts';
import { codeOf } from './mutation-test.ts';
import { raftInStyle } from './undergraduate.test-helper.ts';
import { variants } from './variants.ts';

const MUTANTS = join(ROOT, 'grader/mutants');

/** The folders with a Raft that was written by itself. Those with text files need the skeleton around them. */
const STYLES = readdirSync(MUTANTS, { withFileTypes: true })
  .filter((entry) => entry.isDirectory())
  .map(({ name }) => ({ name, files: readdirSync(join(MUTANTS, name)) }))
  .filter(({ files }) => files.some((file) => /^(raft\.ts|.*\.ts\.txt)$/.test(file)));

async function folderOf(style: string): Promise<string> {
  if (style === 'reference') return join(ROOT, style);
  const isWhole = STYLES.some(({ name, files }) => name === style && files.includes('raft.ts'));
  return isWhole ? join(MUTANTS, style) : raftInStyle(style as Parameters<typeof raftInStyle>[0]);
}

function rulesOf(lab: QuestionLab) {
  return labs.find(({ id }) => id === lab)?.properties ?? [];
}

/** Replaces the removed lines of a diff by its added ones, and compiles the result. */
async function loadEdited(folder: string, raft: LoadedRaft, { file, diff }: ShownEdit) {
  const source = raft.bundle.sources?.[file] ?? '';
  const lines = source.split('\n');
  const textsOf = (change: string) => diff.filter((line) => line.change === change);
  const [removed, added] = [textsOf('removed'), textsOf('added')];
  for (const { number, text } of [...removed, ...textsOf('kept')])
    expect(lines[number - 1]).toContain(text.trim());
  const [first = 0, last = 0] = [removed[0]?.number, removed.at(-1)?.number];
  const edited = lines.toSpliced(first - 1, last - first + 1, ...added.map(({ text }) => text));
  return load(
    await bundle(folder, { edits: [{ file, find: source, replace: edited.join('\n') }] }),
  );
}

const CASES = ['reference', ...STYLES.map(({ name }) => name)].flatMap((style) =>
  QUESTION_LABS.map((lab) => ({ style, lab })),
);

describe.each(shard(CASES, [{ style: 'undergraduate', lab: '2D' as const }]))(
  '$style in lab $lab',
  async ({ style, lab }) => {
    const folder = await folderOf(style);
    const subject = load(await bundle(folder, { isQuoted: true }));
    const properties = rulesOf(lab);
    const raft = new QuestionedRaft({ subject, properties });

    it('comes to the harm of each key with its edit, and to none without it', async () => {
      const found = HAZARDS.filter((hazard) => hazard.lab === lab).flatMap((hazard) =>
        harmfulEdits(raft, hazard, new Stream('1', 'exam')),
      );
      // That Raft denies all votes while it knows a leader, so it spoils each story of this lab.
      expect(found.length > 0).toBe(`${style} ${lab}` !== 'conversing 2B');
      for (const { edit, schedule, harm, states } of found) {
        const edited = await loadEdited(folder, subject, edit);
        const run = playSchedule(schedule, { subject: edited, properties: GUARANTEES });
        expect(describeHarm(run, schedule.healing), edit.words).toBe(harm);
        const steps = stepsAmong(run.events.slice(0, run.untimed));
        expect(new Map(steps.map(({ server, state }) => [server, state]))).toEqual(states);
        const control = playSchedule(schedule, { subject, properties: safetyRulesOf(properties) });
        expect(control.ended, edit.words).toBeNull();
      }
      console.info(`${style} ${lab}: ${found.length} harmful edits`);
    });

    it('gives the answer of each key, and the other answer with each deciding edit', async () => {
      const predictions = SPOTS.filter((spot) => spot.lab === lab).flatMap(
        (spot) => predict(raft, spot, { seed: 1, reader: 'tutor' }) ?? [],
      );
      expect(predictions.length).toBeGreaterThan(0);
      for (const { spot, schedule, answer, deciding } of predictions) {
        const answerOf = (code: LoadedRaft): readonly string[] => {
          const last = playSchedule(schedule, { subject: code, properties: [] }).events.at(-1);
          return last?.kind === 'step'
            ? spot.answer.map((part) => part(last))
            : ['The handler fails.'];
        };
        expect(answerOf(subject)).toEqual(answer);
        for (const { edit, otherAnswer } of deciding) {
          const other = answerOf(await loadEdited(folder, subject, edit));
          expect(
            other.filter((one) => !answer.includes(one)),
            edit.words,
          ).toEqual(otherAnswer);
        }
      }
      console.info(
        `${style} ${lab}: ${predictions.flatMap((one) => one.deciding).length} deciding edits`,
      );
    });

    it.each([1, 2])('gets a full sheet with seed %i, and so does a partner', (seed) => {
      const first = makeSheet({ subject, properties }, { lab, seed, reader: 'tutor' });
      const asked = first.questions;
      const second = makeSheet(
        { subject, properties },
        { lab, seed: -seed, reader: 'tutor', asked },
      );
      for (const { questions, shortfall } of [first, second]) {
        expect({ count: questions.length, shortfall }).toEqual({ count: 4, shortfall: null });
        expect(questions.map((one) => one.lab)).toContain(lab);
      }
      for (const { ask } of second.questions)
        expect(asked.map((one) => one.ask)).not.toContainEqual(ask);
    });
  },
);

const RAFT_VARIANTS = variants.filter(
  ({ isExtended, hasSlowDisk, lastLab, folder }) =>
    !(isExtended || hasSlowDisk || lastLab || folder),
);

// Each variant gets one lab, in turn.
it.each(
  shard(
    RAFT_VARIANTS.map((variant, at) => ({ variant, at })),
    [],
  ),
)('the variant $variant.id gets a full sheet', async ({ variant, at }) => {
  const lab =
    variant.lacks === undefined ? (QUESTION_LABS[at % QUESTION_LABS.length] ?? '2A') : '2A';
  const judged = { subject: load(await codeOf(variant)), properties: rulesOf(lab) };
  expect(makeSheet(judged, { lab, seed: at, reader: 'tutor' }).shortfall).toBeNull();
});
