/** Services in Go that rely on the conversions of version 0.7.0, or on a type that no version has carried. */
import { Buffer } from 'node:buffer';
import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, it } from 'vitest';
import { allLabs } from '../../../labs/optional.ts';
import { withoutDelve } from '../../cli/debug/go/debug-go.test-helper.ts';
import { STEP_TEST } from '../../publish/handout/go-launch.ts';
import type { Grade } from '../../run/points.ts';
import type { Edit } from '../../sandbox/compile/bundle.ts';
import { moduleService } from '../../sandbox/wasm/module-service.ts';
import { playService } from '../../service/play.ts';
import { serviceTraceText } from '../../service/trace/lines.ts';
import { describeSlow } from '../../testing/exam.test-helper.ts';
import { goCopy } from '../../testing/go.test-helper.ts';
import { filesOfRelease } from '../../testing/releases/releases.test-helper.ts';
import { raftLab } from '../../testing/run.test-helper.ts';
import { serviceScenarioIn } from '../../worker/play-service.ts';
import { editsOf } from '../mutant.ts';
import { graded } from './graded.test-helper.ts';
import { goServices, inGo } from './services.test-helper.ts';

const { client, server, store } = inGo;
const packets = editsOf('kv/packets.go');
const NOTE =
  /Note: 3\S+ ran with the conversions of version 0\.7\.0\..*kv.server\.go:\d+.* make a map.*\snpx raft-lab debug 3\S+ --seed \d+/s;

/** Each server expects a plain `int`, a map that is made, and an empty slice as `nil`. */
const of070 = [
  packets('kind string', 'kind string\ntag any\nseen map[int]bool\nlists [][]int'),
  client(
    'c.env.Send(server',
    'request.tag, request.lists = int64(7), [][]int{{}}\nc.env.Send(server',
  ),
  server(
    '\tswitch body :=',
    `if body := contract.Decode[Body](text); body.client != "" {
      body.seen[body.tag.(int)] = true
      if body.lists[0] != nil { panic("not nil") }
    }
    switch body :=`,
  ),
];
const of080 = [
  packets('kind string', 'kind string\ntag any'),
  client('c.env.Send(server', 'request.tag = int64(7)\nc.env.Send(server'),
  server(
    '\tswitch body :=',
    'if tag := contract.Decode[Body](text).tag; tag == 7 { return }\nswitch body :=',
  ),
];
/** Changes each written value if the tag keeps its type. */
const unsafeNow = [
  ...of080.slice(0, 2),
  server(
    'switch body := contract.Decode[Body](text); {',
    'body := contract.Decode[Body](text)\nif body.tag == int64(7) { body.operation.Value += "!" }\nswitch {',
  ),
];
const switchingOn = (type: string): readonly Edit[] => [
  packets('type Body', 'type Packet interface{ isPacket() }\nfunc (Body) isPacket() {}\ntype Body'),
  server(
    'switch body := contract.Decode[Body](text); {',
    `body, isBody := contract.Decode[${type}](text).(Body)\nif !isBody { return }\nswitch {`,
  ),
];

