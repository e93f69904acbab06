/** Repeats the experiment of the paper's Figure 16 on a Raft, and draws it. docs/examples/figure16.md explains it. */
import { writeFileSync } from 'node:fs';
import { loadRaft, type ReadyRaft } from 'raft-lab-kit';
import type { Scenario, World } from 'raft-lab-kit/scenario';

type Range = readonly [least: number, most: number];

const USAGE = 'Usage: figure16.mts <folder of a Raft> [trials: 1000] [delay in ms: 1-10]';
/** The election timeouts of the paper's two plots. */
const PLOTS = [
  ['150-150', '150-151', '150-155', '150-175', '150-200', '150-300'],
  ['12-24', '25-50', '50-100', '100-200', '150-300'],
];
const COLOURS = ['#d55e00', '#e69f00', '#009e73', '#56b4e9', '#0072b2', '#cc79a7'];
/** A trial ends after this time, also without a leader. */
const LIMIT_MS = 10_000;

/** Crashes the leader at a random moment after a heartbeat. Returns the time until another server leads. */
function downtime(world: World, heartbeatMs: number, delay: Range): number {
  const followers = world.servers.slice(1);
  const leads = (server: string): boolean => world.state(server).role === 'leader';
  world.goesOff('s1', 'election');
  world.reach('s1 leads', () => leads('s1'));
  world.run(10);
  // Follower k gets one last request, with k new entries. So only two of the four can win.
  const ends = new Map(followers.map((server, k) => [server, world.lastIndex('s1') + k]));
  world.network.lose((m) => {
    if (m.type !== 'AppendEntriesRequest' || m.from !== 's1') return false;
    const isLast = m.prevLogIndex + m.entries.length === ends.get(m.to);
    if (isLast) ends.delete(m.to);
    return !isLast;
  });
  world.network.weather({ delay });
  for (const k of followers.keys()) {
    if (k > 0) world.propose('s1', k);
    world.goesOff('s1', 'heartbeat');
  }
  world.run(world.random.next() * heartbeatMs);
  world.crash('s1');
  const crash = world.now;
  world.expect('the trial ends', () => followers.some(leads) || world.now - crash >= LIMIT_MS);
  return Math.min(LIMIT_MS, world.now - crash);
}

/** The downtimes of all trials, in ascending order. */
function measure(raft: ReadyRaft, election: Range, trials: number, delay: Range): number[] {
  const heartbeatMs = election[0] / 2;
  const timers = { election, heartbeat: [heartbeatMs, heartbeatMs] } as const;
  const times: number[] = [];
  const scenario: Scenario = {
    id: 'figure.16',
    name: 'failover',
    title: 'The cluster replaces a crashed leader',
    story: 'The experiment of §9.3.',
    kind: 'liveness',
    points: 1,
    seeds: 1,
    sometimes: [],
    setup: () => ({ servers: ['s1', 's2', 's3', 's4', 's5'], weather: { delay: [1, 1] } }),
    play: (world) => void times.push(downtime(world, heartbeatMs, delay)),
  };
  for (let seed = 1; seed <= trials; seed += 1) {
    const { verdict, text } = raft.play(scenario, { seed, timers });
    if (verdict !== 'passed') fail(`Seed ${seed}: ${verdict}: ${text}`, 1);
  }
  return times.sort((a, b) => a - b);
}

/** One plot: the share of the trials that have a leader again, over a logarithmic time. */
function plot(names: readonly string[], times: ReadonlyMap<string, number[]>, top: number): string {
  const x = (ms: number): number => Math.round(60 + 170 * Math.log10(Math.max(ms, 10) / 10));
  const y = (share: number): number => Math.round(top + 200 * (1 - share));
  const grid = [10, 30, 100, 300, 1000, 3000, LIMIT_MS].map(
    (ms) =>
      `<path d="M${x(ms)} ${y(1)}V${y(0)}" stroke="#ddd"/><text x="${x(ms)}" y="${y(-0.1)}">${ms}</text>`,
  );
  const shares = [0, 0.5, 1].map(
    (share) =>
      `<path d="M60 ${y(share)}H570" stroke="#ddd"/><text x="34" y="${y(share) + 4}">${100 * share}%</text>`,
  );
  const curves = names.map((name, n) => {
    const points = times
      .get(name)
      ?.flatMap((ms, at, all) => (ms < LIMIT_MS ? `${x(ms)},${y((at + 1) / all.length)}` : []));
    const pen = `fill="none" stroke="${COLOURS[n]}" stroke-width="2"`;
    const key = `<path d="M585 ${top + 20 * n + 10}h20" ${pen}/><text x="650" y="${top + 20 * n + 14}">${name} ms</text>`;
    return `<polyline points="${[...new Set(points)].join(' ')}" ${pen}/>${key}`;
  });
  return [...grid, ...shares, ...curves].join('\n');
}

function rangeOf(text: string): Range {
  const [least = NaN, most = NaN] = text.split('-').map(Number);
  return least > 0 && least <= most ? [least, most] : fail(`${text} is no range. ${USAGE}`, 2);
}

function fail(message: string, exitCode: number): never {
  console.error(message);
  process.exit(exitCode);
}

const [folder = fail(USAGE, 2), trials = '1000', delay = '1-10'] = process.argv.slice(2);
if (!/^[1-9]\d*$/.test(trials)) fail(`${trials} is no number of trials. ${USAGE}`, 2);
const raft = await loadRaft(folder).catch((error: Error) => fail(error.message, 2));
const times = new Map<string, number[]>();
for (const name of new Set(PLOTS.flat())) {
  const sorted = measure(raft, rangeOf(name), Number(trials), rangeOf(delay));
  const median = sorted[Math.floor(sorted.length / 2)] ?? LIMIT_MS;
  console.log(
    `timeouts of ${name} ms: median ${median < LIMIT_MS ? '' : '> '}${Math.round(median)} ms`,
  );
  times.set(name, sorted);
}
writeFileSync(
  'figure16.svg',
  `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 700 550" font-family="sans-serif" font-size="13" text-anchor="middle">
<title>Time to replace a crashed leader</title>
<rect width="700" height="550" fill="white"/>
<text x="315" y="22">Trials that have a new leader, by election timeout</text>
${PLOTS.map((names, n) => plot(names, times, 40 + 250 * n)).join('\n')}
<text x="315" y="535">time without a leader (ms)</text>
</svg>
`,
);
console.log('Wrote figure16.svg.');
