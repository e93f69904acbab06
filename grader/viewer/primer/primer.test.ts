import { beforeAll, describe, expect, it } from 'vitest';
import { judgedReference } from '../../run/search/schedules.test-helper.ts';
import { messageTitle } from '../ring/texts.ts';
import { valueAfter } from './calculator.ts';
import { recordPrimer } from './narrator.ts';
import type { PrimerScene, RecordedPrimer } from './primer.ts';
import { Reading } from './reading.ts';
import { tenMinutes } from './ten-minutes.ts';
import { whoMayLead } from './with-raft.ts';
import { usedTooEarly } from './words.test-helper.ts';

let primer: RecordedPrimer;
beforeAll(async () => {
  primer = recordPrimer(tenMinutes, await judgedReference());
});

/** The scenes of a reader who takes the branch with this index wherever there is one. */
function scenesOf({ chapters }: RecordedPrimer, branch = 0): readonly PrimerScene[] {
  return chapters.flatMap(({ branches }) => (branches[branch] ?? branches[0])?.scenes ?? []);
}

function outcomesOf(recorded: RecordedPrimer, branch = 0): readonly string[] {
  return scenesOf(recorded, branch).flatMap(({ outcome }) => outcome ?? []);
}

it('the calculator depends on the order of its commands, and knows no others', () => {
  expect(valueAfter(['x = 3', 'x + 1', 'x * 2'])).toBe('x = 8');
  expect(valueAfter(['x = 3', 'x * 2', 'x + 1'])).toBe('x = 7');
  expect(valueAfter(['x = 3', { key: 'x' }])).toBeNull();
});

describe('"Raft in ten minutes"', () => {
  it.each([0, 1, 2])('defines each word before it is used, in branch %i', (branch) => {
    expect(usedTooEarly(scenesOf(primer, branch).map(({ text }) => text))).toEqual([]);
  });

  it('would be refused with a word that is defined too late', () => {
    expect(usedTooEarly(['A *server* has logs.', 'A *log* is a list.'])).toEqual(['logs']);
  });

  it('says one short sentence at a time', () => {
    for (const { text } of scenesOf(primer)) expect(text).toMatch(/^([^.?]|\.\d){20,125}[.?]$/);
  });

  it('draws a detail from the scene that defines it', () => {
    const scenes = scenesOf(primer).slice(1);
    const firstWith = (detail: string): string | undefined =>
      scenes.find(({ shows }) => shows.some((one) => one === detail))?.text;
    expect(firstWith('logs')).toContain('*log*');
    expect(firstWith('roles')).toContain('*followers*');
    expect(firstWith('terms')).toContain('*term*');
  });

  it('has the answers of the reference, which depend on the choices of the reader', () => {
    expect(outcomesOf(primer)).toEqual(['No', 'Yes', 'No', 'Yes', 'x = 9', 'No', 'x = 4', 'x = 6']);
    expect(outcomesOf(primer, 1)[5]).toBe('Yes');
  });

  it('has another answer on a Raft whose voters do not compare logs', async () => {
    const find = 'return laterTerm || (sameTerm && notShorter);';
    const { subject } = await judgedReference({ file: 'log.ts', find, replace: 'return true;' });
    const short = { ...tenMinutes, chapters: [whoMayLead] };
    expect(outcomesOf(recordPrimer(short, { subject, properties: [] }))).toEqual(['Yes']);
  });

  it('fits into ten minutes at 200 words per minute, with all animations and 15 s for each question', () => {
    const reading = new Reading(primer, false);
    let ms = 0;
    for (;;) {
      for (; reading.isPlaying; ms += 50) reading.pass(50);
      const { text, answers: [guess] = [] } = reading.scene.value;
      ms += 300 * text.split(' ').length + (guess === undefined ? 0 : 15_000);
      if (reading.isOver) break;
      if (guess === undefined) reading.next();
      else reading.answer(guess);
    }
    expect(ms / 60_000).toBeLessThan(10);
  });
});

describe('a reader', () => {
  function readerOf(title: string, isStill: boolean): Reading {
    const reading = new Reading(primer, isStill);
    reading.open(primer.chapters.findIndex((chapter) => chapter.title === title));
    return reading;
  }

  it('follows the branch of each choice, and can go back and choose again', () => {
    const reading = readerOf('Copies', true);
    while (reading.scene.value.move?.target !== 's1') reading.next();
    expect(reading.moves.map(({ name }) => name)).toEqual(['Crash s1', 'Crash s2', 'Crash s3']);
    for (const move of reading.moves.toReversed()) {
      reading.make(move);
      expect(reading.runView.current.value?.event).toMatchObject({ server: move.target });
      expect(reading.scene.value.text).toContain(`${move.target} is down`);
      reading.back();
    }
  });

  it('takes only well-formed choices from an address', () => {
    const reading = new Reading(primer, true);
    reading.restore({ choices: `3-3_${'1'.repeat(1_000)}-1_x4-1_..-2_4.3-1` });
    expect(reading.fields()['choices']).toBe('3-3_4.3-1');
  });

  it('sees the messages of each sentence, and gets past the questions with a remote', () => {
    const reading = new Reading(primer, true);
    const stills = new Map<string, readonly string[]>();
    for (; !reading.isOver; reading.present()) {
      const { text, about } = reading.scene.value;
      const drawn = reading.script?.journeys.map((one) => messageTitle(one)) ?? [];
      if (about !== undefined) expect(drawn, text).not.toEqual([]);
      stills.set(text, drawn);
    }
    const denial = 's3 did not get the vote, because its log is behind the voter’s.';
    expect(stills.get(denial)).toEqual(['s2 → s3 no vote']);
  });

  it('must answer a question, and gets its outcome only after the steps that decide it', () => {
    const reading = readerOf('Disagreement', false);
    for (let count = 0; count < 10; count++) reading.next();
    expect(reading.scene.value.answers).toEqual(['Yes', 'No']);
    reading.answer('Yes');
    reading.pass(400);
    expect(reading.isBeforeText).toBe(true);
    reading.pass(400);
    expect(reading.isBeforeText).toBe(false);
    expect([reading.guess.value, reading.scene.value.outcome]).toEqual(['Yes', 'No']);
  });
});
