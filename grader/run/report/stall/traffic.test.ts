import { expect, it } from 'vitest';
import { plainText } from '../plain-text.ts';
import { type RunTraffic, type Transmission, trafficBlocks } from './traffic.ts';

const HEARTBEAT = ['heartbeat', 'heartbeats'] as const;
const ACK = ['acknowledgement', 'acknowledgements'] as const;

function sent(count: number, from: string, to: string, kind: Transmission['kind'], at = 9_000) {
  return Array.from({ length: count }, () => ({ at, from, to, kind }));
}

function linesOf(traffic: Partial<RunTraffic>): readonly string[] {
  const nodes = ['s1', 's2', 's3', 's4'];
  const isExpected = (from: string): boolean => from === 's2';
  return plainText(
    trafficBlocks({ end: 10_000, nodes, sent: [], cut: [], isExpected, ...traffic }),
  );
}

it('begins with the leader, joins equal rows, and names the peer that got nothing', () => {
  const heartbeats = [...sent(20, 's2', 's1', HEARTBEAT), ...sent(19, 's2', 's3', HEARTBEAT)];
  const acks = [...sent(1, 's1', 's2', ACK), ...sent(1, 's3', 's2', ACK)];
  expect(linesOf({ sent: [...acks, ...heartbeats] })).toEqual([
    'Messages in the last 2 s:',
    '  s2 sent 19–20 heartbeats each to s1 and s3; nothing to s4',
    '  s1 and s3 each sent 1 acknowledgement to s2',
    '  s4 sent nothing',
  ]);
});

it('counts only the last stretch, and keeps apart a peer that got far less', () => {
  const heartbeats = [
    ...sent(50, 's2', 's4', HEARTBEAT, 7_999),
    ...sent(20, 's2', 's1', HEARTBEAT),
    ...sent(2, 's2', 's3', HEARTBEAT),
  ];
  expect(linesOf({ sent: heartbeats })[1]).toBe(
    '  s2 sent 20 heartbeats to s1; 2 heartbeats to s3; nothing to s4',
  );
});

it('marks each direction of a cut link, also a silent one', () => {
  const cut = [
    ['s2', 's1'],
    ['s4', 's3'],
  ] as const;
  const lines = linesOf({ sent: sent(3, 's2', 's1', HEARTBEAT), cut });
  expect(lines).toContain('  s2 sent 3 heartbeats to s1 (link cut); nothing to s3 and s4');
  expect(lines).toContain('  s4 sent nothing to s3 (link cut)');
  expect(lines).toContain('  s1 and s3 each sent nothing');
});
