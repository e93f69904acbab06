/** The rules of dissertation §4.1: configuration changes. */
import { describe, expect, test } from 'vitest';
import type { LogEntry } from '../../../skeleton/contract/index.ts';
import { entry } from '../../trace/events.test-helper.ts';
import { oneChangeUnderWay, oneServerAtATime } from '../index.ts';
import { append, config, leading, TraceBuilder } from '../traces.test-helper.ts';

const first = entry(1, 'x');

/** n1 is leader with this log and commitIndex, and appends another entry. */
function appends(log: readonly LogEntry[], commitIndex: number, added: LogEntry): TraceBuilder {
  return new TraceBuilder()
    .boot('n1', { log, currentTerm: 1 })
    .timeout('n1', leading(1, 'n1', { commitIndex }))
    .propose('n1', null, { log: [...log, added] });
}

describe('one-server-at-a-time', () => {
  test('finds a change of two servers', () => {
    expect(appends([first], 1, config(1, ['n1'])).verdict(oneServerAtATime)).toBe(
      'n1 changed the servers from n1, n2 and n3 to n1 in one step',
    );
    expect(appends([first], 1, config(1, ['n1', 'n2', 'n4'])).verdict(oneServerAtATime)).toBe(
      'n1 changed the servers from n1, n2 and n3 to n1, n2 and n4 in one step',
    );
  });

  test('allows a change of one server or none, and followers that copy any change', () => {
    for (const servers of [
      ['n1', 'n2'],
      ['n1', 'n2', 'n3', 'n4'],
      ['n3', 'n2', 'n1'],
    ]) {
      expect(appends([first], 1, config(1, servers)).verdict(oneServerAtATime)).toBeNull();
    }
    const sent = new TraceBuilder().deliver(append('n2>n1@1'), {
      currentTerm: 1,
      log: [config(1, ['n1', 'n2']), config(1, ['n1']), config(1, ['n2'])],
    });
    expect(sent.verdict(oneServerAtATime)).toBeNull();
  });
});

describe('one-change-under-way', () => {
  const two = config(1, ['n1', 'n2']);

  test('finds a change before the last one is committed', () => {
    expect(appends([first, two], 1, config(1, ['n1'])).verdict(oneChangeUnderWay)).toBe(
      'n1 changed the servers to n1, but its last configuration, at index 2, is not committed',
    );
  });

  test('allows a change after the last one is committed, and commands at any time', () => {
    expect(appends([first, two], 2, config(1, ['n1'])).verdict(oneChangeUnderWay)).toBeNull();
    expect(appends([first, two], 1, entry(1, 'y')).verdict(oneChangeUnderWay)).toBeNull();
  });
});
