/** Scenario 3C.7 measures the module variables of a service in TypeScript. */
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { bundle } from '../../grader/sandbox/compile/bundle.ts';
import { loadService } from '../../grader/sandbox/load/load-service.ts';
import { ROOT } from '../../grader/sandbox/root.ts';
import { shard } from '../../grader/testing/exam.test-helper.ts';
import { playServiceRun, serviceScenarioIn } from '../../grader/worker/play-service.ts';
import { lab } from './lab.ts';

const RECEIVE =
  'export function receive(s: State, packet: Packet, env: ServiceEnvironment): ServerStep {';

/** Plays the reference with further declarations, and a further line in `receive`. */
async function played(declarations: string, line: string) {
  const replace = `${declarations}\n${RECEIVE}\n${line}`;
  const edits = [{ file: 'service/server.ts', find: RECEIVE, replace }];
  const subject = loadService(await bundle(join(ROOT, 'reference'), { main: 'kv.ts', edits }));
  return playServiceRun({ subject, scenario: serviceScenarioIn([lab], '3C.7'), seed: 1 }, false);
}

const leaks: readonly (readonly [string, string])[] = [
  ['const seen = [];', "seen.push(env.id + ' gets a packet from ' + packet.from);"],
  ['const seen = [];', 'seen.push(packet);'],
  ['const seen = new Map();', 'seen.set(seen.size, packet.body);'],
  ['const seen = { keys: {} };', 'seen.keys[JSON.stringify(packet)] = true;'],
  ["let seen = '';", 'seen += packet.from + JSON.stringify(packet.body);'],
];

it.each(shard(leaks, leaks.slice(0, 1)))('a leak in `%s` fails', async (declarations, line) => {
  const { text } = await played(declarations, line);
  expect(text).toMatch(/variable `seen` has grown by about \d+ characters.* limit is 500000$/);
});

it('a ring passes, even if it is larger than the limit', async () => {
  const line = 'if (ring.push(JSON.stringify(packet).padEnd(400)) > 2_000) ring.shift();';
  expect(await played('const ring = [];', line)).toMatchObject({ verdict: 'passed' });
});

it('variables that do not keep growing pass', async () => {
  const declarations = `
    const table = 'x'.repeat(99_999), ring = { recent: [], padding: Array(9_900).fill(0) };
    const odd = [{ get never() { throw 1; } }, new Proxy({}, { ownKeys() { for (;;); } })];
    let calls = 0, late, last;`;
  const line = `
    if (++calls === 200) late = Array(999_999).fill(table);
    if (calls % 9 === 0 && calls < 200) ring.recent.push(ring, 0, 0, 0, 0, 0, 0, 0);
    last = [s, odd];`;
  expect(await played(declarations, line)).toMatchObject({ verdict: 'passed', text: '' });
});
