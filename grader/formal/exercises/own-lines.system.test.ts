/** A report of lab 2S points at the student's own line, and shows only what has happened. */
import { expect, test } from 'vitest';
import { describeEvent } from '../../run/report/story.ts';
import { GIVEN } from './given.ts';
import { judged, judgedAlone, moduleWith, STUBS } from './judged.test-helper.ts';

const tla = String.raw;

/** The text that a report underlines. */
function underlinedIn([code = '', marks = '']: readonly string[]): string {
  return code.slice(marks.indexOf('^'), marks.length);
}

test('the judge knows each given operator with parameters', () => {
  const heads = STUBS.matchAll(/^(\w+)\(.*?\) ==(?! NotWrittenYet)/gm);
  expect([...GIVEN.keys()]).toEqual([...heads].map(([, name]) => name));
});

test.each([
  ['VoteFree', 'Max({1, 2}) = Min({}) + 1', 'Min({})', 'Min needs a finite set'],
  ['VoteFree', '\tLET n == Min({}) IN\tMax({n}) = 1', 'Min({})', 'Min fails in line 45'],
  ['VoteFree', 'LastTerm(m) = 0', 'LastTerm(m)', "LastTerm needs a server's record"],
  ['VoteFree', 'Least(x) == Min(x)\n---\nLeast({}) = 0', 'Min(x)', 'this call of Min'],
  ['VoteFree', 'Min({s.log[9]}) = 0', 's.log[9]', '): 9 is not in the domain'],
  ['VoteFree', 'SelectSeq(<<1>>, LastTerm)', 'SelectSeq(<<1>>, LastTerm)', 'not a record'],
  ['VoteFree', 'IsQuorum(1, 2)', 'IsQuorum(1, 2)', 'IsQuorum fails in the specification'],
  ['TermsRise', tla`\A i \in Server : LastIndex(i) >= 0`, 'LastIndex(i)', 's1 is not a record'],
  ['TermsRise', 'WholeLog(1) = <<>>', 'WholeLog(1)', 'needs a member of Server'],
])('in %s, the error of %j is at %s', (name, body, place, message) => {
  const { verdict, text, lines } = judgedAlone(name, body);
  expect(verdict).toBe('crashed');
  expect(underlinedIn(lines)).toBe(place);
  expect(text).toContain(message);
});

test("the false part of an invariant is the student's call of a rule", () => {
  const { lines } = judgedAlone('ElectionSafety', tla`\A i \in Server : IsQuorum({i}, Server)`);
  expect(lines[0]).toBe('In your formula, IsQuorum({i}, Server) is false for i = s1.');
});

test('a tab has the meaning that it has in TLC, and a wrong answer names its line', () => {
  const moduleIndented = (indent: string): string => {
    const body = [
      tla`\/ /\ m.lastLogTerm = LastTerm(s)`,
      tla`       /\ m.lastLogIndex >= LastIndex(s)`,
      tla`${indent}\/ m.lastLogTerm > LastTerm(s)`,
    ];
    return moduleWith({ LogUpToDate: body.join('\n') });
  };
  expect(judged('LogUpToDate', moduleIndented('    ')).verdict).toBe('passed');
  expect(judged('LogUpToDate', moduleIndented(' '.repeat(8))).lines[0]).toBe('The input:');
  const text = moduleIndented('\t');
  const line = text.split('\n').findIndex((one) => one.includes('\t')) + 1;
  const { verdict, lines } = judged('LogUpToDate', text);
  expect(verdict).toBe('wrong');
  expect(lines[0]).toContain(`Line ${line} has a tab`);
});

test.each([
  ['ElectionSafety', tla`Cardinality({i \in Server : role[i] = Leader}) <= 1`],
  ['ElectionSafety', 'TRUE'],
  ['VoteFree', 'TRUE'],
])('the run for %s == %s notes no change beside those of its steps', (name, body) => {
  const { events = [] } = judgedAlone(name, body, true).recording ?? {};
  const effects = events.flatMap((event) => (event.kind === 'step' ? event.effects : []));
  expect(effects).not.toEqual([]);
  expect(events).not.toContainEqual(expect.objectContaining({ server: 's5' }));
  expect(effects.filter(({ type }) => type === 'note')).toEqual([]);
});

test('a run shows no leaderId, which the specification does not have', () => {
  const { events = [] } = judgedAlone('ElectionSafety', 'TRUE', true).recording ?? {};
  const story = events.flatMap((event) => describeEvent(event)).join('\n');
  expect(story).toContain('→ leader');
  expect(story).not.toContain('leaderId');
});
