import { cpSync, mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, it } from 'vitest';
import { type Grade, type GradeFolderOptions, gradeFolder } from '../../cli/library.ts';
import { harmlessRulesOf } from '../../run/points.ts';
import { ROOT } from '../../sandbox/root.ts';
import { LONG_MS, shard } from '../../testing/exam.test-helper.ts';
import { GO_SKELETON } from '../../testing/go.test-helper.ts';
import { findGo } from './toolchain.ts';

type Variables = Readonly<Record<string, string>>;

interface Case {
  readonly title: string;
  readonly tags?: string;
  readonly options: GradeFolderOptions;
  /** The broken rule of each scenario that fails. */
  readonly failures: Readonly<Record<string, string>>;
  /** The harmless rules after which runs go on. By default, they are not compared. */
  readonly harmless?: readonly string[];
  readonly isCapped?: boolean;
}

const CASES: readonly Case[] = [
  ...['2A', '2B', '2C', '2D'].map((lab) => ({
    title: `passes lab ${lab} with its search`,
    options: { labs: [lab] },
    failures: {},
  })),
  {
    title: 'changes its servers in lab 2E, but counts the old majority',
    options: { scenarios: ['2E.1', '2E.2', '2E.3', '2E.11'] },
    failures: { '2E.1': 'commit-rule' },
    isCapped: true,
  },
  {
    title:
      'passes lab 2F, except where it counts the old majority or old grants, or ignores TimeoutNow',
    options: { labs: ['2F'] },
    failures: {
      '2F.3': 'grants-of-own-term',
      '2F.13': 'commit-rule',
      '2F.15': 'commit-rule',
      '2F.16': 'commit-rule',
      '2F.23': expect.stringContaining('although it asks for pre-votes'),
      '2F.27': 'commit-rule',
      '2F.29': 'commit-rule',
      '2F.32': 'commit-rule',
    },
    isCapped: true,
  },
  {
    title: 'drops a request below its commit index if nothing is hidden',
    tags: 'unhidden',
    options: { scenarios: ['2B.1', '2B.17'] },
    failures: { '2B.17': 'handles-whole-request' },
    harmless: ['handles-whole-request'],
  },
];

/** Copies the adapter as docs/look-up/own-library.md says. */
async function copyOfAdapter(): Promise<string> {
  const cwd = mkdtempSync(join(tmpdir(), 'etcd-'));
  cpSync(join(ROOT, 'docs/examples/etcd'), cwd, { recursive: true });
  await execa(findGo().command, ['mod', 'edit', '-replace', `raft=${GO_SKELETON}`], { cwd });
  return cwd;
}

/** Downloads the library. If that fails, returns a warning, so that nobody assumes a pass. */
async function download(env: Variables = {}): Promise<string> {
  const options = { cwd: await copyOfAdapter(), env, reject: false };
  const { failed, stderr } = await execa(findGo().command, ['mod', 'download'], options);
  if (stderr.includes('checksum mismatch')) throw new Error(stderr);
  return failed ? `\nNOT CHECKED: ETCD'S RAFT: Go cannot download it.\n${stderr}\n\n` : '';
}

async function gradeAdapter({ tags = '', options }: Case): Promise<Grade> {
  const cwd = await copyOfAdapter();
  const build = ['build', `-tags=${tags}`, '-buildmode=c-shared', '-o', 'raft.wasm'];
  await execa(findGo().command, build, { cwd, env: { GOOS: 'wasip1', GOARCH: 'wasm' } });
  return gradeFolder(cwd, { ...options, seeds: 1 });
}

it('warns with the reason if the library cannot be downloaded', async () => {
  const offline = { GOPROXY: 'off', GOMODCACHE: mkdtempSync(join(tmpdir(), 'modules-')) };
  expect(await download(offline)).toMatch(/^NOT CHECKED: .*\n.+/m);
});

const cases = shard(CASES, CASES.filter(({ options }) => options.scenarios).slice(0, 1));
const warning = cases.length > 0 ? await download() : '';
process.stderr.write(warning);

it.each((warning === '' ? cases : []).map((one) => [one.title, one] as const))(
  "etcd's Raft %s",
  async (_title, one) => {
    const { labs } = await gradeAdapter(one);
    const failed = labs.flatMap((lab) => lab.scenarios).filter(({ passed }) => passed !== 1);
    const rules = failed.map(({ id, failure }) => [id, failure?.rule?.id ?? failure?.text]);
    expect(Object.fromEntries(rules)).toEqual(one.failures);
    if (one.harmless) expect(harmlessRulesOf(failed)).toEqual(one.harmless);
    expect(labs.map(({ cap }) => cap !== null)).toEqual([one.isCapped ?? false]);
  },
  LONG_MS,
);
