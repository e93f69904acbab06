import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { safetyProperties } from '../../checkers/index.ts';
import { bareLine, type QuestionSheet, type SheetOrder } from '../../grade/questions/sheet.ts';
import { compile } from '../../lab-page/compiler/compile.ts';
import { load } from '../../sandbox/load/load.ts';
import { Stream } from '../../sim/random.ts';
import { QuestionedRaft } from './questioned-raft.ts';
import { HAZARDS, makeSheet } from './sheet.ts';
import { harmfulEdits } from './why/find-harm.ts';
import type { Hazard } from './why/hazard.ts';

const LEAST = readFileSync(new URL('../../mutants/least/raft.ts', import.meta.url), 'utf8');

function judgedOf(source: string) {
  return { subject: load(compile({ 'raft.ts': source })), properties: safetyProperties };
}

function sheetOf(order: Partial<SheetOrder> = {}, source = LEAST): QuestionSheet {
  const whole = { lab: '2A', seed: 1, reader: 'tutor', ...order } as const;
  return makeSheet(judgedOf(source), whole);
}

const topicsOf = ({ questions }: QuestionSheet) => questions.map(({ topic }) => topic);
const sheet = sheetOf();

describe('a sheet', () => {
  it('has two questions of each kind, and is the same for the same seed', () => {
    expect(sheet.questions.map(({ kind }) => kind)).toEqual(['next', 'next', 'why', 'why']);
    expect(sheet.shortfall).toBeNull();
    expect(sheetOf()).toEqual(sheet);
  });

  it('gives a student other numbers than the tutor, even with the same seed', () => {
    const practice = sheetOf({ reader: 'student' });
    const asked = ({ questions }: QuestionSheet) =>
      questions.filter(({ kind }) => kind === 'next').map(({ ask }) => ask);
    expect(topicsOf(practice)).toEqual(topicsOf(sheet));
    for (const ask of asked(practice)) expect(asked(sheet)).not.toContainEqual(ask);
  });

  it('gives a partner other questions, and mostly other topics', () => {
    const partner = sheetOf({ asked: sheet.questions });
    expect(partner.questions).toHaveLength(4);
    for (const { ask } of partner.questions)
      expect(sheet.questions.map((one) => one.ask)).not.toContainEqual(ask);
    expect(new Set([...topicsOf(partner), ...topicsOf(sheet)]).size).toBeGreaterThanOrEqual(6);
  });

  it('has no question on code that the course has released', () => {
    const givenLines = { 'raft.ts': LEAST.split('\n').map(bareLine) };
    expect(sheetOf({ givenLines })).toEqual({
      questions: [],
      shortfall: expect.stringMatching(/gives no questions, because .* a released solution/),
    });
  });

  it('names the failure of a Raft that cannot run', () => {
    const broken = LEAST.replace(
      'const stored = ',
      "throw new Error('\\u001b[2Joops');\nconst stored = ",
    );
    const { questions, shortfall } = sheetOf({}, broken);
    expect(questions).toEqual([]);
    expect(shortfall).toMatch(/^This Raft gives no questions, because it fails .*oops/);
    expect(shortfall).not.toContain('\u001b');
  });

  it('blames no line for harm that the Raft does anyway', () => {
    const hazard = HAZARDS.find(({ topic }) => topic === 'a denied vote') as Hazard;
    const editsIn = (source: string) =>
      harmfulEdits(new QuestionedRaft(judgedOf(source)), hazard, new Stream('1', 'test'));
    expect(editsIn(LEAST).map(({ edit }) => edit.words)).toContain('Without `m.voteGranted`');
    expect(editsIn(LEAST.replace('counts = m.voteGranted && ', 'counts = '))).toEqual([]);
  });
});
