import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { writeFiles } from '../../output/folder.ts';
import type { MainFile } from '../../run/lab-kinds.ts';
import { isWasm } from '../../sandbox/compiled-code.ts';
import { ROOT } from '../../sandbox/root.ts';
import { GO_SKELETON, GO_SOLUTION } from '../../testing/go.test-helper.ts';
import { compile } from '../../worker/local/compile.ts';
import { below, readFiles, zipped } from './files.ts';
import { kitText } from './kit-files.ts';
import { type Leak, leaksAmong } from './leaks.ts';
import { solutionFiles } from './solutions/solution.ts';

const ELECTION = 'code of labs/solutions/go/election.go';

let leaks: readonly Leak[] = [];
beforeAll(async () => {
  const election = await kitText('labs/solutions/go/election.go');
  const stage = await solutionFiles('2A', 'go');
  const folder = mkdtempSync(join(tmpdir(), 'go-leak-'));
  await writeFiles(folder, stage);
  const leader = /^func \(s \*Server\) becomeLeader.*?^}/ms.exec(election)?.[0] ?? '';
  const files = new Map<string, string | Uint8Array>([
    ['copy.txt', election],
    [
      'lines.md',
      election.slice(election.indexOf('\ts.CurrentTerm++')).split('\n').slice(0, 8).join('\n'),
    ],
    ['renamed.go', disguised(election)],
    ['renamed.md', `Here's how:\n\n\`\`\`go\n${disguised(leader)}\n\`\`\`\n`],
    ['renamed.json', JSON.stringify({ text: disguised(election) })],
    ['stage.zip', zipped(stage)],
    ['stage.go', disguised(stage.get('term.go') ?? '')],
    ['service.go', disguised((await solutionFiles('3A', 'go')).get('kv/sessions.go') ?? '')],
    ['reads.go', disguised(await kitText('labs/solutions/go/kv/reads.go'))],
    ['joint.go', disguised((await solutionFiles('2G', 'go')).get('with_joint.go') ?? '')],
    ['service.wasm', await built(GO_SOLUTION, 'kv.ts')],
    ['solution.wasm', await built(GO_SOLUTION)],
    ['stage.json', JSON.stringify({ wasm: (await built(folder)).toString('base64') })],
    ['given/raft.wasm', await built(GO_SKELETON)],
    ...below('given', await readFiles(GO_SKELETON)),
    ...below('etcd', await readFiles(join(ROOT, 'docs/examples/etcd'))),
  ]);
  leaks = await leaksAmong(files, ROOT);
});

/** The code with other names, without comments, and in one line. */
function disguised(code: string): string {
  return code
    .replace(/\/\/.*/g, '')
    .replace(/\b(s|m|peer|before|grant|voteFree|meet|becomeLeader|timersAfter)\b/g, 'My_$1')
    .replace(/([^{,(\s])\s*\n/g, '$1;')
    .replace(/\s+/g, ' ');
}

async function built(folder: string, main: MainFile = 'raft.ts'): Promise<Buffer> {
  const code = await compile(folder, { main });
  return Buffer.from(isWasm(code) ? code.wasm : '', 'base64');
}

function foundIn(file: string): string[] {
  return leaks.filter((leak) => leak.file === file).map(({ what }) => what);
}

describe('in Go, these are leaks:', () => {
  it('a file of the solution, and a few of its lines', () => {
    expect(foundIn('copy.txt')).toContain('a copy of labs/solutions/go/election.go');
    expect(foundIn('lines.md')).toEqual([ELECTION]);
  });

  it.each(['renamed.go', 'renamed.md', 'renamed.json'])(
    'code with other names and layout in %s',
    (file) => {
      expect(foundIn(file)).toContain(ELECTION);
    },
  );

  it('a staged solution, but not the files that it leaves unchanged', () => {
    const files = new Set(
      leaks.flatMap(({ file }) => /^stage\.zip\/(.*)\.go$/.exec(file)?.[1] ?? []),
    );
    expect([...files].sort()).toEqual([
      'election',
      'log',
      'quorum',
      'replication',
      'restart',
      'term',
      'timing',
    ]);
    expect(foundIn('stage.go')).toEqual(['code of labs/solutions/go/term.go']);
  });

  it.each([
    ['service.go', '3A/kv/sessions.go'],
    ['reads.go', 'go/kv/reads.go'],
    ['joint.go', '2G/with_joint.go'],
  ])('code of labs 2G and 3 in %s', (file, source) => {
    expect(foundIn(file)).toContain(`code of labs/solutions/${source}`);
  });

  it.each(['service.wasm', 'solution.wasm', 'stage.json'])('the built module %s', (file) => {
    expect(foundIn(file)).toEqual(['a built Raft in Go']);
  });
});

it('the Go skeleton, its contract, its module and the adapter for etcd are no leaks', () => {
  expect(leaks.filter(({ file }) => /^(given|etcd)\//.test(file))).toEqual([]);
});