describeSlow('conversions in Go', () => {
  it('gives a service of 0.7.0 its points in `grade` and `lab`, with a note', async () => {
    const folder = goCopy(of070);
    const json = join(folder, 'grade.json');
    const args = ['--scenario=3A.1', '--seeds=1', '--jobs=1', '--json', json];
    const runs = [
      await raftLab('grade', folder, ...args),
      await raftLab('lab', '3A', '--test=3A.1', '--folder', folder),
    ];
    for (const { code, text } of runs) {
      expect(text.replace(/\s+/g, ' ')).toMatch(NOTE);
      expect(code).toBe(0);
    }
    const grade: Grade = JSON.parse(readFileSync(json, 'utf8'));
    expect(grade.labs[0]?.scenarios[0]?.as070).toEqual({
      seed: 1,
      text: expect.stringContaining('interface conversion'),
      isUnsafe: false,
    });
  });

  it('says that a service is unsafe with the current conversions, and `debug` shows it', async () => {
    const folder = goCopy(unsafeNow);
    const { code, text } = await raftLab(
      'grade',
      folder,
      '--scenario=3A.1',
      '--seed=5',
      '--seeds=1',
      '--jobs=1',
    );
    expect(code).toBe(0);
    expect(text.replace(/\s+/g, ' ')).toContain('With the current ones, the service is unsafe:');
    expect(text).toMatch(/^ +npx raft-lab debug 3A\.1 --seed 5$/m);
    // The solution's go.mod has a relative path to the contract, which the copy lacks.
    rmSync(join(folder, 'go.mod'));
    const debugged = await withoutDelve(folder, '3A.1', '--seed=5');
    expect(debugged.stdout).toMatch(/seed 5.*\nVerdict: wrong/);
    expect(debugged.stdout).toContain(`--- PASS: ${STEP_TEST}`);
    expect(debugged.exitCode).toBe(0);
  });

  it('prints the note after a search', async () => {
    const { code, text } = await raftLab(
      'search',
      goCopy(of070),
      '--lab=3A',
      '--seconds=1',
      '--jobs=1',
    );
    expect(text).toContain('No failure after');
    expect(text.replace(/\s+/g, ' ')).toMatch(NOTE);
    expect(code).toBe(0);
  });

  it('has the note in the formats of the platforms', async () => {
    const folder = goCopy(of070);
    const json = join(folder, 'grade.json');
    await raftLab('grade', folder, '--scenario=3A.1', '--seeds=1', '--jobs=1', '--json', json);
    const converted = async (to: string) => (await raftLab('convert', json, '--to', to)).text;
    expect(JSON.parse(await converted('gradescope')).output).toMatch(NOTE);
    const { tests } = JSON.parse(`${Buffer.from(await converted('github-classroom'), 'base64')}`);
    expect(tests.at(-1)).toMatchObject({
      status: 'pass',
      score: 0,
      message: expect.stringMatching(NOTE),
    });
    expect((await converted('step-summary')).replaceAll('&#47;', '/')).toMatch(NOTE);
  });

  it('reports the later crash if a service crashes with both conversions', async () => {
    const bug = store('return len(old + operation.Value)', 'panic("the later crash")');
    const { report } = await graded(goCopy(of070), [bug], '--scenario=3A.3');
    expect(report).toMatch(/^ ?Service\.Apply [^#]*the later crash.*Verdict: crashed/);
  });

  it.each([
    ['0.7.0', of070],
    ['0.8.0', of080],
  ])('still finds the unsafe step of a service of %s', async (_, edits) => {
    const bug = goServices['empty-value-is-no-value'] ?? [];
    const { report } = await graded(goCopy(edits), bug, '--lab=3A');
    expect(report).toMatch(/Verdict: wrong/);
  });

  it('replays a trace of 0.7.0 with an int64 in an output', async () => {
    const folder = goCopy([
      store('len(old + operation.Value)', 'int64(len(old + operation.Value))'),
    ]);
    cpSync(filesOfRelease('0.7.0')('go'), folder, { recursive: true });
    const env = { GOOS: 'wasip1', GOARCH: 'wasm' };
    await execa({ cwd: folder, env })`go build -buildmode=c-shared -o old.wasm ./kv`;
    const wasm = readFileSync(join(folder, 'old.wasm'), 'base64');
    const [subject, scenario] = [
      moduleService({ name: 'old', wasm }),
      serviceScenarioIn(allLabs, '3A.3'),
    ];
    const { trace } = playService({ scenario, seed: 1, subject, record: true });
    const file = join(folder, 'old.jsonl');
    writeFileSync(file, serviceTraceText(trace ?? expect.fail()));
    const { code, text } = await raftLab('replay', file, folder);
    expect(text).toMatch(/events are the same.*conversions of version 0\.7\.0/s);
    expect(code).toBe(0);
  });

  it.each(['any', 'Packet'])('says what to write instead of Decode[%s]', async (type) => {
    const { report } = await graded(goCopy(), switchingOn(type), '--scenario=3A.1');
    expect(report).toMatch(`send and decode a struct{ value ${type} }`);
  });
});
