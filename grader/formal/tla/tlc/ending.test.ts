/** The texts of the messages are those of `tlc2.output.MP`, in release 1.7.4 and later. */
import { describe, expect, it } from 'vitest';
import { endingOf } from './ending.ts';
import { said } from './output.test-helper.ts';

const PLACE = 'line 5, col 9 to line 5, col 34 of module M';
const error = (code: number, text: string): string => said(code, text, 1);
const SUCCESS = said(2193, 'Model checking completed. No error has been found.');
const BEHAVIOUR =
  error(2121, 'The behavior up to this point is:') +
  said(2217, '1: <Initial predicate>\nx = 0\n', 4) +
  said(2217, `2: <Step ${PLACE}>\nx = 1\n`, 4);
const TRACE = [
  { action: null, variables: { x: '0' } },
  { action: 'Step', variables: { x: '1' } },
];

describe('a model holds', () => {
  it('if TLC says so, or has walked at random without an error', () => {
    const walk = said(2188, 'Running Random Simulation') + said(2186, 'Finished in 5962ms');
    expect(endingOf(SUCCESS).kind).toBe('holds');
    expect(endingOf(walk).kind).toBe('holds');
    expect(endingOf(walk + error(2103, 'No value')).kind).toBe('failed');
  });

  it('not if an error follows the success', () => {
    const text = `Postcondition Played at ${PLACE} is false.`;
    expect(endingOf(SUCCESS + error(2404, text))).toMatchObject({ kind: 'failed', text });
  });
});

describe('a violation', () => {
  it.each([
    [2110, 'Invariant Small is violated.', '', 'Small'],
    [2112, 'Action property Rises is violated.', '', 'Rises'],
    [2112, `Action property ${PLACE} is violated.`, 'PROPERTY Refines', 'Refines'],
    [2112, `Action property ${PLACE} is violated.`, 'PROPERTIES A B', 'the property at M.tla:5:9'],
    [2114, 'Deadlock reached.', 'PROPERTY Ends', 'freedom from deadlock'],
    [2116, 'Temporal properties were violated.\n', 'PROPERTY Ends', 'Ends'],
    [2116, 'Temporal properties were violated.\n', 'PROPERTIES A B', 'a temporal property'],
    [2116, 'Temporal properties were violated.\n', 'TYPE T', 'a temporal property'],
    [2116, 'Temporal property B was violated.\n', 'PROPERTIES A B', 'B'],
    [2116, 'Temporal properties A, B, and C were violated.\n', '', 'A'],
  ])('%i "%s" with "%s" is of %s', (code, text, config, property) => {
    const ending = endingOf(error(code, text) + BEHAVIOUR, config);
    expect(ending).toEqual({ kind: 'violated', property, trace: TRACE, lasso: null });
  });

  it.each([
    [2107, 'Invariant Small'],
    [2108, `Property ${PLACE}`],
  ])('%i has its initial state', (code, subject) => {
    const text = `${subject} is violated by the initial state:\n/\\ x = 7\n/\\ y = 0\n`;
    expect(endingOf(error(code, text), 'PROPERTY Small')).toMatchObject({
      property: 'Small',
      trace: [{ variables: { x: '7', y: '0' } }],
    });
  });

  it.each([
    [2122, `2: Back to state: <Step(1) ${PLACE}>\n`, { kind: 'loop', to: 1, action: 'Step(1)' }],
    [2122, '1: Back to state\n', { kind: 'loop', to: 0, action: null }],
    [2218, '3: Stuttering', { kind: 'stuttering' }],
  ])('of liveness ends with %i "%s"', (code, text, lasso) => {
    const output = error(2116, 'Temporal properties were violated.\n') + BEHAVIOUR;
    expect(endingOf(output + said(code, text, 4))).toMatchObject({ trace: TRACE, lasso });
  });

  it('has only the first behaviour of several workers, also with the line ends of Windows', () => {
    const one = error(2110, 'Invariant Small is violated.') + BEHAVIOUR;
    expect(endingOf((one + one).replaceAll('\n', '\r\n'))).toEqual(endingOf(one));
  });

  it('keeps the text of values', () => {
    const state = ':\n/\\ s = "a  b = /\\\\ c"\n/\\ r = [ a |-> 1,\n  b |-> 2 ]\n';
    expect(endingOf(error(2114, 'Deadlock reached.') + said(2216, state, 4))).toMatchObject({
      trace: [{ variables: { s: '"a  b = /\\\\ c"', r: '[ a |-> 1, b |-> 2 ]' } }],
    });
  });
});

describe('another error', () => {
  it('has its message, its innermost place and its behaviour', () => {
    const assertion =
      'The first argument of Assert evaluated to FALSE; the second argument was:\n1';
    const places = [7, 15].map((at) => `0. Line 8, column ${at} to line 8, column 38 in M\n`);
    expect(endingOf(error(2132, assertion) + BEHAVIOUR + error(2103, places.join('')))).toEqual({
      kind: 'failed',
      text: `${assertion}\nThe error is at M.tla:8:15.`,
      trace: TRACE,
      lasso: null,
    });
  });

  it('in an initial state has that state', () => {
    const text = 'Attempted to apply tuple\nWhile working on the initial state:';
    expect(endingOf(error(2102, `${text}\nx = 0\n`))).toMatchObject({ text, trace: [TRACE[0]] });
  });

  it('in the configuration is the message that the exception quotes', () => {
    const text = 'TLC found an error in the configuration file at line 3';
    const output = error(1000, `TLC threw an unexpected exception.\n: ${said(5006, text)}`);
    expect(endingOf(output)).toMatchObject({ kind: 'failed', text });
  });

  it('of the parser or of Java is quoted from outside the messages', () => {
    const parsed = `Parsing file M.tla\n***Parse Error***\n\n${error(3002, 'Parsing failed.')}`;
    expect(endingOf(parsed)).toMatchObject({ text: '***Parse Error***\nParsing failed.' });
    expect(endingOf('Error: no such class')).toMatchObject({ text: 'Error: no such class' });
    expect(endingOf('')).toMatchObject({ kind: 'failed', text: 'TLC ended without a result.' });
  });
});
